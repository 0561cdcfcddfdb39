//! The meaning of the captions under load. The judge counts commits and elections itself, and `tests/it/load.rs`
//! checks the other figures of the series from which they quote.

use raft_core::Time;
use raft_sim::world::World;

use super::observed::Observed;
use super::sentence::Sentence;

/// Runs with these captions: the settings and steps, and a part of the last caption.
pub const RUNS: [(&str, &str); 12] = [
    (
        "set load 300/s\nat 0ms timeout S1\nat 500ms set latency 70ms\nat 1s transfer to S2\nat 2s",
        "S1 has cancelled the transfer: S2 did not take over within the election timeout of 150 ms.",
    ),
    (
        "set election-timeout 10s..20s\nat 0ms timeout S1\nat 1s crash S1\nwrite x=1\nat 9s",
        "C1 has given up after 20 attempts",
    ),
    ("set load 20/s\nat 0ms timeout S1\nat 1500ms", "keeps up with 20 writes"),
    ("set load 100/s\nset batch 1\nat 0ms timeout S1\nat 1500ms", "commits 50 of 100 writes per second, and"),
    ("set load 100/s\nset batch 1\nat 0ms timeout S1\nat 1s set batch 64\nat 2s", "while 100 are offered"),
    ("set load 10/s\nat 0ms timeout S1\nat 1s crash S1\nat 1900ms", "of 10 writes per second. S1 is down"),
    ("set load 50/s\nat 0ms timeout S1\nat 2s crash S1\nat 4s", "keeps up with 50 writes"),
    ("set load 20000/s\nat 0ms timeout S1\nat 300ms", "beyond 4,096 uncommitted"),
    ("set load 100/s\nat 0ms timeout S1\nat 100ms set fsync 50ms on S1\nat 300ms", "A disk needs"),
    ("set load 2/s\nset bandwidth 1MB/s\nset entry-size 400KB\nat 0ms timeout S1\nat 510ms", "A link needs"),
    ("set load 5/s\nset latency 200ms\nat 3s", "seconds. The cluster commits 0 of 5 writes"),
    ("set latency 200ms\nat 1s set load 5/s\nat 4100ms", "in the last 3 seconds"),
];

/// Returns true if a caption holds.
pub fn holds(s: &Sentence, world: &World, observed: &Observed) -> Option<bool> {
    let number = |name| s.gap(name)?.replace(',', "").parse::<u64>().ok();
    let settings = world.settings();
    let rate = u64::from(settings.all().load);
    let writes = world.metrics().writes()?;
    let end = Time(world.now().0 / 100_000 * 100_000);
    let last = |seconds| end.since(Time::seconds(seconds))..end;
    let second = writes.between(last(1).start, end);
    let committed = observed.load_commits(last(1));
    // The first write comes one interval after the start of a load.
    let is_offered = number("rate") == Some(rate) && second.offered.abs_diff(rate) <= 1;
    let is_committed = is_offered && number("committed") == Some(committed);
    Some(match s.kind() {
        "{leader} receives {rate} writes per second." => number("rate")? == rate,
        "The cluster keeps up with {rate} writes per second." => {
            is_offered && second.refused + second.lost == 0 && (committed + 1) * 100 >= rate * 95
        }
        "The cluster commits {committed} writes per second, while {rate} are offered." => is_committed,
        "The cluster commits {committed} of {rate} writes per second." => is_committed && committed <= rate,
        "The cluster commits {committed} of {rate} writes per second, and {waiting} are waiting." => {
            is_committed && committed <= rate && number("waiting")? == writes.waiting()
        }
        "The simulator refuses writes beyond {limit} uncommitted entries." => {
            second.over_limit > 0 && number("limit")? == 4_096
        }
        "A link needs {time} for its queued messages." => s.lasts(world.longest_link_queue())?,
        "A disk needs {time} for its queued writes." => s.lasts(world.longest_disk_queue())?,
        "Elections repeat: {count} in the last 3 seconds." => {
            number("count")? == observed.elections(last(3)) && number("count")? >= 2
        }
        _ => return None,
    })
}
