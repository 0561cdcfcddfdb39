// Records the home page and the library's stories of a built release as static HTML, which `www/loader/still.js` shows
// while the page loads.
// Usage: node still.mjs FOLDER [STORY …], by default all stories

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { linkHash } from "../www/loader/link-hash.mjs";
import { launch } from "./built-page/browser.mjs";
import { serveRelease } from "./built-page/server.mjs";
import { changed } from "./split/glue.mjs";
import { recordHome } from "./still/home.mjs";
import { recordStories } from "./still/stories.mjs";

const [folder = "dist", ...chosen] = process.argv.slice(2);
const root = resolve(folder);
const library = readFileSync(new URL("../core/library/stories.txt", import.meta.url), "utf8");
const names = chosen.length > 0 ? chosen : (library.match(/^[\w-]+/gm) ?? []);

const [browser, server] = await Promise.all([launch(), serveRelease(root)]);
const home = await recordHome(browser, server);
const stories = await recordStories(browser, server, names);
await Promise.all([browser.close(), server.close()]);

const stills = `./${readdirSync(root).find((name) => name.startsWith("playground-"))}/stills/`;
mkdirSync(join(root, stills), { recursive: true });
for (const { name, recordings } of stories) {
  writeFileSync(join(root, stills, `${name}.js`), `globalThis.raftStill=${JSON.stringify(recordings)};\n`);
}

// The list is a part of the page, because a file of its own would cost a round trip.
const list = stories.map(({ name, shareLink }) => `${name}:${linkHash(shareLink)}`).join(" ");
const templates = `${home}<template data-stills="${stills}" data-stories="${list}"></template>`;
const path = join(root, "index.html");
writeFileSync(
  path,
  changed(readFileSync(path, "utf8"), /<div id="boot">/, () => `<div id="boot">${templates}`),
);
console.log(`stills: the home page and ${stories.length} stories in ${Math.round(process.uptime())} s`);
