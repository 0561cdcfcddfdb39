// The commands of `raftlab` that take a run. Each gets the link of the page's run, or the file of its recording.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { writeOneFile } from "../lib/one-file.mjs";
import { raftlab, raftlabPath, command as send, until } from "../lib/play.mjs";
import { serveCommand } from "../lib/program.mjs";
import { down, KINDS, MOMENT, textOf } from "./kinds.mjs";

/** The exit code for an input that a command does not take. */
const REFUSED = 2;

/** Returns a row for a command. `words` are its arguments, and `check` gets its output and exit code. */
const command = (name, words, check) => ({
  controls: [`raftlab ${name}`],
  check(run) {
    const { status, stdout, stderr } = spawnSync(raftlabPath(), [name, ...words(run)], {
      cwd: run.folder,
      encoding: "utf8",
    });
    if (status === REFUSED) return (stderr + stdout).trim();
    check(run, stdout, status);
  },
});

/** Returns a row for a command that serves the page. `check` gets the state of the page at the moment. */
const server = (name, words, check) => ({
  controls: [`raftlab ${name}`],
  needsRelease: true,
  async check(run) {
    const started = serveCommand(raftlabPath(), [name, run.input, "--page", pageFile(run), ...words(run)]);
    const { child, address, message } = await started.catch((error) => error);
    if (!child) return message;

    try {
      const page = await run.openPage({ url: address, wait: "html[data-boot=ready]" });
      await page.getByRole("group", { name: /^Cluster of/ }).waitFor();
      const missing = page.getByText("The program is missing.").first();
      if (await missing.isVisible()) return await missing.textContent();

      await send(page, "pause");
      await send(page, "seek", { t: MOMENT });
      check(run, await until(page, "the moment", (now) => now.t === MOMENT, 60_000));
      await page.close();
    } finally {
      child.kill();
    }
  },
});

/** Returns the page as one file, which these commands serve. */
function pageFile({ folder }) {
  const path = join(folder, "page.html");
  if (!existsSync(path)) writeOneFile(path);
  return path;
}

function file(run, name, text) {
  writeFileSync(join(run.folder, name), text);
  return join(run.folder, name);
}

const digestOf = (input) => JSON.parse(raftlab("run", input, "--until", "600ms", "--state")).digest;
const sameState = (run, state) => assert.equal(state.digest, run.state.digest);

export const COMMANDS = {
  "raftlab-open": server("open", () => [], sameState),

  "raftlab-play": server(
    "play",
    (run) => ["--", ...run.program],
    (run, state) => {
      assert.deepEqual(down({ state }), down(run));
      if (run.kind === "correct") sameState(run, state);
      // The command has the correct program, whoever played the run before.
      assert.deepEqual(state.violations, []);
    },
  ),

  "raftlab-check": command(
    "check",
    (run) => [run.input],
    (run, _, status) => assert.equal(status, run.isUnsafe ? 1 : 0),
  ),

  "raftlab-run": command(
    "run",
    (run) => [run.input, "--until", "600ms", "--state"],
    (run, output) => assert.deepEqual(JSON.parse(output), run.state),
  ),

  "raftlab-explore": command(
    "explore",
    (run) => ["--from", run.input, "--goal", "leader", "--seeds", "0..20", "--jobs", "1"],
    (run, output) => {
      // The result continues the run, with its rules, until a server leads.
      const state = JSON.parse(
        spawnSync(raftlabPath(), ["run", file(run, "found.raft", output), "--state"], { encoding: "utf8" }).stdout,
      );
      assert.ok(
        state.servers.some(({ role }) => role === "leader"),
        output,
      );
      assert.deepEqual(output.match(/^(bug|rule|protocol) .*/gm), run.text.match(/^(bug|rule|protocol) .*/gm));
    },
  ),

  "raftlab-rule": command(
    "rule",
    (run) => [run.input, "--time", "1s"],
    (_, output) => assert.match(output, /majority = voters \/ 2 \+ 2\n.*stricter than the paper's/),
  ),

  "raftlab-why": command(
    "why",
    (run) => [run.input, "why is nobody leader", "--at", "600ms"],
    (run, output) => {
      assert.match(output, new RegExp(`${down(run).join(" and ")} (is|are) down`));
      assert.match(output, new RegExp(`A majority (needs|is) ${run.majority}\\b`));
    },
  ),

  // An exercise is always played by its own servers, so a program's link counts with its actions.
  "raftlab-grade": command(
    "grade",
    (run) => [file(run, "exercise.raft", textOf(KINDS.exercise)), run.input],
    (run, output) => {
      const isAttempt =
        run.text.replace("goal leader\n", "") === raftlab("format", file(run, "plain.raft", textOf(KINDS.plain)));
      assert.match(output, isAttempt ? /^not-reached .* there is no leader/ : /^other-run .* the exercise/);
    },
  ),

  "raftlab-export": command(
    "export",
    (run) => [run.input, "--as", "json", "--to", "600ms"],
    (run, output) => sameState(run, JSON.parse(output).state),
  ),

  "raftlab-trace": command(
    "trace",
    (run) => [run.isRecording ? run.input : file(run, "run.raft", run.text), "--json"],
    (run, output) => {
      const { term, findings, servers } = JSON.parse(output);
      assert.deepEqual({ term, findings, servers }, { term: run.state.servers[0].term, findings: [], servers: 3 });
    },
  ),

  "raftlab-test": command(
    "test",
    (run) => ["--replay", run.input, "--", ...run.ownProgram],
    (run, output, status) =>
      assert.deepEqual([status, /voted for both/.test(output)], run.isUnsafe ? [1, true] : [0, false], output),
  ),

  "raftlab-format": command(
    "format",
    (run) => [run.input],
    (run, output) => assert.equal(output, run.text),
  ),

  "raftlab-text": command(
    "text",
    (run) => [run.input],
    (run, output) => assert.equal(output, run.text),
  ),

  "raftlab-link": command(
    "link",
    (run) => [run.input],
    (run, output) => {
      assert.equal(output.includes("&program=missing"), run.hasProgram);
      if (!run.hasProgram) assert.equal(digestOf(output.trim()), run.state.digest);
    },
  ),
};
