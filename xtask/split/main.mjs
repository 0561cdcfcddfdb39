// Adds the chunks of a release to its page, with their script and a file for each scenario of the library. These and
// all other files that the code loads later go into one folder, whose name is the hash of the version.
// Usage: node main.mjs FOLDER CHUNKS: the page without its code, and the output of `xtask/src/split.rs`

import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { shippedScenarios } from "../built-page/shipped.mjs";
import { inColumns } from "./columns.mjs";
import { changed, glueOf, simulatorScript, stillScript } from "./glue.mjs";

const [page, chunks] = process.argv.slice(2);

/** The files and folders of the page that fit only this version of its code. */
const VERSIONED = ["program", "search", "simulator", "lang", "film.js", "later.css", "levels.css"];

const files = new Map([
  ["playground.js", glueOf(chunks)],
  ["still.js", stillScript()],
]);
for (const name of readdirSync(chunks).filter((name) => name.endsWith(".wasm")).sort()) {
  files.set(name, inColumns(Uint8Array.from(readFileSync(join(chunks, name)))));
}
const texts = shippedScenarios();
for (const [name, text] of texts) {
  files.set(`scenarios/${name}.json`, JSON.stringify({ [name]: text, [`${name}-fixed`]: texts.get(`${name}-fixed`) }));
}

// The module of the workers is in the page already, and gets columns like the chunks.
const simulator = join(page, "simulator", "simulator");
writeFileSync(`${simulator}_bg.wasm`, inColumns(Uint8Array.from(readFileSync(`${simulator}_bg.wasm`))));
writeFileSync(`${simulator}.js`, simulatorScript(`${simulator}.js`));

// Chunks of two versions would corrupt each other's memory, and a worker of another version would give other runs.
const assets = readdirSync(page, { recursive: true }).sort().map((name) => join(page, name)).filter((path) => statSync(path).isFile());
const hash = [...files.values(), ...assets.map((path) => readFileSync(path))].reduce((sum, content) => sum.update(content), createHash("sha256"));
const version = hash.digest("hex").slice(0, 16);
const folder = `./playground-${version}/`;
mkdirSync(join(page, folder, "scenarios"), { recursive: true });
for (const [name, content] of files) writeFileSync(join(page, folder, name), content);
for (const name of VERSIONED) renameSync(join(page, name), join(page, folder, name));
// The pages of stories, answers and the course use these styles, too.
copyFileSync(join(page, folder, "later.css"), join(page, "later.css"));

// The counterpart of `pattern_script` and `pattern_preload` in Trunk.toml. `boot.js` keeps its path, so that it can
// reload a cached page of an earlier version. Its query keeps an earlier copy of it away from this page.
// A still needs both scripts and the styles, so they come in one round trip, before `boot.js` asks for the module.
const [js, wasm] = [`${folder}playground.js`, `${folder}playground_bg.wasm`];
const [, release] = /^version = "(.*)"$/m.exec(readFileSync(new URL("../../Cargo.toml", import.meta.url), "utf8"));
const tags = `<script type="module" src="./boot.js?${version}" data-js="${js}" data-wasm="${wasm}" data-folder="${folder}" data-release="${release}" fetchpriority="high"></script>
<script defer src="${folder}still.js" fetchpriority="high"></script>
<link rel="preload" href="${folder}later.css" as="style">
<link rel="modulepreload" href="${js}" crossorigin="anonymous">`;
const index = join(page, "index.html");
writeFileSync(index, changed(readFileSync(index, "utf8"), /<\/head>/, `${tags}</head>`));
