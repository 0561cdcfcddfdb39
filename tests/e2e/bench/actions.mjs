// The part `actions` of the benchmark: the longest task of each action, with a usual and with a large input.

import { Inputs } from "./inputs.mjs";
import { costsOf, LIMIT } from "./user.mjs";
import { VISITS } from "./visits.mjs";

/** The factor between the sizes of the two inputs. */
const LARGER = 10;

/** A cost that grows by more than this grows clearly faster than its input. */
const MAX_GROWTH = 15;

/** The aim for the longest task, in milliseconds. */
const AIM = 200;

/**
 * Measures the page of `server`, or compares it with the page of `other`. `only` has the names of visits, separated by
 * commas.
 */
export async function measureActions({ server, other, seed, only }) {
  const names = only?.split(",") ?? Object.keys(VISITS).filter((name) => !other || VISITS[name].isCompared);
  const unknown = names.filter((name) => !(name in VISITS));
  if (unknown.length > 0)
    throw new Error(`no visit ${unknown.join(", ")}; there are: ${Object.keys(VISITS).join(", ")}`);

  const rows = [];
  for (const name of names) {
    const { usual, unit, run } = VISITS[name];
    const large = LARGER * usual;
    const visit = (page, size) => costsOf(page, (user) => run(user, new Inputs(seed), size));
    console.error(`  ${name} …`);

    const baseline = await (other ? visit(other, large) : visit(server, usual));
    for (const [action, cost] of await visit(server, large)) {
      // A visit ends with an action that freezes the page.
      if (baseline.has(action))
        rows.push({ action: `${name}: ${action}`, input: `${large} ${unit}`, baseline: baseline.get(action), cost });
    }
  }

  console.log(`\nThe longest task of each action, in milliseconds of processor time, with seed ${seed}`);
  if (other) printComparison(rows);
  else printGrowth(rows);
}

function printGrowth(rows) {
  row("action", "large input", "usual", `large, aim ${AIM}`, `growth for ${LARGER} times the input`);
  for (const { action, input, baseline, cost } of rows.toSorted((a, b) => b.cost - a.cost)) {
    const growth = cost / baseline;
    row(
      action,
      input,
      millis(baseline),
      millis(cost) + mark(cost > AIM),
      growth.toFixed(1) + mark(growth > MAX_GROWTH),
    );
  }
}

function printComparison(rows) {
  row("action", "input", "the other page", "this page", "times shorter");
  for (const { action, input, baseline, cost } of rows.toSorted((a, b) => b.baseline - a.baseline)) {
    const ratio = baseline === Infinity ? `over ${Math.floor(LIMIT / cost)}` : (baseline / cost).toFixed(1);
    row(action, input, millis(baseline), millis(cost), ratio);
  }
}

const millis = (cost) => (cost === Infinity ? `over ${LIMIT}` : cost.toFixed(0));
const mark = (isMore) => (isMore ? ": MORE" : "");
const row = (...cells) => console.log(`  ${cells.join(" | ")}`);
