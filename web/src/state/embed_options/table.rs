//! The rows of the tables in `docs/embed-reference.md`.

/// A row of a table.
pub type Row = &'static [&'static str];

/// Options: name, values, meaning, default.
pub const OPTIONS: &[Row] = &[
    &["view", "the [parts](#parts) below, or `all`; several with commas", "visible parts", "chosen to suit the run"],
    &[
        "controls",
        "`step`, `play`, `clock`, `scrub`, `speed`, `next`, `faults`, [`sandbox`](embed.md#a-sandbox), `all`, or `0` for none; several with commas",
        "visible controls. With `faults`, readers can also add servers and change the settings, and the logs always mark the leader's `nextIndex` and `matchIndex`",
        "those of the viewer, or `step,play,clock,scrub`",
    ],
    &["charts", "`1`, `0`", "live charts of the writes per second and the write latency", "only in a trial with load"],
    &["settings", "names of settings, with commas", "a slider or switch for each, in this order", "none"],
    &[
        "theme",
        "`page`, `light`, `dark`, `system`, `projector`",
        "colours. `page` follows the page around a component, and `projector` also has thick lines and large type, which Firefox scales only from version 126",
        "`page` for an inline component, otherwise the reader's system setting",
    ],
    &[
        "inline",
        "`1`",
        "only the picture of a story or a lesson with one row of controls, or with `view=charts` only the charts, on your page's background. It has no effect if `view` has `logs` or `events`",
        "off",
    ],
    &["slide", "`1`", "16:9 with large type, for a slide", "off"],
    &["lang", "`en`, `zh`", "language", "the reader's browser setting"],
    &["links", "`0`", "no link to the full page or the paper, no sharing and no other scenarios", "a link"],
    &[
        "readonly",
        "`1`",
        "the reader can play and step back, but cannot change the run",
        "actions on servers and messages",
    ],
    &[
        "exam",
        "`1`",
        "no title, events, answers, highlights, links or broken rules. Inspecting the page still reveals them",
        "off",
    ],
    &["like", "`raftscope`", "autoplay, with the parts, menus, keys and speed of RaftScope", "off"],
    &[
        "caption",
        "`1`, `0`",
        "the caption under the picture, and the line that names a bug",
        "a caption, except with `inline`, `exam` and `like`",
    ],
    &[
        "poster",
        "`0`",
        "no cover of a story, and no title and play button above the picture",
        "shown until the first play",
    ],
    &["channel", "a name", "added to every message, to tell several embeds apart", "empty"],
];

/// The values of `view`: name, meaning.
pub const VIEW: &[Row] = &[
    &["ring", "the servers in a ring, without logs"],
    &["rows", "the servers with their logs. With little room, they stand above each other"],
    &[
        "logs",
        "the logs, without messages. `ring,logs` has both in one picture, and with little room folds the logs to keep the ring. It also gives a drawn story a ring",
    ],
    &["legend", "the legend"],
    &["title", "the title bar"],
    &["events", "the event list and the Inspect tab"],
    &["time", "the [sequence diagram](embed.md#diagrams)"],
    &["roles", "the [diagram of the roles](embed.md#diagrams). `all` leaves it out, unless you write `all,roles`"],
    &["charts", "the charts of a load, as with `charts=1`. `all` leaves them out"],
];

/// The ways to name the run: attribute of `<raft-playground>`, value, form in the address of an iframe.
pub const SHOWN: &[Row] = &[
    &["scenario", "name of a built-in scenario", "`#demo=NAME`"],
    &["src", "URL of a scenario file, relative to your page, which fetches it with the reader's cookies", "`#src=URL`"],
    &["link", "a share link", "the part of the link from `#` on"],
    &["stop", "number of a story's stop, or `end`", "`&stop=2`"],
    &["at", "simulated time, such as `1.2s`", "`&at=1.2s`"],
    &[
        "event",
        "the embed opens after this number of events; beyond 100,000, also give their time as `at`",
        "`&event=87`",
    ],
    &["seed", "another seed for the random numbers", "`&seed=7`"],
    &["servers", "another number of servers", "`&servers=3`"],
    &["select", "a selected server", "`&select=S3`"],
    &["speed", "simulated seconds per second", "`&speed=1/20`"],
];

/// The attributes that only `<raft-playground>` has: name, value, meaning.
pub const OURS: &[Row] = &[
    &["id", "a name", "name by which a link to a stop finds the embed. It must be unique on your page"],
    &["title", "text", "name of the embed for screen readers. Describe what the embed shows"],
    &[
        "height",
        "pixels, or `css` if your style sheet sets the height",
        "fixed height. The default follows the content; an inline embed has a fixed one, from 300 to 520 px; with [a picture inside](embed.md#a-picture-before-the-download), it is that of the picture",
    ],
    &["picture", "URL of a picture", "a placeholder; the embed loads when the reader clicks it"],
    &["clicker", "`1`", "the keys and arrows of reveal.js step through the stops"],
    &[
        "same-origin",
        "`1`, `0`",
        "grants or refuses `allow-same-origin`. By default, it is granted only if the playground and your page have different origins",
    ],
];

/// Commands: type, fields, effect, the method of `<raft-playground>`.
pub const COMMANDS: &[Row] = &[
    &["load", "`text`: a scenario, or `link`: `#s2.…`, `#demo=…`", "opens the run, paused", "`load(textOrLink)`"],
    &["play", "", "plays, up to the next stop", "`play()`"],
    &["pause", "", "pauses", "`pause()`"],
    &["next", "", "goes to the next stop, and returns false at the end", "`next()`"],
    &["back", "", "goes to the previous stop, and returns false at the start", "`back()`"],
    &[
        "go-to-stop",
        "`stop`: a number, or `end`",
        "starts playing to that stop, or skips there if it is on the way already, and at once returns it as `stop`, with the number of stops as `stops`",
        "`goToStop(stop)`",
    ],
    &[
        "step",
        "`n`: whole number, default 1, negative to go back",
        "moves by `n` events, and returns how many it moved",
        "`step(n)`",
    ],
    &[
        "seek",
        "`t`: microseconds",
        "goes to that time. An inline story stays inline and goes no further than its end; an inline lesson goes to its last stop up to that time",
        "`seek(t)`",
    ],
    &["speed", "`value`: simulated seconds per second, 0.001 to 100", "sets the speed", ""],
    &["theme", "`value`: `light` or `dark`", "changes the colours without a restart", ""],
    &["get-state", "", "returns the state", "`state()`"],
];

/// Messages: type, fields, time of sending.
pub const MESSAGES: &[Row] = &[
    &["ready", "`version`", "when the embed accepts commands, and again if it has reloaded"],
    &["reply", "`id`, `ok`, and `value` or `error`", "after every command"],
    &["state", "`state`: see below", "after changes, a few times per second"],
    &[
        "current-stop",
        "`stop`: a number (0 at the beginning) or `end`, and `stops`: their count",
        "when the viewer or a lesson opens or starts moving to a stop. Both fields are `null` once the reader leaves the viewer",
    ],
    &["event", "`t`, `text`", "at each line of the event list"],
    &["resize", "`height`: pixels", "when the height of the content changes"],
    &["error", "`message`", "when the embed cannot open a run or execute a command"],
];
