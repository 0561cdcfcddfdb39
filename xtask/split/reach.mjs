// Decides the file of each function. A recording knows only what happened in it, so the reader's part has a reserve:
// what the recorded functions can reach in the code of readers and in libraries.

import { follow, functionAt } from "./graph.mjs";

const [FIRST, READER, RESERVE, TOOLS] = [0, 1, 2, 3];

const anyOf = (...patterns) => new RegExp(patterns.join("|"));
const modules = (parent, names) => `${parent}::(${names.replaceAll(" ", "|")})`;

/** The code of this project that readers get as far as it is reachable. Of other modules, they get what was recorded. */
const OF_READERS = anyOf(
  "raft_(core|paxos|sim_scenario|sim_engine|sim_picture)::",
  modules("raft_sim_explain", "narration intervals state"),
  modules("raft_sim_classroom", "lesson exercise prediction possible_logs::(?!exam|read|outlook)"),
  modules("raft_web", "dom text scene state stage story embed spacetime inspector rules::violation_card rules::ViolationFacts saved::offer_view"),
  modules("raft_web::timeline", "scrubber transport landmarks preview"),
  modules("raft_web::learn", "lesson quiz course found_rules exercise next_step"),
  modules("raft_web::app", "url pointer commands talk stage notices shell window_events presentation header highlight render"),
);

/** The exceptions, also in libraries. They are large, and readers hardly ever run what the recordings did not. */
const RARE = anyOf(
  // Ways into the tools.
  modules("raft_web::state", "rule_failure library_texts::compiled_text lesson_files::text"),
  modules("raft_sim_engine", "metrics::(seeds|csv) timeline::(compare|go_to)"),
  // Recordings of programs, repairs of a text, and the link to a text of many kilobytes.
  "::programs::|::outside::|::repair::|deflate::",
  // The messages of panics.
  "fmt::Debug|flt2dec|serde_json",
);

const isLibrary = (name) => !name.includes("raft_") || /^(core::ptr::drop_in_place|raft_core::compact)/.test(name);

function isWanted(name) {
  return isLibrary(name) ? name.startsWith("core::ptr::") || !RARE.test(name) : OF_READERS.test(name) && !RARE.test(name);
}

/** A function of so many bytes weighs little more than the stub that would stand in its place. */
const SMALL = 100;

/**
 * Adds library code that a visit needs only by chance, such as a list that wraps around: the small functions, and the
 * copying of shared data, which depends on the moment of the last checkpoint.
 */
function withChance(graph, recorded) {
  const all = new Set(recorded);
  const copying = new Set([...recorded].filter((number) => /::(make_mut|unwrap_or_clone)$/.test(graph.functions[number].name)));
  const callees = (number) => graph.functions[number].calls.filter((next) => !/panic|fmt::|_fail|handle_error/.test(graph.functions[next].name));
  for (const number of copying) for (const next of callees(number)) [copying, all].forEach((set) => set.add(next));
  const isSmall = ({ name, size }) => size <= SMALL && isLibrary(name);
  for (const number of all) for (const next of callees(number)) if (isSmall(graph.functions[next])) all.add(next);
  return all;
}

/** Returns the part of each function, by its number. `first` and `reader` are the numbers that the recordings entered. */
export function partsOf(graph, { first: visited, reader }) {
  const first = withChance(graph, visited);
  const [reached, things] = [new Set([...first, ...reader]), new Set()];
  for (const number of reached) {
    const { calls, places, things: own } = graph.functions[number];
    const pointed = [...places, ...follow(own, things).flatMap((thing) => thing.calls)].map((place) => functionAt(graph, place));
    for (const next of [...calls, ...pointed]) if (next !== undefined && isWanted(graph.functions[next].name)) reached.add(next);
  }
  const partOf = (number) => (first.has(number) ? FIRST : reader.has(number) ? READER : reached.has(number) ? RESERVE : TOOLS);
  return graph.functions.map((_, number) => partOf(number));
}
