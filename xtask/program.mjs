// Bundles the editor and the interpreter for a reader's program, and the script that saves slides, into a folder, with the licences of their packages.
// Usage: node program.mjs INSTALLED FOLDER
// INSTALLED is the folder in which the packages of web/program/package.json are installed.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const at = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

const [installed, out] = process.argv.slice(2).map((path) => resolve(path));
const require = createRequire(join(installed, "package.json"));
const packages = join(installed, "node_modules");

const { metafile, outputFiles } = await require("esbuild").build({
  entryPoints: ["program/editor", "program/files", "program/worker", "slides/slides"].map((name) => at(`web/${name}.js`)),
  entryNames: "[name]",
  bundle: true,
  format: "esm",
  minify: true,
  metafile: true,
  write: false,
  outdir: out,
  nodePaths: [packages],
  plugins: [
    {
      name: "templates are texts",
      setup: (build) =>
        build.onLoad({ filter: /templates.javascript.\w+\.mjs$/ }, ({ path }) => ({
          contents: readFileSync(path, "utf8"),
          loader: "text",
        })),
    },
  ],
});

mkdirSync(out, { recursive: true });
const write = (name, contents) => writeFileSync(join(out, name), contents);

for (const { path, contents } of outputFiles) write(relative(out, path), contents);

const quickjs = dirname(require.resolve("@jitl/quickjs-wasmfile-release-sync"));
write("quickjs.wasm", readFileSync(join(quickjs, "emscripten-module.wasm")));

const used = Object.keys(metafile.inputs).map((input) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(input)?.[1]);
const licences = [...new Set(used.filter(Boolean))].sort().map((name) => {
  const file = ["LICENSE", "LICENSE.md", "LICENSE.markdown"].map((file) => join(packages, name, file)).find(existsSync);
  return `${name}\n\n${file ? readFileSync(file, "utf8") : "MIT"}`;
});
write("licences.txt", licences.join("\n\n"));
