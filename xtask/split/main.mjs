// Splits the module of a built page into parts, so that each reader loads only what they use: the first visit, the
// reader of a link, a figure or a lesson, the game, and the tools. www/loader/parts.js says when each part is loaded.
// Usage: node main.mjs FOLDER RAW REPORTS: a built page, its module as the linker wrote it, and a folder for the lists of
// the functions in each file but the tools, the largest first

import { createHash } from "node:crypto";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { FIRST, MODULE_FILES, TOOLS } from "../../www/loader/module-files.mjs";
import { inColumns } from "./columns.mjs";
import { changed, glueOf } from "./glue.mjs";
import { graphOf } from "./graph.mjs";
import { marked } from "./marks.mjs";
import { bare } from "./module.mjs";
import { partsOf } from "./reach.mjs";
import { record } from "./recordings.mjs";
import { scenarioFiles, writeScenarios } from "./scenarios.mjs";
import { rewired, split } from "./split.mjs";

/** The endings of the parts' files, and the lists of their functions. */
const ENDINGS = MODULE_FILES.map(({ name }, part) => `_${part === FIRST ? "bg" : name}.wasm`);
const REPORTS = MODULE_FILES.slice(0, TOOLS).map(({ name }, part) => `${part === FIRST ? "first-visit" : name}.txt`);

const EMPTY_MODULE = Uint8Array.from([0, 97, 115, 109, 1, 0, 0, 0]);

const [folder, rawPath, reports] = process.argv.slice(2);
const read = (path) => Uint8Array.from(readFileSync(path));

const stem = readdirSync(folder).find((name) => name.endsWith(ENDINGS[0])).slice(0, -ENDINGS[0].length);
const glue = glueOf(readFileSync(join(folder, `${stem}.js`), "utf8"));
const withNames = rewired(read(join(folder, stem + ENDINGS[0])), glue.imports, glue.exports);
const whole = bare(withNames);
const scenarios = scenarioFiles();

const graph = graphOf(withNames, read(rawPath));
const partOf = partsOf(graph, await recorded());
REPORTS.forEach(report);
const parts = split(whole, graph, partOf).map(inColumns);
console.log(`The parts of the module have ${parts.map(({ length }) => length).join(", ")} bytes, and the whole had ${whole.length}.`);

// The names say what is in the files: they may be kept for ever.
const hash = [...parts, glue.text, ...scenarios.values()].reduce((sum, file) => sum.update(file), createHash("sha256"));
writePage(folder, stem.replace(/[0-9a-f]+$/, hash.digest("hex").slice(0, 16)), parts);

/** Uses a copy of the page that notes what it runs. Its first part is the whole module, and its loader is the real one. */
async function recorded() {
  const copy = mkdtempSync(join(tmpdir(), "recorded-page-"));
  try {
    cpSync(folder, copy, { recursive: true });
    writePage(copy, stem, [marked(whole), ...ENDINGS.slice(1).map(() => EMPTY_MODULE)]);
    return await record(copy);
  } finally {
    rmSync(copy, { recursive: true });
  }
}

/** Replaces the module in a folder by these parts, whose files start with `name`. */
function writePage(to, name, modules) {
  for (const ending of [".js", ENDINGS[0]]) rmSync(join(to, stem + ending));
  writeFileSync(join(to, `${name}.js`), glue.text);
  modules.forEach((bytes, part) => writeFileSync(join(to, name + ENDINGS[part]), bytes));
  writeScenarios(join(to, name), scenarios);
  const index = readFileSync(join(to, "index.html"), "utf8").replaceAll(stem, name);
  const files = MODULE_FILES.map(({ name }, part) => `data-${name}="$1${ENDINGS[part]}"`);
  const later = `${files.join(" ")} data-scenarios="$1/"`;
  writeFileSync(join(to, "index.html"), changed(index, /data-wasm="(.*?)_bg\.wasm"/, later));
}

/** Lists the functions of a part, for anyone who wants to make it smaller. */
function report(file, part) {
  const rows = graph.functions.filter((_, number) => partOf[number] === part).sort((a, b) => b.size - a.size);
  writeFileSync(join(reports, file), rows.map(({ name, size }) => `${String(size).padStart(6)}  ${name}\n`).join(""));
}
