// Shows that somebody waits for a file of the page, and offers another attempt if the file does not come.

/** Returns the list of waits. `card` and `said` are those of `boot.js`. */
export function createWaiting({ card, said }) {
  /** Each is `{ kind, fetch, then, error }`. */
  const waits = new Set();
  /** Each is `{ kind, then }`, and runs when no wait of its kind is left. */
  let followers = [];
  let listener;
  let shown;

  const has = (kind) => [...waits].some((wait) => wait.kind === kind);
  const failed = () => [...waits].filter((wait) => wait.error);

  async function attempt(wait) {
    wait.error = null;
    try {
      await wait.fetch();
    } catch (error) {
      wait.error = error;
      return show();
    }
    waits.delete(wait);
    wait.then?.();
    ended(wait.kind, true);
  }

  function ended(kind, isHere) {
    show();
    const due = followers.filter((follower) => !has(follower.kind));
    followers = followers.filter((follower) => !due.includes(follower));
    for (const { then } of due) then(isHere);
    listener(isHere || kind !== "reader");
  }

  function again() {
    failed().forEach(attempt);
    show();
  }

  function giveUp() {
    const given = failed();
    for (const wait of given) waits.delete(wait);
    for (const { kind } of given) ended(kind, false);
  }

  function show() {
    const [{ error } = {}] = failed();
    const className = error ? "boot-stopped" : waits.size > 0 ? "boot-loading" : undefined;
    if (className === shown?.className) return;
    shown?.remove();
    const layer = (shown = className && Object.assign(document.createElement("div"), { className }));
    if (!layer) return;
    document.body.append(layer);
    if (error) {
      const text = "A part of the page could not be loaded. Usually the connection broke, or a new version was published a moment ago.";
      const buttons = { "Try again": again, "Reload the page": () => location.reload(), Dismiss: giveUp };
      return layer.append(card("A part is missing", text, error, buttons));
    }
    layer.setAttribute("role", "status");
    // Screen readers announce only the changes of a status that is already there.
    setTimeout(() => layer.append(said("Loading …")), 50);
  }

  return {
    has,
    /** Waits for `fetch()`, and then calls `then`. Earlier waits that have failed try again, too. */
    add(kind, fetch, then) {
      const wait = { kind, fetch, then };
      failed().forEach(attempt);
      waits.add(wait);
      attempt(wait);
      show();
    },
    /** Calls `then` when no wait of this kind is left: with false if the reader has given up. */
    after: (kind, then) => (has(kind) ? void followers.push({ kind, then }) : then(true)),
    /** Sets the function that runs after each wait: with false if the reader has given up on the reader's part. */
    onChange: (given) => (listener = given),
  };
}
