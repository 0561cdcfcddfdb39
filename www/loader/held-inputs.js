// Holds back the inputs for which the page is not ready, and repeats them in their order when it is. Only the page's
// listeners wait: the browser still scrolls, moves the focus and types.

/** The inputs that somebody waits for. */
const AWAITED = ["click", "keydown", "input", "paste", "drop", "hashchange", "message"];

/** The inputs that belong to those, and are repeated with them. */
const BESIDE = ["pointerdown", "pointerup", "pointercancel"];

/** The inputs that mean nothing later. */
const PASSING = ["focus", "blur", "dragover"];

/** The elements whose clicks the first part answers, and the cards of `boot.js`. */
const EARLY = "[data-early], .boot-stopped";

/**
 * Starts to listen, which must happen before the page listens. `lacksCode()` is true while all inputs
 * wait, `isOpening()` while the commands of an embedding page wait, and `ask()` says that somebody waits for code.
 */
export function holdInputs({ lacksCode, isOpening, ask }) {
  const held = [];
  let repeated;

  function hold(event) {
    const { type, target } = event;
    const isCommand = type === "message" && event.data?.raftPlayground && event.data.type !== "reply";
    const waits = type === "message" ? isCommand && (lacksCode() || isOpening() || held.length > 0) : lacksCode();
    const isEarly = target.closest?.(EARLY);
    if (!waits || event === repeated || (isEarly && type === "click")) return;
    event.stopImmediatePropagation();
    // The browser would leave the page for a dropped file, and join pasted lines. One line comes as an input.
    const hasLines = event.clipboardData?.getData("text").trim().includes("\n");
    if (hasLines || event.dataTransfer?.types.includes("Files")) event.preventDefault();
    if (PASSING.includes(type) || (type === "paste" && !hasLines)) return;
    held.push({ target, event: copyOfInput(event) });
    if (lacksCode() && AWAITED.includes(type) && !isEarly && !["Tab", "Shift"].includes(event.key)) ask();
  }

  /** Repeats the inputs that can run now, or forgets all if they are not wanted any more. */
  async function release(isWanted = true) {
    if (isWanted === false) held.length = 0;
    if (repeated) return;
    while (held.length > 0 && !lacksCode() && !isOpening()) {
      repeated = held[0].event;
      held[0].target.dispatchEvent(repeated);
      // The page updates its elements between two inputs.
      await new Promise((next) => setTimeout(next));
      held.shift();
    }
    repeated = null;
  }

  for (const type of [...AWAITED, ...BESIDE, ...PASSING]) addEventListener(type, hold, { capture: true });
  return { release };
}

function copyOfInput(event) {
  if (!["paste", "drop"].includes(event.type)) return new event.constructor(event.type, event);
  // The browser takes the text and the files away after the event.
  const dataTransfer = new DataTransfer();
  if (event.type === "paste") {
    dataTransfer.setData("text", event.clipboardData.getData("text"));
    return Object.assign(new Event("paste", event), { clipboardData: dataTransfer });
  }
  for (const file of event.dataTransfer.files) dataTransfer.items.add(file);
  return new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true });
}
