//! The dialogs for sharing, scenarios and help. They are the browser's own dialogs, so focus and Escape work as usual.

use crate::dom::widgets::{DialogContent, close_button, labelled, not_loaded, option, outer_link, text_button};
use crate::{editor, exam, grade, possible_logs, saved, search, share, trace};
use leptos::prelude::*;
use leptos::web_sys::{Event, HtmlDialogElement};
use raft_core::Time;
use raft_sim_scenario::MAX_BYTES;
use raft_sim_scenario::text::Text;

use super::{key_settings, presentation, url};
use crate::compare::text as says;
use crate::compare::view::compare;
use crate::dom::element::{El, html, path};
use crate::dom::icons::picture;
use crate::dom::signal::RwSignal;
use crate::dom::{browser, scheduler};
use crate::learn::{about_simulation_text, about_simulation_view, library_text, library_view};
use crate::saved::text as says_kept;
use crate::scene::spacetime::Stroke;
use crate::scene::still::SampleSign;
use crate::spacetime::event_marks::Kind;
use crate::state::app_state::{Dialog, Page};
use crate::state::keymap::keys;
use crate::text::language;
use crate::text::language::LANGUAGES;

/// Returns the open dialog, if there is one.
pub fn dialogs(page: Page) -> El {
    html("div").class("dialogs").slot(move || {
        let dialog = page.dialog.get()?;
        // A signal in the dialog's content must not build it again: its fields contain text.
        Some(untrack(|| open(page, content(page, dialog))))
    })
}

fn content(page: Page, dialog: Dialog) -> DialogContent {
    match dialog {
        Dialog::Share => {
            let leaves = page.read(|playback| editor::view::run_has_comments(playback.scenario()));
            share::view::share(page, leaves.then_some(editor::text::SHARED_WITHOUT))
        }
        Dialog::Scenarios => scenarios(page),
        Dialog::Help => help(page),
        Dialog::Compare => DialogContent { title: says::TITLE, fields: false, body: vec![compare(page)] },
        Dialog::Trace => trace::view::trace(page),
        Dialog::Grade | Dialog::GradeExam => {
            grade::view::grade(page, dialog == Dialog::GradeExam, exam::view::settings())
        }
        Dialog::Exam => exam::view::dialog(page),
        Dialog::Sheet => exam::sheet_view::dialog(),
        Dialog::PossibleLogs => possible_logs::view::dialog(page, page.dialog_button(Dialog::Exam, exam::text::OPEN)),
        Dialog::SavedRuns => saved::view::dialog(page),
        Dialog::Model => about_simulation(page),
    }
}

/// Opens a dialog of the browser with this content.
fn open(page: Page, content: DialogContent) -> El {
    let before = browser::document().active_element();
    let dialog = html("dialog").attr("aria-labelledby", "dialog-title");
    let element: HtmlDialogElement = dialog.as_node();
    let shown = element.clone();
    // The dialog takes the focus before a field that copies a text, so that it opens at its top.
    let body = html("div").class("dialog-body").attr("tabindex", "0").flag("autofocus", move || !content.fields);
    // The browser refuses `autofocus` in a frame from another site.
    let first = (!content.fields).then(|| body.node().clone());
    // A dialog can be opened only after it has been added to the page.
    leptos::task::spawn_local(async move {
        let _ = shown.show_modal();
        if let Some(first) = &first {
            browser::focus_on(first);
        }
    });
    let closed = move |_| {
        page.dialog.set(None);
        if let Some(element) = &before {
            browser::focus_on(element);
        }
    };
    // A click on the backdrop has the dialog itself as its target, because the content covers the dialog.
    let itself = element.clone();
    let outside = move |event: Event| {
        if browser::target(&event).as_ref() == Some(itself.as_ref()) {
            itself.close();
        }
    };
    let close = close_button("Close", move || element.close());
    let head =
        html("div").class("dialog-head").child(html("h2").attr("id", "dialog-title").text(content.title)).child(close);
    dialog.on("close", closed).on("click", outside).child(head).child(body.children(content.body))
}

fn scenarios(page: Page) -> DialogContent {
    let random = text_button("Run again with another random seed", move || page.leave_dialog(move || new_seed(page)));
    let log = page.dialog_button(Dialog::Trace, trace::text::OPEN);
    let class =
        [page.dialog_button(Dialog::Grade, grade::text::OPEN), page.dialog_button(Dialog::Exam, exam::text::OPEN)];
    let mut body = library_view::parts(page, log, class);
    let others = html("div")
        .class("with")
        .child(page.dialog_button(Dialog::PossibleLogs, possible_logs::text::TITLE))
        .child(random)
        .child(page.dialog_button(Dialog::SavedRuns, says_kept::TITLE));
    body.extend([others, paste(page)]);
    // On a phone, a focused field opens the keyboard. In a frame from another site, the browser refuses `autofocus`.
    if !browser::coarse() {
        browser::focus_soon("library-words");
    }
    DialogContent { title: library_text::TITLE, fields: false, body }
}

/// A field for a scenario or a link.
fn paste(page: Page) -> El {
    let text = RwSignal::new(String::new());
    let open = move || {
        let given = text.get_untracked();
        // The typed text stays, so that the reader can correct it. A link can open a dialog of its own.
        if url::open_given(page, &given) && page.dialog.get_untracked() == Some(Dialog::Scenarios) {
            page.leave_dialog(|| ());
        }
    };
    let area = html("textarea")
        .attr("id", "paste")
        .attr("rows", "5")
        .attr("spellcheck", "false")
        .attr("aria-labelledby", "paste-label")
        .attr("maxlength", MAX_BYTES.to_string())
        .attr("placeholder", "raft 1\nat 500ms crash leader")
        .edits(text);
    let button = text_button("Open", move || scheduler::soon(open))
        .class("primary")
        .flag("disabled", move || text.with(|text| text.trim().is_empty()));
    html("div")
        .class("field")
        .child(html("h3").attr("id", "paste-label").text("Or paste a scenario or a link"))
        .child(area)
        .child(html("div").class("with").child(button))
        .slot(move || {
            let notice = page.notice.get()?;
            let words = format!("{} {}", notice.head, notice.text);
            Some(html("p").class("warm").attr("role", "alert").text(&words))
        })
}

fn about_simulation(page: Page) -> DialogContent {
    let mut body = about_simulation_view::parts();
    body.push(search::view::again(page));
    DialogContent { title: about_simulation_text::TITLE, fields: false, body }
}

/// Restarts the scenario with a new seed. Real random numbers are used only here and for the random runs of a visitor.
fn new_seed(page: Page) {
    let Ok(seed) = getrandom::u32() else {
        return page.tell("No new random seed.", "The browser does not provide random numbers for this page.", "");
    };
    let mut scenario = page.scenario().as_ref().clone();
    scenario.seed = seed.into();
    page.load(scenario, Time::ZERO, true);
}

fn help(page: Page) -> DialogContent {
    let item = |sign: El, text: Text| html("li").child(sign).text(text);
    let sample = |(marks, meaning)| item(El::of(view! { <SampleSign marks /> }), meaning);
    let signs = html("ul").class("signs").children(raft_sim_picture::samples().into_iter().map(sample));
    let mark = |kind: Kind| {
        let mut d = String::new();
        kind.press(&mut d, 15.0, 15.0);
        item(picture("0 0 30 30").child(path("line", "M1 15h28")).child(path(kind.class(), &d)), kind.words().into())
    };
    let arrow = |stroke: Stroke| {
        html("li").child(picture("0 0 30 30").child(path(stroke.class(), "M4 26L26 4"))).text(stroke.words())
    };
    let marks =
        html("ul").class("signs space-time-signs").children(Stroke::ALL.map(arrow)).children(Kind::ALL.map(mark));
    let keys = keys(page.figure.raftscope).map(|key| {
        let shown = key.shown.iter().fold(html("dt"), |dt, shown| dt.child(html("kbd").text(shown)).text(" "));
        html("div").child(shown).child(html("dd").text(key.words))
    });
    DialogContent {
        title: "Legend and keys",
        fields: false,
        body: vec![
            html("div").class("tastes").child(language(page)).child(theme(page)).maybe(missing_table(page)),
            html("div").class("with").child(page.dialog_button(Dialog::Model, about_simulation_text::TITLE)).children(reference()).children(presentation::buttons(page)),
            html("h3").text("Legend"),
            signs,
            html("h3").text("Marks in the space-time diagram"),
            marks,
            html("h3").text("Keys"),
            key_settings::switch(),
            html("dl").class("keys").children(keys),
            html("p").text("The picture shows simulated time: you can pause it and step back. An action in the past starts a new branch."),
        ],
    }
}

/// Returns links to the reference pages and the licences if they exist: a release has them, a development build does not.
fn reference() -> impl Iterator<Item = El> {
    let link = |attribute| Some(outer_link(&browser::root().get_attribute(attribute)?).class("button"));
    let pages = link("data-docs").map(|link| link.text("Reference pages"));
    pages.into_iter().chain(link("data-licences").map(|link| link.text("Licences")))
}

/// The choice of the page's language. Each language has its own name for itself, so that a reader finds it on a page
/// in a foreign language.
fn language(page: Page) -> El {
    let spoken = language::tag();
    let options = LANGUAGES.map(|(tag, name)| {
        let here = tag == spoken;
        html("option").attr("value", tag).attr("lang", tag).flag("selected", move || here).verbatim(name)
    });
    let pick = move |event| {
        speak(page, event_target_value(&event));
        scheduler::later(300, || browser::focus("language"));
    };
    let select = html("select").attr("id", "language").on("change", pick).children(options);
    labelled("Language", select)
}

/// Changes the language of the page. The typed text and the run stay.
fn speak(page: Page, tag: String) {
    leptos::task::spawn_local(async move {
        language::choose(&tag).await;
        page.language.update(|count| *count += 1);
        scheduler::soon(move || page.repaint());
    });
}

/// Returns the message about a table of the wanted language that did not load, if there is one.
fn missing_table(page: Page) -> Option<El> {
    let (tag, file) = language::missing()?;
    Some(not_loaded(&file, move || speak(page, tag.clone())))
}

/// Returns the same as a notice.
// Apart from its caller: a first visit does not load this code.
#[inline(never)]
pub fn language_notice(page: Page) -> Option<El> {
    let close = move || {
        language::forget_missing();
        page.language.update(|count| *count += 1);
        scheduler::soon(move || page.repaint());
    };
    Some(html("div").class("notice").child(missing_table(page)?).child(close_button("Dismiss", close)))
}

/// The colour themes and sizes; `boot.js` and `later.css` use the same names.
const THEMES: [(&str, &str); 4] = [
    (SYSTEM, "same as the system"),
    ("light", "light"),
    ("dark", "dark"),
    ("projector", "projector: thick lines, large text"),
];
const SYSTEM: &str = "system";

fn theme(page: Page) -> El {
    let now = browser::root().get_attribute("data-theme").unwrap_or(SYSTEM.into());
    let options = THEMES.map(|(name, words)| option(name, words, name == now));
    let pick = move |event| {
        let name = event_target_value(&event);
        browser::set_or_remove(&browser::root(), "data-theme", (name != SYSTEM).then_some(&name));
        browser::store("theme", &name);
        presentation::forget();
        scheduler::soon(move || page.repaint());
    };
    let select = html("select").attr("id", "theme").on("change", pick).children(options);
    labelled("Theme", select)
}
