// Gives each part of a module its data.

import { follow } from "./graph.mjs";
import { segments } from "./module.mjs";

/** A new piece costs about as much as so many bytes that are in two parts. */
const GAP = 8;

/**
 * Returns `{ pieces, pointed }` for each part: its data as `{ at, bytes }`, and the places of the table that it or an
 * earlier part may call. A thing belongs to the first part whose code can reach it, and the first part has all things
 * that may be written to.
 */
export function dataOfParts(bytes, graph, partOf, count) {
  const [reached, places] = [new Set(), new Set(graph.loose)];
  const parts = Array.from({ length: count }, (_, part) => {
    const own = graph.functions.filter((_, number) => partOf[number] === part);
    const written = part === 0 ? graph.things.filter(({ fixed }) => !fixed) : [];
    const things = follow(part === count - 1 ? graph.things : [...written, ...own.flatMap(({ things }) => things)], reached);
    for (const place of [...own.flatMap(({ places }) => places), ...things.flatMap(({ calls }) => calls)]) places.add(place);
    return { things, pointed: new Set(places) };
  });
  const all = segments(bytes);
  const owners = new Uint8Array(Math.max(...all.map(({ at, bytes }) => at + bytes.length)));
  // Things can overlap, and the earlier part wins.
  for (let part = count - 1; part >= 0; part--) for (const { from, to } of parts[part].things) owners.fill(part, from, to);
  return parts.map(({ pointed }, part) => ({ pointed, pieces: all.flatMap((segment) => cut(segment, (at) => owners[at] === part)) }));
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
