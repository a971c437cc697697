// Lists the text on the open page that is clipped or overlapped, and the controls that cannot be reached.
// If a dialog is open, only the dialog is checked.
async () => {
  const SLACK_PX = 2; // Rounding, and glyphs that lean out of their boxes.
  const CONTROLS = "a[href], button, input, select, textarea, summary";

  // Charts resize one frame after the window.
  for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  scrollTo({ top: 0, left: 0, behavior: "instant" });

  const root = [...document.querySelectorAll("[role=dialog]")].at(-1) ?? document.body;
  const faults = new Set();
  const styles = new Map();
  const styleOf = (element) => styles.get(element) ?? styles.set(element, getComputedStyle(element)).get(element);
  const ancestry = (element) => (element === document.body ? [] : [element, ...ancestry(element.parentElement)]);
  const quote = (text) => `"${text.trim().replace(/\s+/g, " ").slice(0, 40)}"`;
  const nameOf = (control) => quote(control.ariaLabel ?? control.labels?.[0]?.textContent ?? control.textContent);

  const isForScreenReaders = (element) => styleOf(element).clipPath === "inset(50%)" || element.matches(".skip-link");
  const isShown = (element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    !ancestry(element).some(isForScreenReaders);
  // A fixed or sticky bar may cover the page, because the page scrolls out from under it.
  const layerOf = (element) => ancestry(element).find((one) => ["fixed", "sticky"].includes(styleOf(one).position));
  const hasEdge = (element) => {
    const { backgroundColor, borderLeftWidth, borderRightWidth, display } = styleOf(element);
    const hasBorder = parseFloat(borderLeftWidth) > 0 && parseFloat(borderRightWidth) > 0;
    return display !== "contents" && (hasBorder || backgroundColor !== "rgba(0, 0, 0, 0)");
  };

  /** Returns the visible part of `rect`. Calls `report` if a part is clipped and cannot be scrolled into view. */
  function visiblePart(element, rect, report) {
    const part = { left: rect.left, right: rect.right, top: rect.top, bottom: rect.bottom };
    for (const [overflow, start, end] of [
      ["overflowX", "left", "right"],
      ["overflowY", "top", "bottom"],
    ]) {
      let scrolls = false;
      for (const outer of ancestry(element)) {
        const { [overflow]: mode, position } = styleOf(outer);
        const box = outer.getBoundingClientRect();
        const isOutside = part[start] < box[start] - SLACK_PX || part[end] > box[end] + SLACK_PX;
        scrolls ||= mode === "auto" || mode === "scroll";
        if (isOutside && !scrolls && mode !== "visible") report("is clipped");
        else if (isOutside && !scrolls && hasEdge(outer)) report("crosses the edge of its box");
        if (mode !== "visible")
          [part[start], part[end]] = [Math.max(part[start], box[start]), Math.min(part[end], box[end])];
        if (position === "fixed") break;
      }
      const isOffScreen = part.left < -SLACK_PX || part.right > document.documentElement.clientWidth + SLACK_PX;
      if (start === "left" && !scrolls && isOffScreen) report("is off the screen");
    }
    return part;
  }

  const lines = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    const element = node.parentElement;
    if (node.data.trim() === "" || element.closest("select, textarea") || !isShown(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const name = quote(node.data);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      // A font's box is taller than its letters, so the boxes of close lines overlap although the text does not.
      const letters = { left, right, top: top + height / 4, bottom: bottom - height / 4 };
      const part = visiblePart(element, letters, (fault) => faults.add(`${name} ${fault}`));
      lines.push({ node, element, name, layer: layerOf(element), ...part });
    }
  }

  const controls = [...root.querySelectorAll(CONTROLS)].filter(isShown);
  const boxes = controls
    .filter((control) => styleOf(control).display !== "inline")
    .map((control) => ({
      element: control.closest("label") ?? control,
      name: `the control ${nameOf(control)}`,
      layer: layerOf(control),
      ...visiblePart(control, control.getBoundingClientRect(), (fault) =>
        faults.add(`the control ${nameOf(control)} ${fault}`),
      ),
    }));
  const overlap = (one, other) =>
    one.layer === other.layer &&
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > SLACK_PX &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > SLACK_PX;
  lines.forEach((line, index) => {
    const others = [
      ...lines.slice(index + 1).filter(({ node }) => node !== line.node),
      ...boxes.filter(({ element }) => !element.contains(line.element)),
    ];
    for (const other of others) if (overlap(line, other)) faults.add(`${line.name} overlaps ${other.name}`);
  });

  // Two obstructions are temporary: rows that have just moved ignore taps, and toasts cover the page.
  const settled = new CSSStyleSheet();
  settled.replaceSync(`[style*="pointer-events"] { pointer-events: auto !important }
    [data-react-aria-top-layer] { display: none !important }`);
  document.adoptedStyleSheets.push(settled);
  for (const control of controls.filter((one) => !one.disabled)) {
    const isReachable = ["center", "end", "start"].some((block) => {
      control.scrollIntoView({ block, inline: "center", behavior: "instant" });
      return [...control.getClientRects()].some(({ x, y, width, height }) => {
        const hit = document
          .elementsFromPoint(x + width / 2, y + height / 2)
          .find((one) => !one.matches("[data-tap-cover]"));
        return (control.closest("label") ?? control).contains(hit);
      });
    });
    if (!isReachable) faults.add(`the control ${nameOf(control)} is out of reach`);
  }
  document.adoptedStyleSheets.pop();
  for (const element of [document.documentElement, ...document.body.querySelectorAll("*")])
    if (element.scrollTop || element.scrollLeft) element.scrollTo({ top: 0, left: 0, behavior: "instant" });
  return [...faults];
};
