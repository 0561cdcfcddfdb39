// Gives each part of a module its data.

import { FIRST, MODULE_FILES, TOOLS } from "../../www/loader/module-files.mjs";
import { follow } from "./graph.mjs";
import { segments } from "./module.mjs";

/** A new piece costs about as much as so many bytes that are in two parts. */
const GAP = 8;

/**
 * Returns `{ pieces, pointed }` for each part: its data as `{ at, bytes }`, and the places of the table that its code and
 * data name. A part has the things that its code can reach, unless a part that it needs has them. The first part has all
 * things that may be written to.
 */
export function dataOfParts(bytes, graph, partOf) {
  const all = segments(bytes);
  // Things can overlap, so each byte has one bit for each part that reaches it.
  const users = new Uint8Array(Math.max(...all.map(({ at, bytes }) => at + bytes.length)));
  const pointed = MODULE_FILES.map((_, part) => {
    const own = graph.functions.filter((_, number) => partOf[number] === part);
    const [written, loose] = part === FIRST ? [graph.things.filter(({ fixed }) => !fixed), graph.loose] : [[], []];
    const things = follow(part === TOOLS ? graph.things : [...written, ...own.flatMap(({ things }) => things)], new Set());
    for (const { from, to } of things) for (let at = from; at < to; at++) users[at] |= 1 << part;
    return new Set([...loose, ...own.flatMap(({ places }) => places), ...things.flatMap(({ calls }) => calls)]);
  });
  return MODULE_FILES.map(({ needs }, part) => {
    const withNeeded = needs.reduce((bits, other) => bits | (1 << other), 1 << part);
    // A byte that belongs to no thing stays in the first part.
    const isOwn = (at) => ((users[at] || 1 << FIRST) & withNeeded) === 1 << part;
    return { pointed: pointed[part], pieces: all.flatMap((segment) => cut(segment, isOwn)) };
  });
}

/** The pieces of a segment whose addresses are wanted. */
function cut({ at, bytes }, wanted) {
  const pieces = [];
  for (let n = 0; n < bytes.length; n++) {
    // Memory starts as zeros, so the padding between the things of later parts needs no piece.
    if (!wanted(at + n) || bytes[n] === 0) continue;
    const last = pieces.at(-1);
    if (last && n - last.to < GAP) last.to = n + 1;
    else pieces.push({ from: n, to: n + 1 });
  }
  return pieces.map(({ from, to }) => ({ at: at + from, bytes: bytes.subarray(from, to) }));
}
