//! The rows of the tables in `docs/embed.md`.

/// A row of a table.
pub type Row = &'static [&'static str];

/// Options: name, values, meaning, default.
pub const OPTIONS: &[Row] = &[
    &[
        "view",
        "`ring`, `rows`, `legend`, `title`, `logs`, `story`, `time`, or `all`; several with commas",
        "visible parts. `rows` is the whole picture with a row for each server, in place of `ring` and `logs`; `logs` are these rows without messages. The button \"Why?\" works only with `story`, because its answer replaces the story",
        "`ring,legend`",
    ],
    &[
        "controls",
        "`step`, `play`, `clock`, `scrub`, `speed`, `next`, `faults`, `all`, or `0` for none; several with commas",
        "visible controls",
        "`step,play,clock,scrub`",
    ],
    &[
        "theme",
        "`light`, `dark`, `projector`",
        "colours; `projector` also has thick lines and large type",
        "the reader's system setting",
    ],
    &["lang", "`en`, `zh`", "language", "the reader's browser setting"],
    &[
        "links",
        "`0`",
        "the reader cannot leave the figure: it has no link to the full page, no sharing and no other scenarios",
        "a link to the full page",
    ],
    &[
        "readonly",
        "`1`",
        "the reader can play and step back, but cannot change the run",
        "the reader can change the run with the menus of servers and messages",
    ],
    &[
        "exam",
        "`1`",
        "for exams: the figure shows nothing that explains the run. It has no title, story, answers, lenses or links, and does not say which rules of Raft the run breaks. A reader who inspects the code of the page can still find the answer",
        "off",
    ],
    &[
        "like",
        "`raftscope`",
        "the figure [replaces a frame of RaftScope](old-frames.md#raftscope): it has the parts, menus, keys and speed of RaftScope, and starts to play by itself",
        "off",
    ],
    &[
        "caption",
        "`0`",
        "no caption under the picture",
        "a caption with the scenario's notes, and otherwise with what happens; none with `exam` and `like`",
    ],
    &["poster", "`0`", "no picture with a play button over the ring", "this picture, until the reader presses play"],
    &[
        "channel",
        "a name",
        "a name that the figure adds to every message to your page, so that your page can distinguish several figures",
        "empty",
    ],
];

/// The ways to name the run: attribute of `<raft-playground>`, value, form in the address of an iframe.
pub const SHOWN: &[Row] = &[
    &["scenario", "name of a scenario that comes with the playground", "`#demo=NAME`"],
    &[
        "src",
        "address of a scenario file, relative to your page. Your page loads the file, and the request includes the reader's cookies for that address",
        "`#src=URL`",
    ],
    &["link", "a share link", "the part of the link from `#` on"],
    &["at", "simulated time, such as `1.2s`", "`&at=1.2s`"],
    &["event", "the figure opens after this number of events", "`&event=87`"],
    &["seed", "another seed for the random numbers", "`&seed=7`"],
    &["servers", "another number of servers", "`&servers=3`"],
    &["select", "a selected server", "`&select=S3`"],
    &["speed", "simulated seconds per second", "`&speed=1/20`"],
];

/// The attributes that only `<raft-playground>` has: name, value, meaning.
pub const OURS: &[Row] = &[
    &["title", "text", "name of the figure for screen readers. Describe what the figure shows"],
    &[
        "height",
        "pixels, or `css` if your style sheet sets the height",
        "fixed height. The default height follows the content",
    ],
    &[
        "picture",
        "address of a picture",
        "a picture in place of the figure. The page loads the figure only when the reader presses the picture",
    ],
];

/// Commands: type, fields, effect, the method of `<raft-playground>`.
pub const COMMANDS: &[Row] = &[
    &["load", "`text`: a scenario, or `link`: `#s2.…`, `#demo=…`", "opens the run, paused", "`load(textOrLink)`"],
    &["play", "", "plays", "`play()`"],
    &["pause", "", "pauses", "`pause()`"],
    &[
        "step",
        "`n`: whole number, default 1, negative to go back",
        "goes `n` events forward or back. The value of the reply is the number of events that it moved",
        "`step(n)`",
    ],
    &["seek", "`t`: microseconds", "goes to that time", "`seek(t)`"],
    &["speed", "`value`: simulated seconds per second, 0.001 to 100", "sets the speed", ""],
    &["get-state", "", "returns the state", "`state()`"],
];

/// Messages: type, fields, time of sending.
pub const MESSAGES: &[Row] = &[
    &["ready", "`version`", "once, when the figure accepts commands"],
    &["reply", "`id`, `ok`, and `value` or `error`", "after every command"],
    &["state", "`state`: see below", "after changes, a few times per second"],
    &["event", "`t`, `text`", "at each line of the story"],
    &["resize", "`height`: pixels", "when the height of the content changes"],
    &["error", "`message`", "when the figure cannot open a run or execute a command"],
];
