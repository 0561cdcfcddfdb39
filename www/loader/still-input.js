// Lets a still stand in for the page, and then hands the visitor's input over to the page.

/** The elements that answer a click. */
const CONTROLS = "a, button, [role=button]";

/** A link to another tab works by itself, and *Back* has nowhere to go at the beginning of a story. */
const NOT_REPEATED = "[target=_blank], .story-back";

/** The keys that act like *Next* in a story. A clicker sends one of them. */
const NEXT_KEYS = ["ArrowRight", "PageDown"];

/**
 * Returns the name that a control has both in the still and in the page.
 * @param {Element} control
 * @returns {string | null}
 */
const nameOf = (control) => control.id || control.getAttribute("aria-label") || control.textContent;

/**
 * Returns the element of the page that an element of the still stands for.
 * @param {Element} original
 * @returns {HTMLElement | undefined}
 */
function twinOf(original) {
  const controls = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(`${CONTROLS}, input`));
  return [...controls].find((control) => nameOf(control) === nameOf(original));
}

/**
 * Clicks the twin of a control as soon as it answers: the main button waits for the first leader.
 * @param {Element} original
 */
function clickWhenEnabled(original) {
  const twin = twinOf(original);
  if (twin?.matches("[aria-disabled=true]")) requestAnimationFrame(() => clickWhenEnabled(original));
  else twin?.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
}

/**
 * Records the input on the still. Returns the function that repeats it on the page.
 * @param {HTMLElement} still
 * @returns {() => void}
 */
function recordInput(still) {
  const field = still.querySelector("input");
  /** @type {Element | undefined} */
  let pressed;
  let pastedLines = "";
  let isSubmitted = false;

  /**
   * @param {Event} event
   * @param {EventTarget | null} target
   */
  function press(event, target = event.target) {
    if (!(target instanceof Element)) return;
    // A click on a story's cover acts like *Start*.
    const control = target.matches(".story-cover") ? still.querySelector("#story-next") : target.closest(CONTROLS);
    if (!control || control.matches(NOT_REPEATED)) return;
    event.preventDefault();
    // Only the last press counts: an impatient visitor does not want five writes.
    pressed?.removeAttribute("aria-busy");
    pressed = control;
    pressed.setAttribute("aria-busy", "true");
  }
  still.addEventListener("click", (event) => event.ctrlKey || event.metaKey || event.shiftKey || press(event));
  still.addEventListener("keydown", (event) => {
    isSubmitted = event.target === field && event.key === "Enter";
    if (event.key === "Enter" || event.key === " ") press(event);
  });
  addEventListener("keydown", (event) => {
    const isNext = NEXT_KEYS.includes(event.key) && !event.altKey && !event.ctrlKey && !event.metaKey;
    if (isNext && still.isConnected) press(event, still.querySelector("#story-next"));
  });
  // The field would join the lines of a pasted log.
  field?.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text") ?? "";
    if (!text.trim().includes("\n")) return;
    event.preventDefault();
    pastedLines = text;
    field.value = text;
  });
  field?.addEventListener("input", () => {
    pastedLines = "";
  });

  return () => {
    const search = field && twinOf(field);
    if (field?.value && search instanceof HTMLInputElement) {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text", pastedLines);
      search.value = field.value;
      const typed = new Event(pastedLines ? "paste" : "input", { bubbles: true });
      search.dispatchEvent(Object.assign(typed, { clipboardData }));
      if (isSubmitted) search.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
    }
    if (pressed) clickWhenEnabled(pressed);
  };
}

/**
 * Shows a still in the place of an element, and returns it.
 * @param {Element} place
 * @param {DocumentFragment} content
 * @returns {HTMLElement}
 */
export function showUntilMount(place, content) {
  const still = Object.assign(document.createElement("div"), { className: "boot-still" });
  still.append(content);
  place.replaceWith(still);
  const repeatInput = recordInput(still);
  // The page draws its servers once it has measured their room, and a story can arrive after the page.
  const drawn = still.querySelector(".viewer") ? ".viewer .picture .server" : ".picture .server";
  addEventListener("hashchange", () => still.remove(), { once: true });
  addEventListener("raft-mount", () => {
    if (!still.isConnected) return;
    const focused = still.querySelector(":focus");
    still.remove();
    const handOver = () => {
      if (focused) twinOf(focused)?.focus({ preventScroll: true });
      repeatInput();
    };
    const whenDrawn = () => (document.querySelector(drawn) ? handOver() : requestAnimationFrame(whenDrawn));
    setTimeout(whenDrawn);
  });
  return still;
}
