// Counts how often a browser downloads the program for ten embeds on another site.
// Usage: node tests/e2e/embed-downloads.mjs [chromium|firefox|webkit]…

import { BROWSERS, launch } from "./lib/drivers.mjs";
import { readAll, tenEmbeds } from "./lib/notes.mjs";
import { servePage, serveSite } from "./lib/server.mjs";

for (const name of process.argv.length > 2 ? process.argv.slice(2) : BROWSERS) {
  const paths = [];
  const server = await servePage({ cached: true, policy: null, missing: (path) => void paths.push(path) });
  const site = await serveSite({ "/": tenEmbeds(server) });
  const page = await launch(name);
  try {
    for (const visit of ["first", "second"]) {
      await page.goto("about:blank");
      await page.goto(site.url());
      await readAll(page);
      const downloads = paths.splice(0).filter((path) => /_bg\.wasm$|\/packed-/.test(path));
      console.log(`${name}, ${visit} visit: ${downloads.length}`);
    }
  } finally {
    await Promise.all([page.close(), site.close(), server.close()]);
  }
}
