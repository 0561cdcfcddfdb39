// What a page shows of its run, as lines that two pages can compare.

/** Returns a line for each element: its name, attributes, value and text. */
export const shown = (page) =>
  page.evaluate(() => {
    // These parts are about the reader: the other branches, Undo, the way back, what to try next, why play has paused, and the form of the search.
    const OF_THE_READER = "#open-branches, #undo, .way-back, .hint, .stop-card, .violation-line, #violation-card, .hunt-form";
    const isBlank = (element) =>
      element.getAttribute("visibility") === "hidden" ||
      (element.localName === "path" && !element.getAttribute("d")) ||
      (element.id === "message-targets" && !document.querySelector(".targets > *")) ||
      (element.localName === "rect" && element.getAttribute("width") === "0") ||
      (element.localName === "text" && !element.textContent);
    function describe(element) {
      const values = Object.fromEntries([...element.attributes].map(({ name, value }) => [name, value]));
      // The picture leaves the attributes of a line on a shape that has none any more.
      if (element.matches(":is(.picture, .logs-picture) :is(rect, path):not([stroke])")) {
        for (const name of ["stroke-width", "stroke-dasharray", "stroke-opacity"]) delete values[name];
      }
      if (element.matches("input, select, textarea")) values.value = element.type === "checkbox" ? element.checked : element.value;
      // The last focus determines which element of a group Tab reaches.
      delete values.tabindex;
      // These follow the focus and the reader's parts.
      for (const name of ["data-holds-focus", "data-holds", "data-covered"]) delete values[name];
      const attributes = Object.entries(values).filter(([, value]) => value !== "");
      const text = [...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data);
      return [element.localName, ...attributes.map(([name, value]) => `${name}="${value}"`).sort(), text.join("")].join(" ");
    }
    function lines(element) {
      if (element.matches(OF_THE_READER) || isBlank(element)) return [];
      const children = [...element.children].map(lines).filter((child) => child.length > 0);
      // A picture adds its layers when it first needs them.
      if (element instanceof SVGElement) children.sort();
      return [describe(element), ...children.flat()];
    }
    return lines(document.querySelector(".app"));
  });
