// Course notes with embeds, in the markup that the Share dialog writes.

import { poll } from "./poll.mjs";

/** Returns a page with this content. */
export const notes = (body) =>
  `<!doctype html><html lang="en"><meta charset="utf-8"><title>Notes</title><h1>Notes</h1>${body}`;

/** The permissions of the snippets of 0.1.5 and earlier. */
export const WITHOUT_ORIGIN = "allow-scripts allow-popups allow-popups-to-escape-sandbox";

/** Returns an iframe, by default with the permissions of today's snippets. */
export const iframe = (url, sandbox = `${WITHOUT_ORIGIN} allow-same-origin`) =>
  `<iframe src="${url}" title="Raft" width="640" height="475" loading="lazy" sandbox="${sandbox}"></iframe>`;

/** Returns a component with its script. */
export const component = (server, attributes, children = "") =>
  `<script src="${server.url("embed/v1.js")}" async></script>
<raft-playground ${attributes}>${children}</raft-playground>`;

/** Returns a page with five iframes and five components. Its variable `ready` has the windows that have started. */
export function tenEmbeds(server) {
  const stories = ["first-election", "leader-crash", "split-vote", "figure-7", "figure-8"];
  const pair = (name) => iframe(server.url(`?embed=1#demo=${name}`)) + component(server, `scenario="${name}"`);
  return notes(`<script>
  var ready = new Set();
  addEventListener("message", ({ data, source }) => data.type === "ready" && ready.add(source));
</script>${stories.map(pair).join("")}`);
}

/** Scrolls to each embed of `tenEmbeds`, and waits until it has started. It works with the driver of each browser. */
export async function readAll(page) {
  const hasStarted = (place) => {
    const embed = document.querySelectorAll("iframe, raft-playground")[place];
    embed.scrollIntoView();
    return ready.has((embed.shadowRoot?.querySelector("iframe") ?? embed).contentWindow);
  };
  for (let place = 0; place < 10; place++) {
    await poll(`embed ${place + 1} starts`, () => page.evaluate(hasStarted, place), Boolean, 90_000);
  }
}
