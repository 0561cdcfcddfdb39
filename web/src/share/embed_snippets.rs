//! The table of snippets that embed a run in other pages.

/// The data of a run for a snippet.
#[derive(Clone, Debug)]
pub struct Run {
    /// The address of the page, without query and fragment.
    pub page: String,
    /// The part of its link after `#`.
    pub fragment: String,
    /// Its title.
    pub title: String,
    /// The unchanged scenario of the page, and the time in its link. A release has a picture of it.
    pub shipped: Option<(&'static str, String)>,
    /// The height of its frame.
    pub height: u32,
}

/// A kind of page, and its snippet.
pub struct Snippet {
    /// The software of the page.
    pub place: &'static str,
    /// True if `place` is a product name, which is not translated.
    pub name: bool,
    /// The setting that the software needs, if it needs one.
    pub setting: &'static str,
    text: fn(&Run) -> String,
}

/// The height of a figure with a width of 640 pixels: the ring, its legend, the bar.
pub const HEIGHT: u32 = 475;

/// The permissions of a frame: scripts, and the link to the full page.
const SANDBOX: &str = "sandbox=\"allow-scripts allow-popups allow-popups-to-escape-sandbox\"";

const HUGO: &str =
    "Hugo removes HTML from Markdown until its configuration has the line markup.goldmark.renderer.unsafe = true.";

const MARP: &str = "Marp shows HTML as text until you start it with the option --html.";

const MARKDOWN: &str = "Markdown, with a picture";

/// The name of the picture file of a user's own run.
const PICTURE: &str = "ring.svg";

/// The kinds of pages.
pub const SNIPPETS: [Snippet; 17] = [
    words("Any page", component),
    words("A page without scripts", frame),
    words("In place of RaftScope", in_place_of_raftscope),
    words(MARKDOWN, picture),
    name("mdBook", component),
    name("Docusaurus", |run| format!("<iframe {} style={{{{width: \"100%\", border: 0}}}} />", attributes(run))),
    Snippet { setting: HUGO, ..name("Hugo", frame) },
    name("MyST", |run| format!("```{{iframe}} {}\n:width: 100%\n\n{}\n```", run.figure(), plain(&run.title))),
    name("Quarto", |run| format!("```{{=html}}\n{}\n```", component(run))),
    // A slide loads its content shortly before it appears.
    name("reveal.js", |run| format!("<section>\n  <iframe {} style=\"width: 100%\"></iframe>\n</section>", lazy(run))),
    Snippet { setting: MARP, ..name("Marp", frame) },
    name("Slidev", frame),
    name("remark", frame),
    name("Jupyter", |run| {
        format!(
            "from IPython.display import IFrame\nIFrame(\"{}\", width=\"100%\", height={})",
            run.figure(),
            run.height
        )
    }),
    name("Moodle", frame),
    name("LiaScript", |run| {
        // LiaScript takes the text of an attribute as it is, and replaces macros such as @author.
        let title: String = run.title.chars().filter(|c| !"\"<>{}@".contains(*c)).collect();
        let (src, size) = (run.figure(), format!("width=\"640\" height=\"{}\"", run.height));
        format!("<iframe src=\"{src}\" title=\"{title}\" {size} {SANDBOX} style=\"width: 100%; border: 0\"></iframe>")
    }),
    // Canvas keeps only these attributes. The figure sends its height itself.
    name("Canvas", |run| {
        let (src, title) = (escaped(&run.figure()), escaped(&run.title));
        format!(
            "<iframe src=\"{src}\" title=\"{title}\" width=\"100%\" height=\"{}\" loading=\"lazy\"></iframe>",
            run.height
        )
    }),
];

const fn words(place: &'static str, text: fn(&Run) -> String) -> Snippet {
    Snippet { place, name: false, setting: "", text }
}

const fn name(place: &'static str, text: fn(&Run) -> String) -> Snippet {
    Snippet { place, name: true, setting: "", text }
}

impl Snippet {
    /// Returns the snippet for this run.
    pub fn of(&self, run: &Run) -> String {
        (self.text)(run)
    }

    /// Returns the file that the author must add to the page: the picture of a run that has none online.
    pub fn lacks(&self, run: &Run) -> Option<&'static str> {
        (self.place == MARKDOWN && run.shipped.is_none()).then_some(PICTURE)
    }
}

impl Run {
    /// Returns the address of the run as a figure.
    pub fn figure(&self) -> String {
        format!("{}?embed=1#{}", self.page, self.fragment)
    }

    /// Returns the folder of the page.
    fn folder(&self) -> &str {
        self.page.rsplit_once('/').map_or("", |(folder, _)| folder)
    }
}

fn component(run: &Run) -> String {
    format!(
        "<script src=\"{}/embed/v1.js\" async></script>\n<raft-playground link=\"#{}\" title=\"{}\"></raft-playground>",
        escaped(run.folder()),
        escaped(&run.fragment),
        escaped(&run.title),
    )
}

fn frame(run: &Run) -> String {
    format!("<iframe {} style=\"width: 100%; border: 0\"></iframe>", attributes(run))
}

/// Returns a frame of the size that courses use for RaftScope, with the menus and keys of RaftScope.
fn in_place_of_raftscope(run: &Run) -> String {
    let src = escaped(&run.figure().replace("?embed=1", "?embed=1&like=raftscope"));
    let title = escaped(&run.title);
    format!(
        "<iframe src=\"{src}\" title=\"{title}\" width=\"800\" height=\"580\" {SANDBOX} style=\"border: 0\"></iframe>"
    )
}

fn picture(run: &Run) -> String {
    let title = plain(&run.title);
    match &run.shipped {
        Some((name, at)) => format!("[![{title}]({}/s/{name}.png)]({}#demo={name}{at})", run.folder(), run.page),
        None => format!("[![{title}]({PICTURE})]({}#{})", run.page, run.fragment),
    }
}

fn attributes(run: &Run) -> String {
    format!("src=\"{}\" loading=\"lazy\" {}", escaped(&run.figure()), rest(run))
}

fn lazy(run: &Run) -> String {
    format!("data-src=\"{}\" {}", escaped(&run.figure()), rest(run))
}

fn rest(run: &Run) -> String {
    format!("title=\"{}\" width=\"640\" height=\"{}\" {SANDBOX}", escaped(&run.title), run.height)
}

/// Returns a text that is escaped for an attribute. Braces are escaped, too, because they start an expression in MDX.
fn escaped(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).replace('{', "&#123;").replace('}', "&#125;")
}

/// Returns a text in which Markdown has no special characters.
fn plain(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        if c.is_ascii_punctuation() && !matches!(c, '.' | ',' | ':' | '\'' | '-' | '?' | '/' | ';' | '"') {
            out.push('\\');
        }
        out.push(c);
    }
    out
}

#[cfg(test)]
mod tests;
