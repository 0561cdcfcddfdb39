// The page as one file, for the tests that open it from a disk or give it to `raftlab`.

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

import { DIST } from "./server.mjs";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/** Writes the page under test into one file. */
export const writeOneFile = (file) => execFileSync("cargo", ["xtask", "one-file", DIST, file], { cwd: ROOT });
