// The public URL of the release under test, which may have been built in another environment.

import { readFileSync } from "node:fs";
import { join } from "node:path";

import { DIST } from "./server.mjs";

/**
 * Returns the `PLAYGROUND_URL` that the release was built with, or "". Tests compare texts with it, and never open it.
 * @returns {string}
 */
export function publicUrl() {
  const html = readFileSync(join(DIST, "index.html"), "utf8");
  return /"og:image" content="([^"]*)card\.png"/.exec(html)?.[1] ?? "";
}
