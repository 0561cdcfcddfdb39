// What each function of a module refers to: other functions, data, and places in the table of function pointers.

import { binaryen, open } from "./binaryen.mjs";
import { scan } from "./instructions.mjs";
import { bare, functions, importedFunctions, linked } from "./module.mjs";

/**
 * `bytes` is the module with names, and `raw` the same as the linker wrote it, with relocations. Returns:
 * - `functions`, by their number: `{ name, size, calls, things, places }`;
 * - `table`: `{ name, at, pointers }`, where a pointer is binaryen's name of a function;
 * - `exported`: the numbers of the exported functions;
 * - `things` and `loose`, as in `linked`.
 *
 * The optimiser leaves no relocations, so each number that can be an address or a place counts as one.
 */
export function graphOf(bytes, raw) {
  const { things, named, around, loose, said } = linked(raw);
  const imported = importedFunctions(bytes);
  const meant = (address) => {
    // Also what no relocation speaks of any more, as constants were folded; the end of a thing is its own only where no
    // other begins.
    // No code points into the middle of a scenario.
    const near = around(address).filter(({ from, isScenario }) => !isScenario || address === from);
    const inside = near.filter(({ to }) => address < to);
    return [...(named.get(address) ?? []), ...(inside.length > 0 ? inside : near)];
  };
  const all = functions(bytes).map(({ name, size, body }) => {
    const { calls, numbers, wide } = scan(body);
    for (const number of wide) {
      // A time such as 2.5 s, in microseconds, lies in the middle of some unrelated text.
      if (number < 1n << 32n && number % 100_000n === 0n && !named.has(Number(number))) continue;
      numbers.add(Number(number & 0xffffffffn)).add(Number(number >> 32n));
    }
    return {
      name: name.replace(/::h[0-9a-f]{16}.*$/, "").replace(/\[[0-9a-f]{8,16}\]/g, ""),
      size,
      calls: [...calls].map((number) => number - imported).filter((number) => number >= 0),
      // Only the message of a panic reads a place in the source, and the tools write this message.
      things: [...numbers].flatMap(meant).filter(({ isSourcePlace }) => !isSourcePlace),
      places: [...numbers].filter((number) => said.has(number)),
    };
  });
  return { functions: all, things, loose, ...linksOf(bare(bytes)) };
}

function linksOf(bytes) {
  const module = open(bytes);
  const [{ table: name, offset, data: pointers }, ...others] = module.elements();
  if (others.length > 0) throw new Error("what the tools write has changed: the table has several segments");
  const table = { name, at: binaryen.getExpressionInfo(offset).value, pointers };
  const exported = module.exports().filter(({ kind }) => kind === binaryen.ExternalFunction);
  module.dispose();
  return { table, exported: exported.map(({ value }) => Number(value)).filter(Number.isInteger) };
}

/** The number of the function at a place of the table; undefined for an import and for an empty place. */
export function functionAt({ table }, place) {
  const number = Number(table.pointers[place - table.at]);
  return Number.isInteger(number) ? number : undefined;
}

/** Adds these things to `reached`, with all that they point to. Returns the new ones. */
export function follow(things, reached) {
  const [open, found] = [[...things], []];
  for (let thing = open.pop(); thing; thing = open.pop()) {
    if (reached.has(thing)) continue;
    reached.add(thing);
    found.push(thing);
    open.push(...thing.points);
  }
  return found;
}
