// The states of shots.mjs in which the servers are a reader's own program.

import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { drop } from "./logs.mjs";
import { MISTAKES } from "./mistakes.mjs";
import { raftlabPath } from "./play.mjs";
import { copyProgram, showFailure, write } from "./program.mjs";

const screens = ["desktop", "phone"];
const FIGURE_8 = MISTAKES.find(({ name }) => name.includes("Figure 8")).code;

/** Returns the recording of the first test that a program fails. */
function failedRecording(code) {
  const folder = mkdtempSync(join(tmpdir(), "shots-"));
  const program = copyProgram("javascript", "mjs", folder);
  writeFileSync(program, code);
  const options = ["test", "--json", "--stage", "failures", "--seeds", "1..2", "--failures", folder, "--", "node", program];
  const { stages } = JSON.parse(spawnSync(raftlabPath(), options, { encoding: "utf8" }).stdout);
  const text = readFileSync(stages[0].tests.find(({ recording }) => recording).recording, "utf8");
  rmSync(folder, { recursive: true });
  return text;
}

let recording;

export const PROGRAM_STATES = {
  code: { stored: ["tools", "panel"], screens: ["desktop"], act: (page) => write(page) },
  "code-failed": { stored: ["tools", "panel"], screens: ["desktop"], act: async (page) => (await write(page, FIGURE_8), await showFailure(page)) },
  recording: {
    screens,
    async act(page) {
      await drop(page, "failures.jsonl", (recording ??= failedRecording(FIGURE_8)));
      await page.getByRole("main").getByText("Raft does this instead").waitFor({ timeout: 60_000 });
    },
  },
};
