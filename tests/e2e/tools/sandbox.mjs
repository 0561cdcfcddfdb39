// The tools of the sandbox. Each check uses one tool as its user would, and compares the result with the run.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { RAFT } from "../lib/mistakes.mjs";
import { button, leader, openSettings, openTab, pause, raftlab, scenario, speed, state, until } from "../lib/play.mjs";
import { write } from "../lib/program.mjs";
import { crashTime, down, MOMENT, refusal, save } from "./kinds.mjs";

const NEEDS_BUILT_IN = /^This tool simulates further runs, so it needs the built-in servers/;
const HAS_FAILED = /^The program has failed/;
const NO_FAULTS = /The program has failed|Stopped, because a safety property is violated|the recording has no answer/;
const CANNOT_PLAY = /a program cannot play the original run: /;

const panel = (page) => page.getByRole("tabpanel");
const region = (page, name) => page.getByRole("region", { name, exact: true });

/** Checks that a picture has each server of the run, with its role and term. */
async function checkPicture({ page, state }) {
  for (const { id, role, term } of state.servers) {
    await button(
      page.getByRole("main"),
      new RegExp(`^${id} ${role === "down" ? "crashed" : role} term ${term}\\b`),
    ).waitFor();
  }
}

/** Opens the question why no server leads. */
async function askWhy(page) {
  await openTab(page, "Inspect");
  const toggle = button(page, "More questions");
  if ((await toggle.getAttribute("aria-expanded")) !== "true") await toggle.click();
  const answer = page.getByRole("group", { name: "Answer" });
  await answer.getByRole("combobox", { name: "Question" }).selectOption({ label: "Why is there no leader?" });
  return answer;
}

/** Returns the whole milliseconds in which the list of events has no leader. Every leader of these runs crashes. */
async function timeWithoutLeader(page) {
  await openTab(page, "Events");
  await panel(page)
    .getByText(/crashes/)
    .first()
    .waitFor();
  const events = await panel(page).getByRole("listitem").allInnerTexts();
  const timeOf = (pattern) => Number.parseFloat(events.find((event) => pattern.test(event)));
  return timeOf(/becomes the leader/) + MOMENT / 1_000 - timeOf(/crashes/);
}

/** Waits until one server more is up. Returns the reason if the page has refused that. */
function restartRefusal({ page, state }) {
  const wasDown = new RegExp(`^(${down({ state }).join("|")}) follower`);
  return refusal(page.getByText(HAS_FAILED).first(), button(page.getByRole("main"), wasDown));
}

function assertNear(text, expected) {
  assert.ok(Math.abs(Number(/([\d.]+) ms/.exec(text)[1]) - expected) <= 1, `${text} is not ${expected} ms`);
}

export const SANDBOX = {
  picture: {
    async check(run) {
      await checkPicture(run);
      const logs = await run.page.getByRole("group", { name: /^Logs/ }).ariaSnapshot();
      assert.equal(/ are committed/.test(logs), !run.hasProgram, logs);
    },
  },

  time: {
    controls: ["Step back", "Play", "Step forward", "Go to …"],
    changesRun: true,
    async check({ page }) {
      await button(page, "Go to …").click();
      const card = page.getByRole("dialog", { name: "Go to an event" });
      await card.getByRole("combobox", { name: "Kind of event" }).selectOption({ label: "a leader is elected" });
      await button(card, /Previous/).click();
      const leaders = ({ servers }) => servers.filter(({ role }) => role === "leader").length;
      const elected = leaders(await until(page, "the election", (now) => now.t < MOMENT && leader(now)));
      await button(card, "Close").click();

      await button(page, "Step back").click();
      await until(page, "the event before", (now) => leaders(now) === elected - 1);
      await button(page, "Step forward").click();
      await until(page, "the election again", (now) => leaders(now) === elected);
    },
  },

  state: {
    controls: ["Inspect", "State of all servers"],
    async check({ page, state, hasProgram }) {
      await openTab(page, "Inspect");
      await button(page, "State of all servers").click();
      for (const { id, term } of state.servers.filter(({ up }) => up))
        await page
          .getByRole("row", { name: new RegExp(`^${id} ?[a-z-]+ ${term}\\b`) })
          .first()
          .waitFor();
      const { id, commit, applied } = state.servers.find(({ up }) => up);
      await page.getByRole("row", { name: `${id} ${hasProgram ? "–" : commit} ${applied}` }).waitFor();
      await button(page, "State of all servers").click();
    },
  },

  events: {
    controls: ["Events", "All events"],
    async check(run) {
      await openTab(run.page, "Events");
      const crashes = panel(run.page).getByText(/^S\d crashes\.$/);
      await crashes.first().waitFor();
      assert.deepEqual(
        await crashes.allInnerTexts(),
        down(run).map((id) => `${id} crashes.`),
      );
    },
  },

  why: {
    controls: ["More questions"],
    async check(run) {
      const answer = await askWhy(run.page);
      await answer.getByText(new RegExp(`^${down(run).join(" and ")} (is|are) down\\.$`)).waitFor();
      const text = await answer.innerText();
      assert.match(text, new RegExp(`up: ${3 - down(run).length} of 3 .* A majority is ${run.majority}\\b`));
      assert.equal(/its own rule: majority/.test(text), run.kind === "rule", text);
    },
  },

  "what-would-it-take": {
    changesRun: true,
    async check({ page }) {
      const answer = await askWhy(page);
      await button(answer, "What would it take?").click();
      const refused = await refusal(
        answer.getByText(NEEDS_BUILT_IN).or(answer.getByText(HAS_FAILED)),
        button(answer, "Run these steps"),
      );
      if (refused) return refused;

      await button(answer, "Run these steps").click();
      await until(page, "a leader", leader, 60_000);
    },
  },

  highlights: {
    controls: ["Highlight …"],
    async check({ page, state }) {
      await openTab(page, "Inspect");
      await button(page, "Highlight …").click();
      const commit = button(region(page, "Highlights"), /^Commit/);
      if ((await commit.getAttribute("aria-pressed")) !== "true") await commit.click();
      const copies = state.servers.filter((server) => server.log.length > 0).length;
      await region(page, "Highlights")
        .getByText(new RegExp(`^1 .* on ${copies} of 3`))
        .waitFor();
      await button(page, "Close highlight").click();
    },
  },

  "space-time": {
    controls: ["Show the space-time diagram"],
    async check(run) {
      const { page } = run;
      await button(page, "Show the space-time diagram").click();
      const diagram = page.getByRole("img", { name: /^Space-time diagram .*; no leader$/ });
      for (const { id } of run.state.servers) await diagram.getByText(id, { exact: true }).waitFor();
      // A short gap has no room for its label.
      const leaderless = MOMENT / 1_000 - (await crashTime(page));
      if (leaderless >= 200)
        assertNear(
          await diagram
            .getByText(/^no leader, /)
            .last()
            .textContent(),
          leaderless,
        );
      await button(page, "Hide the space-time diagram").click();
    },
  },

  roles: {
    controls: ["Show the roles"],
    async check({ page, state }) {
      await button(page, "Show the roles").click();
      const words = region(page, "Time").getByText(/Crashed: /);
      const refused = await refusal(
        region(page, "Time")
          .getByText(/Multi-Paxos/)
          .last(),
        words,
      );
      for (const { id, role, term } of refused ? [] : state.servers) {
        const name = role === "down" ? "Crashed" : role;
        assert.match(await words.textContent(), new RegExp(`${name}: [^.]*${id} \\(term ${term}\\)`, "i"));
      }
      await button(page, "Show the roles").click();
      return refused;
    },
  },

  actions: {
    controls: [/^Write /, "Crash leader", /^Restart/, "Partition …", "Heal links", "Add server", "More …", "Undo"],
    changesRun: true,
    async check(run) {
      const { page } = run;
      await button(region(page, "Controls"), /^Restart/).click();
      const refused = await restartRefusal(run);
      if (refused) return refused;

      await pause(page);
      await button(region(page, "Controls"), "Undo").click();
      await until(page, "the run without it", (now) => down({ state: now }).length === down(run).length);
    },
  },

  settings: {
    controls: [
      "Settings",
      "Slow down one server",
      "Elections",
      "Replication and snapshots",
      "Network and disks",
      "Clients and reads",
    ],
    changesRun: true,
    async check({ page, hasProgram }) {
      const settings = await openSettings(page);
      assert.equal((await settings.getByText("No effect: the program decides this itself.").count()) > 0, hasProgram);

      const field = settings.getByRole("textbox", { name: "Network latency, value" });
      await field.fill("33 ms");
      await field.press("Enter");
      await field.blur();
      const refused = page.getByText(HAS_FAILED).first();
      const text = await scenario(page);
      if (await refused.isVisible()) return refused.innerText();

      assert.match(text, /set latency 33ms/);
    },
  },

  "random-faults": {
    changesRun: true,
    async check(run) {
      const { page } = run;
      // The faults wait for a whole cluster.
      const heal = button(region(page, "Controls"), "Heal links");
      if (await heal.isEnabled()) await heal.click();
      for (const _ of down(run)) await button(region(page, "Controls"), /^Restart/).click();
      await speed(page, "1×");
      const settings = await openSettings(page);
      await settings.getByLabel("Random faults").press("Space");
      const refused = await refusal(page.getByText(NO_FAULTS).first(), settings.getByText(/^Faults survived: [1-9]/));
      if (refused) return refused;

      await pause(page);
      await settings.getByText(/^Faults survived/).click();
      const faults = (text) => text.match(/\b(crash|pause|partition)\b/g).length;
      assert.ok(faults(await scenario(page)) > faults(run.text));
    },
  },

  elections: {
    async check({ page, majority }) {
      const settings = await openSettings(page, "Elections", "Measure 1,000 elections");
      const result = settings.getByText(/Of 1000 elections|1000 runs had no leader/);
      const refused = await refusal(settings.getByText(NEEDS_BUILT_IN), result);
      if (refused) return refused;

      // Two of the three servers survive the crash of the leader.
      assert.equal(/no leader at all/.test(await settings.innerText()), majority > 2);
    },
  },

  compare: {
    controls: ["Compare …"],
    async check({ page, kind }) {
      await openSettings(page, "Compare …");
      const dialog = page.getByRole("dialog", { name: "Compare" });
      const sides = dialog.getByRole("img", { name: /^S1: / });
      await sides.nth(1).waitFor({ timeout: 120_000 });
      const hasProgram = async (side) => /applied index/.test(await side.getAttribute("aria-label"));
      const programs = await Promise.all((await sides.all()).map(hasProgram));
      assert.deepEqual(programs.sort(), [false, ["correct", "broken", "recorded"].includes(kind)]);
      await button(dialog, "Close").click();
    },
  },

  metrics: {
    controls: ["Metrics", "Save as JSON", "Save as CSV"],
    async check({ page, input, hasProgram }) {
      const expected = await timeWithoutLeader(page);
      await openTab(page, "Metrics");
      assertNear(
        await page
          .getByRole("row", { name: /^Time without a leader/ })
          .first()
          .innerText(),
        expected,
      );
      assert.equal(await page.getByRole("row", { name: /^Committed entries \d/ }).count(), hasProgram ? 0 : 1);

      if (hasProgram) return;
      const saved = readFileSync(await save(page, button(page, "Save as JSON")), "utf8");
      assert.deepEqual(JSON.parse(saved), JSON.parse(raftlab("run", input, "--until", "600ms", "--metrics")));
    },
  },

  seeds: {
    controls: ["Run 100 seeds"],
    async check({ page }) {
      const expected = await timeWithoutLeader(page);
      await openTab(page, "Metrics");
      const seeds = region(page, "Many seeds");
      const refused = await refusal(seeds.getByText(NEEDS_BUILT_IN), button(seeds, "Run 100 seeds"));
      if (refused) return refused;

      await button(seeds, "Run 100 seeds").click();
      await seeds.getByText(/^100 runs until/).waitFor({ timeout: 120_000 });
      // The scenario fixes the times of the election and of the crash.
      assertNear(await button(seeds, /^Time without a leader, Median/).innerText(), expected);
    },
  },

  rules: {
    controls: [
      "Rules",
      "All rules on",
      "Persistence",
      "Log consistency",
      "Commitment",
      "Membership changes",
      "Snapshots",
      "Write the rules yourself",
    ],
    changesRun: true,
    async check({ page, text }) {
      await openTab(page, "Rules");
      const status = page.locator(".rules-status");
      const refused = await refusal(
        status.getByText(/do not change a program/),
        status.getByText(/(is|are) (on|off|edited)\./),
      );
      if (refused) return refused;

      const bugs = (text) => text.match(/^bug /gm)?.length ?? 0;
      assert.equal(await panel(page).getByRole("switch", { checked: false }).count(), bugs(text));
      await panel(page).getByRole("switch", { checked: true }).first().click();
      await status.getByText(/(is|are) off/).waitFor();
      await pause(page);
      await status.click();
      assert.equal(bugs(await scenario(page)), bugs(text) + 1);
    },
  },

  search: {
    controls: ["Search for a violation", "Options"],
    changesRun: true,
    async check({ page, kind, hasProgram, isUnsafe }) {
      await openTab(page, "Rules");
      const search = page.getByRole("region", { name: /^Find a run that violates/ });
      const refused = await refusal(search.getByText(NEEDS_BUILT_IN), button(search, "Search for a violation"));
      if (refused) return refused;

      await button(search, "Search for a violation").click();
      if (hasProgram) {
        const first = page.getByRole("list", { name: "Test results" }).getByRole("listitem").first();
        await first.and(page.locator(`[data-result=${isUnsafe ? "failed" : "passed"}]`)).waitFor({ timeout: 180_000 });
      } else if (isUnsafe) {
        await button(search, "Open it").click({ timeout: 120_000 });
        assert.match(await scenario(page), /^bug double-vote$/m);
      } else {
        await search.getByText(/\d{3} runs/).waitFor({ timeout: 120_000 });
        await button(search, "Cancel").click();
        await search.getByText(/No violation in [\d,]+ runs/).waitFor();
        assert.equal(await button(search, "Open it").count(), 0, kind);
      }
    },
  },

  text: {
    controls: ["Text", "Go to this line", "Format", "Copy", "Link", "Download .raft", "Open a file"],
    async check({ page, text, folder }) {
      await openTab(page, "Text");
      await panel(page).getByText("The run matches this text.").waitFor();
      const file = join(folder, "shown.raft");
      writeFileSync(file, await page.getByRole("textbox", { name: "Text of this run" }).inputValue());
      assert.equal(raftlab("format", file), text);
    },
  },

  code: {
    controls: ["Code", "Run on the servers", "Test", "Compare with Raft", "Save as a file", "Use the template"],
    changesRun: true,
    async check(run) {
      const { page } = run;
      await write(page, RAFT);
      await button(page, "Run on the servers").click();
      const refused = await refusal(
        page.getByText(CANNOT_PLAY).first(),
        page.getByText("The servers run your program."),
      );
      if (refused) return refused;

      await run.goToMoment();
      const now = await state(page);
      assert.deepEqual(now.violations, []);
      // The recorded program has failed to replace its leader, and this one does.
      assert.deepEqual(down({ state: now }), run.isRecording ? [] : down(run));
      assert.match(await page.getByRole("group", { name: /^Logs/ }).ariaSnapshot(), /it has applied/);
    },
  },

  present: {
    controls: ["Present", "Read from the start"],
    changesRun: true,
    async check(run) {
      await button(run.page, "Present").click();
      await button(run.page, "End the presentation").waitFor();
      await checkPicture({ page: run.page, state: await state(run.page) });
      await button(run.page, "End the presentation").click();
      await run.goToMoment();
      assert.equal((await state(run.page)).digest, run.state.digest);
    },
  },

  story: {
    controls: ["Make a story"],
    changesRun: true,
    async check(run) {
      const make = button(run.page, /^(Make a|Edit the) story/);
      if (!(await make.isVisible())) return "The page has no such button.";

      await make.click();
      await run.page.getByRole("tab", { name: "Story", selected: true }).waitFor();
      const stops = run.page.getByRole("group", { name: "Stops" }).getByRole("button", { name: /^Stop \d/ });
      assert.equal(await stops.count(), run.text.match(/\b(note|stop) /g)?.length ?? 0);
      assert.equal((await state(run.page)).digest, run.state.digest);
    },
  },

  "by-hand": {
    controls: ["By hand"],
    changesRun: true,
    async check(run) {
      const { page } = run;
      await page.getByRole("switch", { name: "By hand" }).press("Enter");
      const board = page.getByRole("main", { name: "Whiteboard" });
      const refused = await refusal(
        region(page, "Notices")
          .getByText(/recording has no answers/i)
          .first(),
        board,
      );
      if (refused) return refused;

      await checkPicture(run);
      await button(board, `Restart: ${down(run)[0]}`).click();
      return restartRefusal(run);
    },
  },
};
