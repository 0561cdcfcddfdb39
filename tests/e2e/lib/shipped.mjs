// The scenarios and lessons that come with the page.

import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

const inRoot = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/** The text of each scenario, by its name in `#demo=NAME`. */
export function shippedScenarios() {
  const folder = inRoot("core/library/scenarios");
  const files = readdirSync(folder, { recursive: true }).filter((file) => file.endsWith(".raft"));
  return new Map(files.sort().map((file) => [basename(file, ".raft"), readFileSync(join(folder, file), "utf8")]));
}

/** The names in `#lesson=NAME`, in the order of the course. */
export function lessons() {
  return Array.from(readFileSync(inRoot("www/course/first.txt"), "utf8").matchAll(/^scenario (\S+)/gm), ([, name]) => name);
}
