// The states of shots.mjs in which the servers are a reader's own program.

import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { drop } from "./logs.mjs";
import { MISTAKES } from "./mistakes.mjs";
import { writeOneFile } from "./one-file.mjs";
import { command, raftlabPath, until } from "./play.mjs";
import { copyProgram, servePlay, showFailure, write } from "./program.mjs";

const screens = ["desktop", "phone"];
const FIGURE_8 = MISTAKES.find(({ name }) => name.includes("Figure 8")).code;

const CRASH = `raft 1
at 0ms timeout S1
at 100ms write x=1
at 200ms write y=2
at 300ms crash leader
when leader write x=3
`;

/** The correct program of a language behind `raftlab play`, after a crash of its leader. `start` returns its command. */
const played = (language, ending, needs, start) => ({
  screens,
  needs,
  async serve() {
    const folder = mkdtempSync(join(tmpdir(), "shots-"));
    const [file, scenario] = ["page.html", "crash.raft"].map((name) => join(folder, name));
    writeOneFile(file);
    writeFileSync(scenario, CRASH.replace("\n", `\ntitle My Raft in ${language}\n`));
    const program = start(copyProgram(language.toLowerCase(), ending, folder), folder);
    const { child, address } = await servePlay(raftlabPath(), file, program, scenario);
    return { url: address, end: () => (child.kill(), rmSync(folder, { recursive: true })) };
  },
  async act(page) {
    await page.getByText("My Raft in").first().waitFor({ state: "attached" });
    await command(page, "pause");
    await command(page, "seek", { t: 1_000_000 });
    await until(page, "one second", ({ t }) => t === 1_000_000);
  },
});

function compiledGo(_, folder) {
  execFileSync("go", ["build", "-o", "my-raft", "protocol.go", "raft.go"], { cwd: folder });
  return [join(folder, "my-raft")];
}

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
  python: played("Python", "py", "python3", (file) => ["python3", file]),
  go: played("Go", "go", "go", compiledGo),
  javascript: played("JavaScript", "mjs", "node", (file) => ["node", file]),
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
