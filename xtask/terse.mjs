// Takes out of scripts and styles what only people read: comments, space, and in scripts the names
// that nothing outside of them uses.
// Usage: node terse.mjs FOLDER

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { transformSync } from "esbuild";

/** The oldest browsers of the page, as in `www/boot.js`. */
const target = ["chrome111", "firefox121", "safari16.4"];

const folder = process.argv[2];

/** Returns true for files of this project. The bundles of `program.mjs` are short already. */
const isOurs = (file) => /\.(js|css)$/.test(file) && !/program.dist/.test(file);

for (const name of readdirSync(folder, { recursive: true }).filter(isOurs)) {
  const path = join(folder, name);
  const text = readFileSync(path, "utf8");
  const language = name.endsWith(".js") ? { format: "esm" } : { loader: "css" };
  writeFileSync(path, transformSync(text, { ...language, minify: true, target }).code);
}
