//! The code that puts a run into another page: as an iframe, a component, a code block or a picture.

use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_picture::Arrangement;
use raft_sim_picture::stop::Surface;
use raft_sim_scenario::Scenario;

use super::inline_embed::{InlineEmbed, LinkedStop};
use crate::state::embed_options::dashboard::Dashboard;
use crate::state::embed_options::{CHART_FIGURE_HEIGHT, CHARTS, EmbedOptions, TALL_STORY};
use crate::state::workspace::DiagramKind;

/// The data of a run for a snippet.
#[derive(Clone, Debug)]
pub struct Run {
    /// The URL of the page, without query and fragment.
    pub page: String,
    /// The part of its link after `#`, without the stop.
    pub fragment: String,
    /// Its title.
    pub title: String,
    /// True if the embed shows the logs.
    pub has_logs: bool,
    /// The diagram that it shows in the place of the cluster.
    pub diagram: Option<DiagramKind>,
    /// True if the embed is a sandbox, with the buttons that write, crash and partition.
    pub has_actions: bool,
    /// True if the embed opens in the viewer.
    pub is_story: bool,
    /// True if the snippet has the option `view`, and does not leave the logs to the default.
    pub names_view: bool,
    /// The colours of the embed.
    pub theme: Theme,
    /// True if the embed has the shape and the large type of a slide.
    pub is_slide: bool,
    /// The name of the library's story whose picture stands in for a component that has not loaded.
    pub picture: Option<&'static str>,
    /// The charts and controls under the picture.
    pub dashboard: Dashboard,
    /// True if it is an inline figure of the charts alone.
    pub is_chart_figure: bool,
    /// The file of the picture that stands in the place of an inline component until it has loaded.
    pub poster: Option<String>,
    /// The details of an inline embed; `None` for one with a box.
    pub inline: Option<InlineEmbed>,
    /// The stop at which it opens. A component has it as an attribute, which its author can edit.
    pub stop: Option<String>,
    /// The id of an inline component.
    pub id: String,
}

/// The colours of an embed. An iframe cannot see those of the page around it, so its author chooses.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Theme {
    /// For a light page.
    #[default]
    Light,
    /// For a dark page.
    Dark,
    /// For a page that follows the reader's system.
    System,
    /// Those of the page around a component.
    Page,
}

impl Theme {
    /// Returns the value of the option `theme`; `None` for its default.
    pub fn option(self) -> Option<&'static str> {
        match self {
            Theme::Light => Some("light"),
            Theme::Dark => Some("dark"),
            Theme::System => None,
            Theme::Page => Some("page"),
        }
    }
}

/// The parts of an embed with logs.
const WITH_LOGS: &str = "rows,legend";

/// The controls of an embed with the action buttons.
const WITH_ACTIONS: &str = "sandbox";

/// The width at which the height of an iframe is computed.
const WIDTH: i32 = 640;

/// The height that an iframe keeps for a question or a text, so that these hide no row of the logs.
const ROOM_FOR_TEXT: i32 = 100;

/// The permissions of an iframe: scripts, the HTTP cache (which needs an origin), and the link to the full page.
const SANDBOX: &str = "sandbox=\"allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox\"";

impl Run {
    /// Returns a scenario of the library at its start, on the page with this URL.
    pub fn of_shipped(page: String, name: &str, scenario: &Scenario) -> Run {
        let is_of_library = true;
        let arrangement = Surface::Embed.arrangement(scenario, is_of_library);
        Run {
            fragment: ["demo=", name].concat(),
            has_logs: arrangement == Arrangement::Rows,
            is_story: true,
            ..Run::of_link(page, "", scenario.title.clone())
        }
    }

    /// Returns the run of a route, without logs, on the page with this URL.
    pub fn of_route(page: String, route: &Route, title: String) -> Run {
        let link = Route { stop: None, ..route.clone() }.to_string();
        Run { stop: route.stop.clone(), ..Run::of_link(page, &link, title) }
    }

    /// Returns the run of a link, without logs, on the page with this URL.
    pub fn of_link(page: String, link: &str, title: String) -> Run {
        let fragment = link.split_once('#').map_or("", |(_, fragment)| fragment).to_owned();
        Run {
            page,
            fragment,
            title,
            has_logs: false,
            diagram: None,
            has_actions: false,
            is_story: false,
            names_view: false,
            theme: Theme::Light,
            is_slide: false,
            picture: None,
            dashboard: Dashboard::default(),
            is_chart_figure: false,
            poster: None,
            inline: None,
            stop: None,
            id: String::new(),
        }
    }

    /// Returns the URL of the run as an embed.
    pub fn embed_url(&self) -> String {
        format!("{}?embed=1{}#{}", self.page, self.options("&", ""), self.fragment_with_stop())
    }

    fn is_inline(&self) -> bool {
        self.inline.is_some() || self.is_chart_figure
    }

    fn fragment_with_stop(&self) -> String {
        match &self.stop {
            Some(stop) => format!("{}&stop={stop}", self.fragment),
            None => self.fragment.clone(),
        }
    }

    /// Returns the height that the embed needs.
    pub fn height(&self) -> i32 {
        if let Some(inline) = &self.inline {
            return inline.height();
        }
        if self.is_chart_figure {
            return CHART_FIGURE_HEIGHT;
        }

        let embed = EmbedOptions::read(|name| (name == "view" && self.has_logs).then(|| WITH_LOGS.into()));
        // A trial has no texts in its run.
        let room_for_text = if self.has_logs && self.dashboard.trial.is_none() { ROOM_FOR_TEXT } else { 0 };
        embed.height(WIDTH) + room_for_text + self.dashboard.height()
    }

    /// Returns an iframe that also works in LiaScript, which does not decode `&amp;`. MDX refuses a string as `style`,
    /// so the iframe has one only if it must.
    pub fn frame(&self, height: i32) -> String {
        let src = escape_attribute(&self.embed_url()).replace("&amp;", "&");
        let title = escape_attribute(&self.title);

        // A browser paints a background behind an iframe whose colour scheme differs from that of its content.
        let style = match self.theme {
            Theme::Dark if self.is_inline() => " style=\"color-scheme: dark\"",
            Theme::System if self.is_inline() => " style=\"color-scheme: light dark\"",
            _ => "",
        };
        format!(
            "<iframe src=\"{src}\" title=\"{title}\" width=\"100%\" height=\"{height}\" frameborder=\"0\"{style} loading=\"lazy\" {SANDBOX}></iframe>"
        )
    }

    /// Returns the script and the element `<raft-playground>`.
    pub fn component(&self) -> String {
        let link = escape_attribute(&self.fragment);
        let title = escape_attribute(&self.title);
        let options = self.options(" ", "\"") + &self.own_attributes("\"");
        let clicker = if self.is_slide { " clicker=\"1\"" } else { "" };

        // The default height squeezes the logs of a story, but it cannot change, because published pages rely on it.
        let needs_height = self.is_story && self.has_logs && !self.is_slide && self.inline.is_none();
        let height = if needs_height { format!(" height=\"{TALL_STORY}\"") } else { String::new() };

        let attributes = format!("title=\"{title}\"{options}{height}{clicker} same-origin=\"1\" link=\"#{link}\"");
        format!("{}\n<raft-playground {attributes}>{}</raft-playground>", self.script(""), self.fallback())
    }

    /// Returns the attributes of a component that an iframe does not have in its query.
    fn own_attributes(&self, quote: &str) -> String {
        let attributes = [
            ("id", self.inline.is_some().then(|| self.id.clone())),
            ("stop", self.stop.clone()),
            // A picture gives the component its own height.
            (
                "height",
                self.inline.as_ref().filter(|_| self.poster.is_none()).map(|inline| inline.height().to_string()),
            ),
        ];
        let written = |(name, value): (&str, Option<String>)| Some([" ", name, "=", quote, &value?, quote].concat());
        attributes.into_iter().filter_map(written).collect()
    }

    /// Returns the link that moves an inline component to a stop. HTML also passes strict Markdown tools.
    pub fn stop_link(&self, stop: &LinkedStop) -> String {
        format!("<a href=\"#{}\" data-stop=\"{}\">{}</a>", self.id, stop.number, escape_content(stop.words()))
    }

    /// Returns the content of the element, for print and for readers without JavaScript.
    fn fallback(&self) -> String {
        let url = escape_attribute(&format!("{}#{}", self.page, self.fragment_with_stop()));
        if let Some(file) = &self.poster {
            let shown = self
                .inline
                .iter()
                .flat_map(|inline| &inline.stops)
                .find(|stop| Some(stop.number.to_string()) == self.stop);
            let alt = escape_attribute(shown.map_or(&self.title, |stop| &stop.caption));
            let (src, height) = (escape_attribute(file), self.height());
            return format!(
                "<a href=\"{url}\"><img src=\"{src}\" alt=\"{alt}\" width=\"100%\" height=\"{height}\" class=\"nostretch\" /></a>"
            );
        }

        let link = format!("<a href=\"{url}\">{}</a>", escape_content(&self.title));
        let Some(name) = self.picture else { return link };

        // Outside `noscript`, the picture would load before the script hides it. MDX needs the closing slash.
        // Without `nostretch`, Quarto moves the only picture of a slide out of its element.
        format!(
            "{link}<noscript><img src=\"{}/s/{name}.png\" alt=\"\" width=\"100%\" class=\"nostretch\" /></noscript>",
            self.folder()
        )
    }

    /// Returns the script for code blocks, and the scenario of the run's route as one; `None` for any other route.
    pub fn code_block(&self, route: &Route) -> Option<String> {
        let Place::Scenario(scenario) = &route.place else { return None };

        // The options have the names of a link's parts. A digest would warn of each edit of the block's text.
        let view = View { digest: None, ..route.view };
        let bare_link = Route { place: Place::Home, view, stop: None, ..route.clone() }.to_string();
        let mut options = self.options(" ", "") + &self.own_attributes("");
        options.extend(bare_link.split('&').skip(1).flat_map(|part| [" ", part]));

        let comment = if options.is_empty() { String::new() } else { format!("# embed:{options}\n") };
        let script = self.script(" data-code-blocks data-same-origin=\"1\"");
        Some(format!("{script}\n\n```raft\n{comment}{}```", raft_sim_scenario::format(scenario)))
    }

    /// Returns the Markdown of a picture in this file, which links to the run.
    pub fn picture(&self, file: &str) -> String {
        format!("[{}]({}#{})", markdown_picture(&self.title, file), self.page, self.fragment)
    }

    /// Returns the options that differ from their defaults, each after a separator and with its value in quotes.
    fn options(&self, separator: &str, quote: &str) -> String {
        let mut options = Vec::new();
        if let Some(theme) = self.theme.option() {
            options.push(("theme", String::from(theme)));
        } else if self.is_inline() {
            // An inline component would follow its page.
            options.push(("theme", "system".into()));
        }
        if let Some(inline) = &self.inline {
            options.push(("inline", "1".into()));
            if inline.choice.has_captions {
                options.push(("caption", "1".into()));
            }
        }
        if self.is_chart_figure {
            options.extend([("inline", "1".into()), ("view", CHARTS.into())]);
        } else {
            options.append(&mut self.part_options());
        }
        if self.is_slide {
            options.push(("slide", "1".into()));
        }

        options.iter().flat_map(|(name, value)| [separator, name, "=", quote, value, quote]).collect()
    }

    /// Returns the options that choose the parts and controls of an embed with a picture.
    fn part_options(&self) -> Vec<(&'static str, String)> {
        let mut options = Vec::new();
        if let Some(kind) = self.diagram {
            options.push(("view", kind.option().into()));
        } else if self.names_view {
            let parts = if self.has_logs { WITH_LOGS } else { "ring,legend" };
            options.push(("view", parts.into()));
        }
        if self.has_actions {
            options.push(("controls", WITH_ACTIONS.into()));
        }
        options.append(&mut self.dashboard.options());
        options
    }

    fn script(&self, attributes: &str) -> String {
        format!("<script src=\"{}/embed/v1.js\"{attributes} async></script>", self.folder())
    }

    /// Returns the escaped URL of the page's folder, without its last slash.
    fn folder(&self) -> String {
        escape_attribute(self.page.rsplit_once('/').map_or("", |(folder, _)| folder))
    }
}

/// Returns a text that is escaped for an attribute. A brace starts an expression in MDX, and `@` a macro in LiaScript.
fn escape_attribute(text: &str) -> String {
    let text = html_escape::encode_double_quoted_attribute(text);
    text.replace('{', "&#123;").replace('}', "&#125;").replace('@', "&#64;")
}

/// Returns a text that is escaped for the content of an element, where Markdown would still format it.
fn escape_content(text: &str) -> String {
    let mut out = String::new();
    for c in escape_attribute(text).chars() {
        if "[]*_`\\$~".contains(c) {
            out += &format!("&#{};", u32::from(c));
        } else {
            out.push(c);
        }
    }
    out
}

/// Returns the Markdown of a picture in this file.
pub fn markdown_picture(title: &str, file: &str) -> String {
    format!("![{}]({file})", escape_markdown(title))
}

/// Returns a text in which Markdown has no special characters.
fn escape_markdown(text: &str) -> String {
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
