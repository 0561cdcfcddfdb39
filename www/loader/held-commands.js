// Holds back the commands of an embedding page while a scenario is loading, so that they run in their order.

/**
 * Starts to listen, which must happen before the page listens. Returns the function that repeats the held commands.
 * @param {() => boolean} isOpening
 * @returns {() => Promise<void>}
 */
export function holdCommands(isOpening) {
  /** @type {MessageEvent[]} */
  const held = [];
  /** @type {MessageEvent | undefined} */
  let repeated;

  /** @param {MessageEvent} event */
  function hold(event) {
    const { data, origin, source } = event;
    const isCommand = data?.raftPlayground && data.type !== "reply";
    if (!isCommand || event === repeated || !(isOpening() || held.length > 0)) return;
    event.stopImmediatePropagation();
    held.push(new MessageEvent("message", { data, origin, source }));
  }
  addEventListener("message", hold, { capture: true });

  return async () => {
    if (repeated) return;
    while (held[0] && !isOpening()) {
      repeated = held[0];
      dispatchEvent(repeated);
      // The page updates its elements between two commands.
      await new Promise((next) => setTimeout(next));
      held.shift();
    }
    repeated = undefined;
  };
}
