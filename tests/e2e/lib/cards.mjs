// The cards of the Inspect tab, and a run in which each has something to explain.

/** @typedef {import("playwright-core").Page} Page */

/** S3 leads a minority. The client's write to it is lost, and its retry commits on the other side. */
export const WALL_TEXT = "raft 1\nseed 3\nat 270ms partition S1 S3 | S2 S4 S5\nat 280ms write x=1\n";

/** The link to that run after the retry. */
export const WALL = `#text=${encodeURIComponent(WALL_TEXT)}&at=1010ms&in=tools`;

/** The old leader, its lost entry and the committed retry. */
export const WALL_CARDS = [
  { name: "S3", target: "#server-3", reason: "no message of a newer term has reached it" },
  { name: "Entry 2", target: '#log-3 [data-fact="e2.1"]', reason: "will never be committed" },
  { name: "Entry 3", target: '#log-4 [data-fact="e3.3"]', reason: "3 of 5 copies in its own term" },
];

/**
 * Returns the card of a server, an entry, a client or a link.
 * @param {Page} page
 * @param {string | RegExp} name
 */
export const cardOf = (page, name) => page.getByRole("region", { name, exact: true });

/**
 * Returns the actions of a server, in its menu or on its card.
 * @param {Page} page
 * @param {string} server
 */
export const actionsOf = (page, server) =>
  page.getByRole("dialog", { name: `Actions for ${server}` }).or(cardOf(page, server).locator(".server-actions"));

/**
 * Unfolds the rest of the state on a server's card.
 * @param {Page} page
 */
export const unfoldState = (page) => page.getByRole("button", { name: /^Replication, timers/ }).click();
