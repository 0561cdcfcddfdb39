// The page as one file, for the tests that open it from a disk or give it to `raftlab`.

import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { DIST } from "./server.mjs";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/** Writes the page under test into one file. A release has this file already. */
export function writeOneFile(file) {
  const released = join(DIST, "raft-playground.html");
  if (existsSync(released)) copyFileSync(released, file);
  else execFileSync("cargo", ["xtask", "one-file", DIST, file], { cwd: ROOT });
}
