// Puts similar functions of a module beside each other. Compression finds only repetitions that are near, and the
// compiler spreads the copies of a generic function over the whole module.

import { open, shortest } from "./binaryen.mjs";
import { functions } from "./module.mjs";

/** Functions are compared by their pieces of so many bytes. */
const PIECE = 6;

/** A piece that so many functions have says nothing about them. */
const COMMON = 300;

/** The weight of a function that is one place further back. */
const FADE = 0.8;

/** Returns the same module with its functions in another order. */
export function ordered(bytes) {
  const module = open(bytes);
  const own = module.own();
  for (const place of chain(functions(bytes).map(({ body }) => pieces(body)))) {
    const { name, params, results, vars, body } = own[place];
    module.removeFunction(name);
    module.addFunction(name, params, results, vars, body);
  }
  const result = shortest(module);
  module.dispose();
  if (!WebAssembly.validate(result)) throw new Error("the ordered module is not valid");
  return result;
}

function pieces(body) {
  const [bytes, found] = [Buffer.from(body), new Set()];
  for (let at = 0; at + PIECE <= bytes.length; at++) found.add(bytes.readUIntLE(at, PIECE));
  return [...found];
}

/** Returns the places of all functions: the next one always shares the most rare pieces with the last few. */
function chain(all) {
  const owners = new Map();
  for (const [place, own] of all.entries()) {
    for (const piece of own) {
      if (!owners.has(piece)) owners.set(piece, []);
      owners.get(piece).push(place);
    }
  }
  // A large function shares something with every other one.
  const weights = all.map(({ length }) => (length + PIECE) ** -0.7);
  const [shared, left, order] = [new Float64Array(all.length), [...all.keys()], []];
  while (left.length > 0) {
    let [next, best] = [0, 0];
    for (let n = 0; n < left.length; n++) {
      const score = shared[left[n]] * weights[left[n]];
      if (score > best) [next, best] = [n, score];
      // Tiny numbers make a processor slow.
      shared[left[n]] = score < 1e-9 ? 0 : shared[left[n]] * FADE;
    }
    order.push(...left.splice(next, 1));
    for (const piece of all[order.at(-1)]) {
      const others = owners.get(piece);
      if (others.length < COMMON) for (const other of others) shared[other] += 1 / Math.sqrt(others.length);
    }
  }
  return order;
}
