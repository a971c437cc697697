// Applies the saved theme before the first paint, to avoid a flash of the other theme.
(function () {
  try {
    var theme = localStorage.getItem("bitebyte.theme");
    if (theme === "dark" || theme === "light") document.documentElement.dataset.theme = theme;
  } catch {
    // If storage is blocked, the system preference applies.
  }
})();
