// The script that wasm-bindgen writes for the module, made smaller and joined with the loader of the parts.

import { readdirSync, readFileSync } from "node:fs";

import { LOADER } from "./split.mjs";

/** A script that the module calls, in the glue. */
const SCRIPT = /^( {8})(__wb\w+): function/gm;

/** Something of the module that the glue asks for. */
const ASKED = /\bwasm\.(\w+)/g;

const LOADER_FOLDER = new URL("../../www/loader/", import.meta.url);

/** Returns the new `text`, and the new names of the module's `imports` and `exports`. */
export function glueOf(written) {
  const scripts = withShortTexts(withoutStreams(written));
  const [imports, exports] = [shortNames(scripts), askedFor(scripts)];
  const renamed = scripts
    .replace(SCRIPT, (_, indent, name) => `${indent}${imports.get(name)}: function`)
    .replace(ASKED, (_, name) => `wasm.${exports.get(name)}`);
  return { text: withLoader(renamed), imports, exports };
}

/** The glue without the classes of a library for streams of a server, which nobody here makes anything of. */
function withoutStreams(text) {
  const classes = /^export class IntoUnderlying\w+ \{[\s\S]*?^\}\n(?:if \(Symbol\.dispose\) .*\n)?/gm;
  const ends = /^const IntoUnderlying\w+Finalization = [\s\S]*?;\n/gm;
  return text.replace(classes, "").replace(ends, "");
}

/** The glue, which lets `www/loader/short-texts.js` read a text before it calls the decoder. */
function withShortTexts(text) {
  const short = "const short = shortText(getUint8ArrayMemory0(), ptr, len); if (short !== null) return short;";
  return changed(text, /function decodeText\(ptr, len\) \{/, `$&\n    ${short}`);
}

/** Short names for the scripts that the module calls: theirs hold a hash, and stand in several files. */
function shortNames(text) {
  const names = [...text.matchAll(SCRIPT)].map(([, , name]) => name);
  if (names.length === 0) throw new Error("what the tools write has changed: the module calls no script");
  return new Map(names.map((name, n) => [name, `f${n.toString(36)}`]));
}

/** Short names for what the glue asks of the module; what it does not, is for nobody. */
function askedFor(text) {
  const names = new Set([...text.matchAll(ASKED)].map(([, name]) => name));
  return new Map([...names].map((name, n) => [name, `e${n.toString(36)}`]));
}

/** The glue with the files of the loader, and with the import that calls it. */
function withLoader(text) {
  const load = `${LOADER.module}: { ${LOADER.name}: (number) => joinParts(number, wasm, all) }`;
  const joined = changed(text, /return (\{\s*__proto__: null,\s*"[^"]+": import0,\s*\});/, `const all = { ...$1, ${load} };\n    return all;`);
  const files = readdirSync(LOADER_FOLDER).sort().map((name) => readFileSync(new URL(name, LOADER_FOLDER), "utf8"));
  // In one file, only `boot.js` needs an export.
  return [joined, ...files.map((file) => file.replace(/^import .*$|^export (?!function loadParts)/gm, ""))].join("\n");
}

/** Replaces a pattern that must be there. */
export function changed(text, pattern, to) {
  if (!pattern.test(text)) throw new Error(`what the tools write has changed: ${pattern} is nowhere in it`);
  return text.replace(pattern, to);
}
