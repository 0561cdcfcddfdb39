// The main actions of each tab and dialog. A visit has the size of its usual input, and `run` gets that size or a
// larger one. `isCompared` marks the visits that `--against` makes unless `--only` names others.

import { openTraces } from "../lib/logs.mjs";
import { button } from "../lib/play.mjs";
import { hashOf } from "./inputs.mjs";

const tab = (page, name) => page.getByRole("tab", { name, exact: true });
const textbox = (page, name) => page.getByRole("textbox", { name, exact: true });

const IN_STEP = /The run matches this text/;
const EXPORTED = ".exporting a[download]";

export const VISITS = {
  text: { usual: 60, unit: "lines", isCompared: true, run: text },
  restore: { usual: 330, unit: "lines", isCompared: true, run: restore },
  saved: { usual: 20, unit: "runs", isCompared: true, run: saved },
  trace: { usual: 6, unit: "s at 1,000 writes/s", isCompared: true, run: trace },
  import: { usual: 20, unit: "runs", run: importRuns },
  load: { usual: 6, unit: "s at 1,000 writes/s", run: shareLoad },
  idle: { usual: 50, unit: "idle seconds", run: shareIdle },
  story: { usual: 10, unit: "stops", run: shareStory },
  whiteboard: { usual: 10, unit: "stops", run: whiteboard },
  stories: { usual: 20, unit: "saved stories", run: savedStories },
  sandbox: { usual: 30, unit: "s with faults", run: sandbox },
  code: { usual: 200, unit: "lines", run: code },
  grading: { usual: 200, unit: "students", run: grading },
  mooc: { usual: 1_000, unit: "students", run: grading },
  exam: { usual: 10, unit: "questions", run: exam },
  logs: { usual: 10_000, unit: "lines", run: logs },
  library: { usual: 100, unit: "lines", run: library },
};

async function text(user, inputs, lines) {
  const page = await user.open("#tools");
  await tab(page, "Text").click();
  await user.paste("paste", textbox(page, "Text of this run"), inputs.unformatted(lines), IN_STEP);
  await user.click("Format", button(page, "Format"), / {2}write x/);
  await user.press("type a letter", "#", IN_STEP);
}

async function restore(user, inputs, lines) {
  const page = await user.open("#tools", { draft: inputs.unformatted(lines) });
  await tab(page, "Text").click();
  await user.click("Restore it", button(page, "Restore it"), `.ed-line:nth-child(${lines})`);
  await user.press("type a letter", "#", IN_STEP);
  await user.click("Link", page.locator(".editor-bar").getByText("Link"), "#editor-link");
  await user.click("Undo", page.locator(".editor-bar").getByText("Undo"), IN_STEP);
  const field = page.locator(".editor-bar input");
  await user.chooseFile("Open a file", field, "long.raft", inputs.unformatted(lines), `.ed-line:nth-child(${lines})`);
}

/** Returns the link that the page saves for a story with ten stops. */
async function linkOfStory(user, inputs) {
  const page = await user.open(hashOf(inputs.story(10)));
  await button(page, "Share").click();
  return new URL(await page.locator("#share-link").inputValue()).hash.split("&")[0];
}

/** The list of saved runs, also in an earlier release. */
const SAVED_RUNS = ".kept:not(.recent-work *)";

async function saved(user, inputs, count) {
  const page = await user.open("#tools", { saved: inputs.savedRuns(count - 1, await linkOfStory(user, inputs)) });
  await user.press("open the list", "'", `${SAVED_RUNS} li`);
  await user.click("Save this run", page.getByText("Save this run"), `${SAVED_RUNS} li:nth-child(${count})`);
  await user.click("Delete", page.locator(SAVED_RUNS).getByText("Delete"), "#kept-undo");
  await user.click("Rename", page.locator(SAVED_RUNS).getByText("Rename"), "#kept-rename");
}

async function importRuns(user, inputs, count) {
  const file = inputs.savedRuns(count, await linkOfStory(user, inputs));
  const page = await user.open("#tools");
  await page.keyboard.press("'");
  await user.chooseFile(
    "Import a file",
    page.locator("#kept-file"),
    "runs.json",
    file,
    `${SAVED_RUNS} li:nth-child(${count})`,
  );
}

/** Opens a run at its start, and then the dialog. */
async function share(user, scenario) {
  const page = await user.open(`${hashOf(scenario)}&in=tools`);
  await user.click("Share", button(page, "Share"), "#share-link");
  return page;
}

async function exportAs(user, ...labels) {
  const list = user.page.locator(".exporting select");
  for (const label of labels) await user.choose(label, list, label, EXPORTED);
}

const form = (user, name, result) => user.click(name, user.page.locator(".forms .doors").getByText(name), result);

async function trace(user, inputs, seconds) {
  await share(user, inputs.steadyRun(seconds, 1_000));
  await exportAs(user, "trace from the start, one change per line");
}

async function shareLoad(user, inputs, seconds) {
  await share(user, inputs.steadyRun(seconds, 1_000));
  await exportAs(user, "metrics until the end, as SVG", "events and state, as JSON");
  await form(user, "Picture", ".forms a[download]");
}

async function shareIdle(user, inputs, seconds) {
  await share(user, inputs.idleRun(seconds));
  await exportAs(user, "log with vector clocks for ShiViz", "space-time diagram, as SVG", "transcript as text");
}

async function shareStory(user, inputs, stops) {
  const page = await share(user, inputs.story(stops));
  await user.click("QR code", button(page, "QR code"));
  await form(user, "Component", "#share-embed");
  await form(user, "Picture", ".forms a[download]");
  await form(user, "Slides", ".slide-preview");
  await exportAs(
    user,
    "sequence diagram for Mermaid",
    "animated servers with their logs, as SVG",
    "report with pictures at each stop and mark, as a web page",
  );
}

async function whiteboard(user, inputs, stops) {
  const page = await user.open(`${hashOf(inputs.drawing(stops))}&in=whiteboard`);
  await user.click("go to a stop", page.locator(".stops button").nth(stops / 2), ".stops [aria-current]");
  await user.click("insert a move", page.getByLabel("Time out: S1"), ".stops .now");
  await textbox(page, "Caption").focus();
  await user.press("type a letter", "A");
  await user.press("keep a stop", "Enter", `.stops button:nth-of-type(${stops + 1})`);
  await user.click("Undo", button(page, /^Undo/));
}

async function savedStories(user, inputs, count) {
  const page = await user.open("#tools", { saved: inputs.savedStories(count) });
  await user.follow("open the whiteboard", "#whiteboard", ".recent-stories");
  await user.click("continue a story", page.locator(".recent-stories .kept-open"), ".stops button");
  await textbox(page, "Caption").focus();
  await user.press("type a letter", "A");
}

async function sandbox(user, inputs, seconds) {
  const page = await user.open(`${hashOf(inputs.faultyRun(seconds))}&at=${seconds}s&in=tools`);
  await user.click("inspect a server", page.locator("#server-1"), ".server-actions");
  for (const name of ["Events", "Settings", "Metrics", "Rules", "Text"]) await user.click(name, tab(page, name));
  await user.click("Write", button(page, /^Write x/));
  await user.press("Undo", "ControlOrMeta+z");
  await user.press("Diagram", "y");
  await user.press("Highlight", "g");
  await user.click("Make a story", button(page, "Make a story"), ".story-tab");
  await user.click("Go to …", button(page, "Go to …"));
  await page.keyboard.press("Escape");
  await user.press("Compare", "r", "dialog .compare");
}

async function code(user, inputs, lines) {
  const page = await user.open("#tools");
  await user.click("open the tab", tab(page, "Code"), ".program .editor-bar:enabled");
  await user.paste("paste", page.locator(".cm-content"), inputs.program(lines));
  await page.getByText(`value${lines - 1}`).waitFor();
  await user.press("type a letter", "x");
}

async function grading(user, inputs, students) {
  const { exercise, table } = inputs.homework(students);
  const page = await user.open(hashOf(exercise));
  await page.keyboard.press("o");
  await user.click("Teach a class", page.getByRole("link", { name: /^Teach a class/ }), /Grade solutions …/);
  await user.click("open the dialog", button(page, "Grade solutions …"), ".grade");
  await user.chooseFile("grade a list", page.getByLabel("Class list, or files"), "class.csv", table, ".grade table");
  await user.click("save the table", page.getByText("Save the table (CSV)"));
}

async function exam(user, inputs, questions) {
  const page = await user.open("#tools");
  await user.follow("open the key", `#exam=2.mixed.hard.${questions}.${1 + inputs.below(1_000)}`, ".exam-reason");
  await user.choose("change the level", page.locator(".exam-settings select").nth(1), "medium");
  for (const name of ["Save the key", "Save as Moodle XML"]) await user.click(name, page.getByText(name));
  await page.getByText("Assign as homework").click();
  await user.click("save the links", page.getByText("Save a link for each student"));
}

async function logs(user, inputs, lines) {
  const page = await user.open("#tools");
  await openTraces(page);
  await user.chooseFile(
    "check a trace",
    page.locator("#trace-file"),
    "run.jsonl",
    inputs.trace(lines),
    ".trace-findings",
  );
  await page.getByLabel("Position in the log").focus();
  await user.press("go to the start", "Home", '[aria-valuetext="line 0"]');
  await user.press("go to the end", "End", `[aria-valuetext="line ${lines}"]`);
  await user.chooseFile(
    "check etcd's log",
    page.locator("#trace-file"),
    "etcd.log",
    inputs.serverLog(lines),
    /nothing was checked/,
  );
}

async function library(user, inputs, lines) {
  const page = await user.open("#tools");
  await user.press("open it", "o", ".library");
  await user.click("open a section", page.locator(".topics").getByText("Running a cluster"), "[data-story] svg text");
  await user.paste("search for a log", page.locator("#library-words"), inputs.serverLog(lines));
}
