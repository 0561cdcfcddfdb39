// Shows a still of the home page while a release loads, and hands the visitor's input over to the real page.
// `xtask/still.mjs` records the stills.

/** The elements that answer a click. */
const CONTROLS = "a, button, [role=button]";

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

  /** @param {Event} event */
  function press(event) {
    const control = event.target instanceof Element && event.target.closest(CONTROLS);
    if (!control) return;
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

/** @param {HTMLTemplateElement} template */
function show(template) {
  const still = Object.assign(document.createElement("div"), { className: "boot-still" });
  still.append(template.content);
  template.replaceWith(still);
  const repeatInput = recordInput(still);
  addEventListener("raft-mount", () => {
    const focused = still.querySelector(":focus");
    still.remove();
    const handOver = () => {
      if (focused) twinOf(focused)?.focus({ preventScroll: true });
      repeatInput();
    };
    // The page draws its servers once it has measured their room.
    const whenDrawn = () =>
      document.querySelector(".picture .server") ? handOver() : requestAnimationFrame(whenDrawn);
    setTimeout(whenDrawn);
  });
}

const templates = /** @type {NodeListOf<HTMLTemplateElement>} */ (document.querySelectorAll("#boot > template"));
const fitting = [...templates].find(({ dataset }) => matchMedia(dataset.media ?? "all").matches);
if (fitting && document.documentElement.hasAttribute("data-home")) show(fitting);
