// The scenarios of the library, the course and the game as files, so that a reader loads only the one that they open.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { course, levels, shippedScenarios } from "../../tests/e2e/lib/shipped.mjs";

/** The scenarios of the lessons, in the order of the numbers in old links. */
function numberedLessons() {
  const source = readFileSync(new URL("../../web/src/learn/lesson_link.rs", import.meta.url), "utf8");
  const [, list] = /const FIRST_ORDER: .*= \[([^\]]+)\]/.exec(source);
  return Array.from(list.matchAll(/"(.+?)"/g), ([, name]) => name);
}

/**
 * Returns the content of each file by its name: texts by their names. A scenario's file also has its fix. A lesson has a
 * file `lesson-ADDRESS` for each of its addresses, so that the loader can ask for it before the page has started.
 * The same holds for a level.
 */
export function scenarioFiles() {
  const texts = shippedScenarios();
  const files = new Map([...texts.keys()].map((name) => [name, { [name]: texts.get(name), [`${name}-fixed`]: texts.get(`${name}-fixed`) }]));
  for (const { name, was, texts: own } of course()) {
    for (const address of [name, ...was]) files.set(`lesson-${address}`, Object.fromEntries([...own].map(([part, text]) => [`lesson-${part}`, text])));
  }
  for (const [place, name] of numberedLessons().entries()) {
    const file = files.get(`lesson-${name}`) ?? files.get(name);
    for (const address of [name, place + 1]) files.set(`lesson-${address}`, file);
  }
  for (const [place, [name, text]] of [...levels()].entries()) {
    for (const address of [name, place + 1]) files.set(`level-${address}`, { [`level-${name}`]: text });
  }
  return new Map([...files].map(([name, content]) => [name, JSON.stringify(content)]));
}

/** Writes these files into a new folder. */
export function writeScenarios(folder, files) {
  mkdirSync(folder);
  for (const [name, content] of files) writeFileSync(join(folder, `${name}.json`), content);
}
