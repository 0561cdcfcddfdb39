// The scenarios and lessons that come with the page.

import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * @typedef {object} Lesson
 * @property {string} name
 * @property {string[]} was its earlier names
 * @property {boolean} isExtra
 * @property {number} part counts from 0, and the extras belong to the first
 * @property {Map<string, string>} texts its scenarios by name
 */

/** @param {string} path */
const inRoot = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/**
 * Returns the text of each scenario, by its name in `#demo=NAME`.
 * @returns {Map<string, string>}
 */
export function shippedScenarios() {
  const folder = inRoot("core/library/scenarios");
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".raft"));
  return new Map(files.sort().map((file) => [basename(file, ".raft"), readFileSync(join(folder, file), "utf8")]));
}

/**
 * Returns the lessons in the order of the course.
 * @returns {Lesson[]}
 */
export function course() {
  const [, ...blocks] = readFileSync(inRoot("www/course/first.txt"), "utf8").split(/^(?=lesson |extra )/m);
  return blocks.map((block, index) => {
    const named = (/** @type {string} */ word) =>
      Array.from(block.matchAll(new RegExp(`^${word} (\\S+)`, "gm")), ([, name]) => name);
    const names = named("scenario");
    const texts = new Map(names.map((name) => [name, readFileSync(inRoot(`www/course/lessons/${name}.raft`), "utf8")]));
    const isExtra = block.startsWith("extra");
    const part = isExtra ? 0 : blocks.slice(0, index).filter((earlier) => /^part /m.test(earlier)).length;
    return { name: names[0], was: named("was"), isExtra, part, texts };
  });
}
