// The faults that any screen can have: a covered or cut control, overlapping labels, and a lost focus.

import { frames } from "./frames.mjs";

/**
 * Returns a sentence for each fault of the screen.
 *
 * A popup may cover the page, and a control may be out of view if the user can scroll to it. Neither holds for the
 * parts that the selector `inView` names. `measure` in `picture.mjs` compares the picture's texts with each other.
 * @param {import("playwright-core").Page | import("playwright-core").Frame} page
 * @param {{ inView?: string }} [options]
 * @returns {Promise<string[]>}
 */
export async function screenFaults(page, { inView } = {}) {
  await frames(page);
  return page.evaluate(findFaults, { inView, onlyInView: false });
}

/**
 * Returns a sentence for each visible part of a selector that is cut or covered without scrolling, or for their lack.
 * @param {import("playwright-core").Page | import("playwright-core").Frame} page
 * @param {string} inView
 * @returns {Promise<string[]>}
 */
export const outOfView = (page, inView) => page.evaluate(findFaults, { inView, onlyInView: true });

/** Runs in each page before it loads, because the body also has the focus if nothing was ever focused. */
export function watchFocus() {
  addEventListener("focusin", ({ target }) => (window.lastFocused = target), true);
  addEventListener("focusout", ({ target }) =>
    // Chromium reports a removal before it happens. An element that stays was left on purpose.
    queueMicrotask(() => {
      if (window.lastFocused === target && target.checkVisibility() && !target.disabled) window.lastFocused = null;
    }),
  );
}

/**
 * Runs in the page.
 * @param {{ inView: string | undefined, onlyInView: boolean }} options
 */
function findFaults({ inView, onlyInView }) {
  const CONTROLS = "button, a[href], input, select, textarea, summary, [role=slider], [role=tab]";
  const POPUPS =
    ".pop, .menu, .dropdown-sheet, .question:focus-within, .notice, .undo-notice, [role=dialog], [role=tooltip]";
  /** The pixels by which boxes may overlap, because of rounding. */
  const TOLERANCE = 1;

  const root = document.querySelector("dialog:modal") ?? document.body;
  const nameOf = (element) => {
    const words = (element.ariaLabel ?? element.textContent).trim().slice(0, 40);
    return `${[element.localName, ...element.classList].join(".")} “${words || element.id}”`;
  };
  const ancestors = (element) => (element ? [element, ...ancestors(element.parentElement)] : []);
  const hasArea = ({ left, top, right, bottom }) => right - left > TOLERANCE && bottom - top > TOLERANCE;
  const intersection = (a, b) => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const isShown = (element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    hasArea(element.getBoundingClientRect()) &&
    !element.closest(".unseen, [inert]");

  /** Returns the centre and the middle of each edge. Of a link in a text, the first line counts. */
  function probes(element) {
    const { left, top, right, bottom } = element.getClientRects()[0];
    const x = (left + right) / 2;
    const y = (top + bottom) / 2;
    return [
      { x, y },
      { x, y: top + 2 },
      { x, y: bottom - 2 },
      { x: left + 2, y },
      { x: right - 2, y },
    ];
  }

  /** Returns the reason why a point of an element is not visible, or null. `ignored` selects what may lie above it. */
  function obstruction(element, { x, y }, ignored) {
    // The two sliders of a range share one track, and messages pass over the servers.
    const area = element.closest(".thumbs, .picture, label") ?? element;
    const isObstacle = (other) => !ignored || (other.closest(ignored)?.contains(element) ?? true);
    const above = document.elementsFromPoint(x, y).find(isObstacle);
    if (!above) return "leaves the window";
    if (area.contains(above)) return null;
    return above.contains(area) ? "is cut off" : `is covered by ${nameOf(above.closest(CONTROLS) ?? above)}`;
  }

  /** Reads a value with a point of an element scrolled into view. `scrollIntoView` also scrolls what a user cannot. */
  function whileScrolledTo(element, point, read) {
    const scrolls = (part) => /auto|scroll/.test(getComputedStyle(part).overflow);
    const page = document.documentElement;
    const scrollers = [...ancestors(element.parentElement).filter(scrolls), page];
    const positions = scrollers.map((part) => ({ part, left: part.scrollLeft, top: part.scrollTop }));
    for (const part of scrollers) {
      const { x, y } = point();
      const centre = part === page ? { x, y: innerHeight / 2 } : probes(part)[0];
      part.scrollBy({ left: x - centre.x, top: y - centre.y, behavior: "instant" });
    }
    const value = read();
    for (const { part, left, top } of positions) part.scrollTo({ left, top, behavior: "instant" });
    return value;
  }

  function controlFault(control) {
    const isTooNarrow = control.matches("button") && control.scrollWidth > control.clientWidth + TOLERANCE;
    if (isTooNarrow) return "is too narrow for its label";
    // A control can be higher than its scrolling place, so each point gets its own scroll position.
    for (const index of probes(control).keys()) {
      const point = () => probes(control)[index];
      const read = () => obstruction(control, point(), POPUPS);
      const fault = read() && whileScrolledTo(control, point, read);
      if (fault) return fault;
    }
    return null;
  }

  /** Returns the visible box of each line of a text node. */
  function linesOf(node) {
    const element = node.parentElement;
    if (!node.data.trim() || !isShown(element)) return [];
    const floats = (part) => part.matches(POPUPS) || /fixed|sticky/.test(getComputedStyle(part).position);
    const layer = ancestors(element).find(floats);
    const clips = ancestors(element)
      .filter((part) => getComputedStyle(part).overflow !== "visible")
      .map((part) => part.getBoundingClientRect());
    const range = new Range();
    range.selectNode(node);
    return [...range.getClientRects()]
      .map(({ left, right, top, bottom, height }) => {
        // The box of a line has free space above and below its letters.
        const letters = { left, right, top: top + height / 5, bottom: bottom - height / 5 };
        const box = clips.reduce(intersection, letters);
        return { node, box, layer, words: node.data.trim().slice(0, 40), isInPicture: !!element.closest(".picture") };
      })
      .filter(({ box }) => hasArea(box));
  }

  function overlappingLabels() {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const lines = [];
    while (walker.nextNode()) lines.push(...linesOf(walker.currentNode));
    const overlap = (a, b) =>
      a.node !== b.node &&
      a.layer === b.layer &&
      !(a.isInPicture && b.isInPicture) &&
      hasArea(intersection(a.box, b.box));
    return lines.flatMap((line, index) =>
      lines
        .slice(index + 1)
        .filter((other) => overlap(line, other))
        .map((other) => `“${line.words}” overlaps “${other.words}”`),
    );
  }

  const faults = onlyInView ? [] : overlappingLabels();
  const report = (element, fault) => fault && faults.push(`${nameOf(element)} ${fault}`);
  const shown = (selector) => [...root.querySelectorAll(selector)].filter(isShown);
  for (const control of onlyInView ? [] : shown(CONTROLS)) report(control, controlFault(control));
  if (inView) {
    if (shown(inView).length === 0) faults.push(`nothing shows of ${inView}`);
    for (const part of shown(inView)) {
      for (const point of probes(part)) report(part, obstruction(part, point, ".fault-target"));
    }
  }
  if (!onlyInView && window.lastFocused && document.hasFocus() && document.activeElement === document.body) {
    report(window.lastFocused, "has lost the focus to the body");
  }
  return [...new Set(faults)];
}
