// The scenarios of the library as files, so that a reader loads only the one that they open.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { shippedScenarios } from "../../tests/e2e/lib/shipped.mjs";

/** The scenarios of the lessons, in the order of the numbers in old links. */
function numberedLessons() {
  const source = readFileSync(new URL("../../web/src/learn/course.rs", import.meta.url), "utf8");
  const [, list] = /const FIRST_ORDER: .*= \[([^\]]+)\]/.exec(source);
  return Array.from(list.matchAll(/"(.+?)"/g), ([, name]) => name);
}

/** Returns the content of each file by the name in a link: the texts of the scenario and of its fix, by their names. */
export function scenarioFiles() {
  const texts = shippedScenarios();
  const fileOf = (name) => JSON.stringify({ [name]: texts.get(name), [`${name}-fixed`]: texts.get(`${name}-fixed`) });
  const numbered = numberedLessons().map((name, place) => [`${place + 1}`, fileOf(name)]);
  return new Map([...[...texts.keys()].map((name) => [name, fileOf(name)]), ...numbered]);
}

/** Writes these files into a new folder. */
export function writeScenarios(folder, files) {
  mkdirSync(folder);
  for (const [name, content] of files) writeFileSync(join(folder, `${name}.json`), content);
}
