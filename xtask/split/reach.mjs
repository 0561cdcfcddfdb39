// Decides the file of each function. A recording knows only what happened in it, so each later file has a reserve:
// what its recorded functions can reach in its own modules and in libraries.

import { COURSE, DETAILS, FIRST, GAME, READER, TOOLS } from "../../www/loader/module-files.mjs";
import { follow, functionAt } from "./graph.mjs";

const anyOf = (...patterns) => new RegExp(patterns.join("|"));
const modules = (parent, names) => `${parent}::(${names.replaceAll(" ", "|")})`;

/** The code of this project that readers get as far as it is reachable. Of other modules, they get what was recorded. */
const OF_READERS = anyOf(
  "raft_(core|paxos|sim_engine|sim_picture)::",
  "raft_sim_scenario::(?!repair::(?!frame))",
  modules("raft_sim_explain", "narration intervals state"),
  modules("raft_sim_classroom", "lesson::lines::is_lesson level::lines::is_level prediction possible_logs::(?!exam|read|row|table|answer|outlook)"),
  modules("raft_web", "dom text scene state stage story embed spacetime inspector::clients(::|_view::(paint|light)) rules::violation_card rules::ViolationFacts saved::offer_view game::(link|text::no_level)"),
  modules("raft_web::timeline", "scrubber transport landmarks preview"),
  modules("raft_web::learn", "lesson_link quiz course:: course_view::(go$|resume|wa) next_step"),
  modules("raft_web::app", "url pointer commands talk stage notices shell window_events presentation header highlight render start play::_*(Exercise|component_exercise)"),
);

/** The code that each small file gets in the same way. */
const OF_SMALL_FILES = new Map([
  [COURSE, anyOf(modules("raft_sim_classroom", "lesson mistake exercise"), modules("raft_web::learn", "lesson course found_rules exercise"))],
  [GAME, anyOf(modules("raft_sim_classroom", "level game mistake"), modules("raft_web", "app::play game::(?!map_view|share_view)"))],
  [DETAILS, anyOf("raft_web::inspector", "raft_sim_scenario::repair")],
]);

/** The exceptions, also in libraries. They are large, and readers hardly ever run what the recordings did not. */
const RARE = anyOf(
  // Ways into the tools.
  modules("raft_web::state", "rule_failure library_texts::compiled_text lesson_files::text"),
  "raft_library::levels::source",
  modules("raft_sim_engine", "metrics::(seeds|csv) timeline::(compare|go_to)"),
  // Recordings of programs, and the link to a text of many kilobytes.
  "::programs::|::outside::|deflate::|share_link::deflated",
  // The messages of panics.
  "std::panicking|fmt::Debug|flt2dec|serde_json",
);

const isLibrary = (name) => !name.includes("raft_") || /^(core::ptr::drop_in_place|raft_core::compact)/.test(name);

/** The functions that free or copy the program of a student. Each run can reach them, and only the tools have a program. */
const OF_PROGRAMS = /^(core::ptr::drop_in_place)?<raft_sim_engine::world::(outside::Outside|participant::Program)[> ]/;

function isWanted(name) {
  if (OF_PROGRAMS.test(name)) return false;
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

/** Returns the part of each function, by its number. `recorded` has the entered functions of each file but the tools. */
export function partsOf(graph, recorded) {
  // The script calls the exports, and no function does. One of them takes each exception, such as that of a refused storage.
  const first = withChance(graph, [...recorded[FIRST], ...graph.exported]);
  const reader = reach(graph, [...first, ...recorded[READER]], isWanted);
  const small = Array.from(OF_SMALL_FILES, ([part, own]) => {
    const wants = (name) => isWanted(name) || (own.test(name) && !RARE.test(name));
    return { part, functions: reach(graph, recorded[part], wants) };
  });
  return graph.functions.map((_, number) => {
    const users = small.filter(({ functions }) => functions.has(number));
    // No small file needs another one, so the reader's file has what they share.
    return first.has(number) ? FIRST : reader.has(number) || users.length > 1 ? READER : (users[0]?.part ?? TOOLS);
  });
}
