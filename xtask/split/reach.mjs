// Decides the file of each function. A recording knows only what happened in it, so the reader's part has a reserve:
// what the recorded functions can reach in the code of readers and in libraries.

import { COMMON, FIRST, GAME, READER, RESERVE, TOOLS } from "../../www/loader/module-files.mjs";
import { follow, functionAt } from "./graph.mjs";

const anyOf = (...patterns) => new RegExp(patterns.join("|"));
const modules = (parent, names) => `${parent}::(${names.replaceAll(" ", "|")})`;

/** The code of this project that readers get as far as it is reachable. Of other modules, they get what was recorded. */
const OF_READERS = anyOf(
  "raft_(core|paxos|sim_scenario|sim_engine|sim_picture)::",
  modules("raft_sim_explain", "narration intervals state"),
  modules("raft_sim_classroom", "lesson mistake level::lines::is_level exercise prediction possible_logs::(?!exam|read|row|table|answer|outlook)"),
  modules("raft_web", "dom text scene state stage story embed spacetime inspector rules::violation_card rules::ViolationFacts saved::offer_view game::(link|text::no_level)"),
  modules("raft_web::timeline", "scrubber transport landmarks preview"),
  modules("raft_web::learn", "lesson quiz course found_rules exercise next_step"),
  modules("raft_web::app", "url pointer commands talk stage notices shell window_events presentation header highlight render play::_*(Exercise|component_exercise)"),
);

/** The code that players get in the same way. */
const OF_PLAYERS = anyOf(modules("raft_sim_classroom", "level game"), modules("raft_web", "app::play game::(?!map_view|share_view)"));

/** The code of readers that no shipped level shows. Of this code, players get what was recorded. */
const NOT_OF_PLAYERS = anyOf(
  modules("raft_web", "inspector learn spacetime timeline story rules saved scene::(spacetime|history) stage::(menu|tools|wall|log_keys) embed::raftscope"),
  modules("raft_web::app", "talk stage presentation"),
  modules("raft_sim_classroom", "lesson exercise prediction possible_logs"),
  "::repair::|paxos|share_link::(short|inflate)",
);

/** The exceptions, also in libraries. They are large, and readers hardly ever run what the recordings did not. */
const RARE = anyOf(
  // Ways into the tools.
  modules("raft_web::state", "rule_failure library_texts::compiled_text lesson_files::text"),
  "raft_library::levels::source",
  modules("raft_sim_engine", "metrics::(seeds|csv) timeline::(compare|go_to)"),
  // Recordings of programs, and the link to a text of many kilobytes.
  "::programs::|::outside::|deflate::|share_link::deflated",
  // The messages of panics.
  "fmt::Debug|flt2dec|serde_json",
);

const isLibrary = (name) => !name.includes("raft_") || /^(core::ptr::drop_in_place|raft_core::compact)/.test(name);

/** The functions that free or copy the program of a student. Each run can reach them, and only the tools have a program. */
const OF_PROGRAMS = /^(core::ptr::drop_in_place)?<raft_sim_engine::world::(outside::Outside|participant::Program)[> ]/;

function isWanted(name) {
  if (OF_PROGRAMS.test(name)) return false;
  return isLibrary(name) ? name.startsWith("core::ptr::") || !RARE.test(name) : OF_READERS.test(name) && !RARE.test(name);
}

const isOfPlayers = (name) => isWanted(name) || (OF_PLAYERS.test(name) && !RARE.test(name));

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

/** The most scenarios that a function of the reserve brings along. The exercises are fewer. */
const MOST_SCENARIOS = 30;

/** Returns true if a function reads a table of scenarios. A number that only looks like its place must not bring it. */
const hasManyScenarios = ({ things }) => follow(things, new Set()).filter(({ isScenario }) => isScenario).length > MOST_SCENARIOS;

/** Returns these functions, and those that they reach on ways through wanted ones. */
function reach(graph, starts, wants) {
  const [reached, things] = [new Set(starts), new Set()];
  for (const number of reached) {
    const { calls, places, things: own } = graph.functions[number];
    const pointed = [...places, ...follow(own, things).flatMap((thing) => thing.calls)].map((place) => functionAt(graph, place));
    for (const next of [...calls, ...pointed]) {
      const found = !reached.has(next) && graph.functions[next];
      if (found && wants(found.name) && !hasManyScenarios(found)) reached.add(next);
    }
  }
  return reached;
}

/** Returns the part of each function, by its number. `first`, `reader` and `game` are the numbers that the recordings entered. */
export function partsOf(graph, { first: visited, reader, game }) {
  // The script calls the exports, and no function does. One of them takes each exception, such as that of a refused storage.
  const first = withChance(graph, [...visited, ...graph.exported]);
  const reserve = reach(graph, [...first, ...reader], isWanted);
  const played = reach(graph, [...game].filter((number) => !reserve.has(number)), isOfPlayers);
  const isOfLevel = (name) => isOfPlayers(name) && (isLibrary(name) || !NOT_OF_PLAYERS.test(name));
  const common = new Set([...reach(graph, game, isOfLevel)].filter((number) => reader.has(number)));
  const parts = [[FIRST, first], [COMMON, common], [READER, reader], [RESERVE, reserve], [GAME, played]];
  return graph.functions.map((_, number) => parts.find(([, functions]) => functions.has(number))?.[0] ?? TOOLS);
}
