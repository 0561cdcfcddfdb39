// Cuts a module into parts. To those who use it, it stays the same module.
//
// - All parts share the memory, the tables and the globals of the first one.
// - A part calls one that it needs by an import. It has its own copies of small functions.
// - A part calls any other one by a stub, which has that part loaded if it is not there yet, and goes on in it.
// - Each part writes its functions into the table of function pointers, and stubs for the other pointers that it knows.
//
// `joinParts` in www/loader/parts.js provides the imports.

import { MODULE_FILES, TOOLS } from "../../www/loader/module-files.mjs";
import { binaryen, open } from "./binaryen.mjs";
import { dataOfParts } from "./data.mjs";
import { functionAt } from "./graph.mjs";
import { ordered } from "./order.mjs";

/** The import with the exports of the first part. */
const FIRST = "first";

/** The import that loads a part by its number. */
export const LOADER = { module: "parts", name: "load" };

/** The exported table with the functions that later parts import. */
const SHARED = "shared";

const MEMORY = "0";
const { none, funcref, i32 } = binaryen;

/** The table in which stubs find the functions of a part. */
const entriesName = (part) => `entries-${part}`;

/** The function that loads a part if it is missing. */
const loadName = (part) => `load-${part}`;

/** A later part has its own copy of a function of so many bytes: the import would weigh more in the earlier one. */
const SMALL = 60;

/** Returns true if a part runs only when another one is there. */
const needs = (part, other) => MODULE_FILES[part].needs.includes(other);

/** `bytes` is the module without names, and `partOf` has the part of each of its functions, from 0. */
export function split(bytes, graph, partOf) {
  const data = dataOfParts(bytes, graph, partOf);
  const plans = data.map((own, part) => ({ part, ...own, ...needsOf(graph, partOf, part, data) }));
  const gather = (key, part) => [...new Set(plans.flatMap((plan) => plan[key]))].filter((number) => partOf[number] === part);
  const whole = open(bytes);
  const types = whole.own().map(({ params, results }) => ({ params, results }));
  whole.dispose();
  // Stubs that look alike weigh least beside each other.
  const kinds = types.map(({ params, results }) => [params, results].map((type) => binaryen.expandType(type)).join(" "));
  const byKind = (a, b) => Number(kinds[a] > kinds[b]) - Number(kinds[a] < kinds[b]) || a - b;
  const entries = plans.map(({ part }) => gather("stubs", part).sort(byKind));
  const shared = plans.map(({ part }) => gather("imports", part).sort((a, b) => a - b));
  return plans.map((plan) => ordered(finished(partModule(bytes, plan, { graph, partOf, types, entries, shared }))));
}

/** The functions of other parts that a part needs, `imports` and `stubs`, and the `pointers` that it writes by place. */
function needsOf(graph, partOf, part, data) {
  const pointers = new Map();
  for (const [n, name] of graph.table.pointers.entries()) {
    const place = graph.table.at + n;
    const owner = partOf[functionAt(graph, place)] ?? 0;
    const writers = [owner, ...data.keys()].filter((other) => other === owner || data[other].pointed.has(place));
    if (owner === part || (writers.includes(part) && !writers.some((other) => needs(part, other)))) pointers.set(place, name);
    // Nobody calls an unknown pointer. Any function can fill its place, and one long segment weighs less than many.
    else if (writers.every((other) => needs(other, part))) pointers.set(place, null);
  }
  const open = [...partOf.keys()].filter((number) => partOf[number] === part);
  open.push(...[...pointers.values()].filter(Boolean).map(Number).filter(Number.isInteger), ...(part === 0 ? graph.exported : []));
  const [seen, imports, stubs] = [new Set(), [], []];
  for (let number = open.pop(); number !== undefined; number = open.pop()) {
    if (seen.has(number)) continue;
    seen.add(number);
    const { size, calls } = graph.functions[number];
    if (partOf[number] === part || (size <= SMALL && needs(part, partOf[number]))) open.push(...calls);
    else (needs(part, partOf[number]) ? imports : stubs).push(number);
  }
  return { pointers, imports, stubs };
}

/** The module of one part. What nothing in it refers to is removed afterwards. */
function partModule(bytes, plan, all) {
  const { part, pieces, pointers, imports } = plan;
  const { graph, partOf, types, entries, shared } = all;
  const module = open(bytes);
  setData(module, pieces);
  module.removeElementSegment(module.elements()[0].name);
  (part === 0 ? exportState : importState)(module);
  const fill = (table, at, names) => module.addActiveElementSegment(table, `${table}-at-${at}`, names, module.i32.const(at));

  for (const [other, { length }] of entries.entries()) {
    if (other === 0 || needs(part, other)) continue;
    module.addTable(entriesName(other), length, length);
    if (part === 0) module.addTableExport(entriesName(other), entriesName(other));
    else module.addTableImport(entriesName(other), FIRST, entriesName(other));
  }
  if (part > 0) fill(entriesName(part), 0, entries[part].map(String));
  if (part !== TOOLS) {
    module.addTable(SHARED, shared[part].length, shared[part].length);
    fill(SHARED, 0, shared[part].map(String));
    module.addTableExport(SHARED, SHARED);
    addStubs(module, plan, all);
  }
  // By their places in a list: the names of a thousand exports weigh more.
  for (const number of imports.toSorted((a, b) => a - b)) {
    const [owner, { params, results }] = [partOf[number], types[number]];
    module.removeFunction(`${number}`);
    module.addFunctionImport(`${number}`, `${owner}`, `${shared[owner].indexOf(number)}`, params, results);
  }
  for (const { at, names } of runs(pointers)) fill(graph.table.name, at, names.map((name) => name ?? loadName(TOOLS)));
  return module;
}

function exportState(module) {
  module.addMemoryExport(MEMORY, `${FIRST}-memory`);
  for (const { name } of module.tables()) module.addTableExport(name, `table-${name}`);
  for (const { name } of module.globals()) module.addGlobalExport(name, `global-${name}`);
}

function importState(module) {
  for (const { name } of module.exports()) module.removeExport(name);
  module.addMemoryImport(MEMORY, FIRST, `${FIRST}-memory`);
  for (const { name } of module.tables()) module.addTableImport(name, FIRST, `table-${name}`);
  for (const { name, type, mutable } of module.globals()) module.addGlobalImport(name, FIRST, `global-${name}`, type, mutable);
}

/** Replaces the functions that this part calls in parts that may be missing. */
function addStubs(module, { part, stubs }, { types, entries }) {
  module.addFunctionImport(LOADER.name, LOADER.module, LOADER.name, i32, none);
  const needed = new Set(stubs);
  for (const later of entries.keys()) {
    if (later === part || needs(part, later)) continue;
    const table = entriesName(later);
    const missing = module.ref.is_null(module.table.get(table, module.i32.const(0), funcref));
    module.addFunction(loadName(later), none, none, [], module.if(missing, module.call(LOADER.name, [module.i32.const(later)], none)));
    for (const [place, number] of entries[later].entries()) {
      if (!needed.has(number)) continue;
      const { params, results } = types[number];
      const given = binaryen.expandType(params).map((type, n) => module.local.get(n, type));
      const go = module.call_indirect(table, module.i32.const(place), given, params, results);
      module.removeFunction(`${number}`);
      module.addFunction(`${number}`, params, results, [], module.block(null, [module.call(loadName(later), [], none), go], results));
    }
  }
}

/** Joins the pointers at consecutive places: `{ at, names }`. A run neither starts nor ends with a filler. */
function runs(pointers) {
  const found = [];
  for (const [place, name] of pointers) {
    const last = found.at(-1);
    if (last && last.at + last.names.length === place) last.names.push(name);
    else if (name !== null) found.push({ at: place, names: [name] });
  }
  return found.map(({ at, names }) => ({ at, names: names.slice(0, names.findLastIndex(Boolean) + 1) }));
}

/**
 * The module with other names for what it imports and exports; what has none is exported no more. Its functions keep
 * their names, but not their places.
 */
export function rewired(bytes, names, asked) {
  const module = open(bytes);
  const ways = new Map([
    [binaryen.ExternalFunction, "addFunctionExport"],
    [binaryen.ExternalTable, "addTableExport"],
    [binaryen.ExternalMemory, "addMemoryExport"],
    [binaryen.ExternalGlobal, "addGlobalExport"],
  ]);
  for (const { name, kind, value } of module.exports()) {
    module.removeExport(name);
    if (asked.has(name)) module[ways.get(kind)](value, asked.get(name));
  }
  for (const { name, module: from, base, params, results } of module.functions()) {
    if (from) module.addFunctionImport(name, from, names.get(base) ?? base, params, results);
  }
  binaryen.setDebugInfo(true);
  const result = finished(module);
  binaryen.setDebugInfo(false);
  return result;
}

function setData(module, pieces) {
  const { initial, max } = module.getMemoryInfo(MEMORY);
  const data = pieces.map(({ at, bytes }) => ({ offset: module.i32.const(at), data: bytes, passive: false }));
  module.setMemory(initial, max ?? -1, null, data, false, false, MEMORY);
}

function finished(module) {
  module.runPasses(["remove-unused-module-elements"]);
  if (!module.validate()) throw new Error("a part is no valid module");
  const bytes = module.emitBinary();
  module.dispose();
  return bytes;
}
