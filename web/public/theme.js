// Runs before all other code, and depends on none of it.
(function () {
  const page = document.documentElement;
  let chosenLanguage = null;

  // Applies the saved theme before the first paint, to avoid a flash of the other theme.
  try {
    const theme = localStorage.getItem("bitebyte.theme");
    if (theme === "dark" || theme === "light") page.dataset.theme = theme;
    chosenLanguage = JSON.parse(localStorage.getItem("bitebyte.language"));
  } catch {
    // If storage is blocked, the system preferences apply.
  }

  // These are not in a catalogue, because that may be the file that failed. The English is in index.html.
  const START_FAILURE = {
    en: [],
    de: ["Die Seite wurde nicht geladen. Prüfe deine Verbindung.", "Noch mal versuchen"],
    es: ["La página no se ha cargado. Revisa tu conexión.", "Reintentar"],
    fr: ["La page ne s’est pas chargée. Vérifiez votre connexion.", "Réessayer"],
    zh: ["页面加载失败，请检查网络连接。", "再试一次"],
  };

  // The site's first render replaces the form, so later errors show nothing here.
  function showStartFailure() {
    const form = document.getElementById("start-failure");
    if (form === null) return;
    const language = [chosenLanguage, ...navigator.languages, "en"]
      .map((tag) => String(tag).split("-")[0])
      .find((base) => base in START_FAILURE);
    form.lang = language;
    for (const [index, text] of START_FAILURE[language].entries()) form.children[index].textContent = text;
    page.dataset.startFailed = "";
  }

  addEventListener("unhandledrejection", showStartFailure);
  addEventListener(
    "error",
    ({ target }) => {
      // WebKit remembers a failed preload across reloads (bugs.webkit.org, 270357), until a fetch replaces it.
      if (target.rel === "modulepreload") fetch(target.href, { cache: "reload" }).catch(() => undefined);
      else if (target.rel === undefined) showStartFailure();
    },
    true,
  );
  // Submitting also works without this script, but would drop the URL's query.
  addEventListener("submit", (event) => {
    if (event.target.id !== "start-failure") return;
    event.preventDefault();
    location.reload();
  });
})();
