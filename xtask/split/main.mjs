// Adds the chunks of a release to its page, with their script and a file for each scenario of the library.
// Usage: node main.mjs FOLDER CHUNKS: the page without its code, and the output of `xtask/src/split.rs`

import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { shippedScenarios } from "../../tests/e2e/lib/shipped.mjs";
import { inColumns } from "./columns.mjs";
import { changed, glueOf } from "./glue.mjs";

const [page, chunks] = process.argv.slice(2);

const files = new Map([
  ["playground.js", glueOf(chunks)],
  ["still.js", `(() => {\n${readFileSync(new URL("../../www/loader/still.js", import.meta.url))}})();`],
]);
for (const name of readdirSync(chunks).filter((name) => name.endsWith(".wasm")).sort()) {
  files.set(name, inColumns(Uint8Array.from(readFileSync(join(chunks, name)))));
}
const texts = shippedScenarios();
for (const [name, text] of texts) {
  files.set(`scenarios/${name}.json`, JSON.stringify({ [name]: text, [`${name}-fixed`]: texts.get(`${name}-fixed`) }));
}

// Chunks of two versions would corrupt each other's memory, so the name of their folder follows from all of them.
const hash = [...files.values()].reduce((sum, content) => sum.update(content), createHash("sha256"));
const folder = `./playground-${hash.digest("hex").slice(0, 16)}/`;
mkdirSync(join(page, folder, "scenarios"), { recursive: true });
for (const [name, content] of files) writeFileSync(join(page, folder, name), content);

// The counterpart of `pattern_script` and `pattern_preload` in Trunk.toml.
const [js, wasm] = [`${folder}playground.js`, `${folder}playground_bg.wasm`];
const tags = `<script type="module" src="./boot.js" data-js="${js}" data-wasm="${wasm}" data-folder="${folder}"></script>
<script defer src="${folder}still.js"></script>
<link rel="modulepreload" href="${js}" crossorigin="anonymous">
<link rel="preload" href="${wasm}" as="fetch" type="application/wasm" crossorigin="anonymous">`;
const index = join(page, "index.html");
writeFileSync(index, changed(readFileSync(index, "utf8"), /<\/head>/, `${tags}</head>`));
