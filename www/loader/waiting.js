// Shows that somebody waits for a file of the page, and offers another attempt if the file does not come.

/** The milliseconds after which a download counts as slow. */
export const PATIENCE = 8000;

/** Returns the list of waits. The first argument has functions of `boot.js`, and `abort` ends the running downloads. */
export function createWaiting({ card, said, reloadIfOutdated }, abort) {
  /** Each is `{ kind, fetch, then, error, latest }`. */
  const waits = new Set();
  /** Each is `{ kind, then }`, and runs when no wait of its kind is left. */
  let followers = [];
  let listener;
  let shown;

  const has = (kind) => [...waits].some((wait) => wait.kind === kind);
  const failed = () => [...waits].filter((wait) => wait.error);

  async function attempt(wait) {
    wait.error = null;
    const latest = (wait.latest = wait.fetch().then(() => null, (error) => reloadIfOutdated().then(() => error)));
    const error = await latest;
    if (wait.latest !== latest) return;
    wait.error = error;
    if (error) return show();
    waits.delete(wait);
    wait.then?.();
    ended(true);
  }

  function ended(isHere) {
    show();
    const due = followers.filter((follower) => !has(follower.kind));
    followers = followers.filter((follower) => !due.includes(follower));
    for (const { then } of due) then(isHere);
    listener();
  }

  function again() {
    abort();
    waits.forEach(attempt);
    shown?.remove();
    shown = undefined;
    show();
  }

  function giveUp() {
    for (const wait of failed()) waits.delete(wait);
    ended(false);
  }

  function show() {
    const [{ error } = {}] = failed();
    const className = error ? "boot-stopped" : waits.size > 0 ? "boot-loading" : undefined;
    if (className === shown?.className) return;
    shown?.remove();
    const layer = (shown = className && Object.assign(document.createElement("div"), { className }));
    if (!layer) return;
    // The search field shows its results only while it has the focus.
    layer.onmousedown = (event) => void (event.target.closest("button") && event.preventDefault());
    document.body.append(layer);
    if (error) {
      const text = "A part of the page could not be loaded. Usually the connection broke, or a new version was published a moment ago.";
      const buttons = { "Try again": again, "Reload the page": () => location.reload(), Dismiss: giveUp };
      return layer.append(card("A part is missing", text, error, buttons));
    }
    layer.setAttribute("role", "status");
    // Screen readers announce only the changes of a status that is already there.
    setTimeout(() => layer.append(said("Loading …")), 50);
    const retry = Object.assign(document.createElement("button"), { textContent: said("Try again"), onclick: again });
    setTimeout(() => layer.append(retry), PATIENCE);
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
    /** Sets the function that runs after each wait. */
    onChange: (given) => (listener = given),
  };
}
