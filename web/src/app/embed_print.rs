//! The sheet that an embed prints in place of a story that its reader has not begun.
//!
//! The sheet has the story's title, one picture, and the captions of all its stops. It exists only while the browser
//! prints, and leaves the open run alone.

use leptos::prelude::*;
use raft_sim_explain::storyboard::StopText;

use crate::dom::direction::directed;
use crate::dom::events::on_window;
use crate::dom::{browser, js};
use crate::drawing::canvas::Access;
use crate::drawing::screen::{Pass, Screen};
use crate::drawing::translated;
use crate::host::scheduler;
use crate::state::embed_options::Part;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::{Layout, has_moment};
use crate::state::playback::{Printout, is_story};
use crate::text::language::{authored, t};
use crate::viewer::contents_view::StoryHead;

/// The real microseconds for which the simulation of a story may delay the printing.
const SIMULATION_BUDGET: u64 = 2_000_000;

/// The font sizes, from which the sheet takes the first at which all captions fit.
const FONT_SIZES: [&str; 5] = ["15px", "13px", "12px", "10px", "8px"];

/// Adds the sheet whenever the page is printed.
pub fn follow(page: Page) {
    // Dropping the handle removes the sheet.
    let mounted = StoredValue::new_local(None);
    on_window("afterprint", move |_| mounted.set_value(None));

    on_window("beforeprint", move |_| {
        mounted.set_value(None);
        let Some(printout) = printout(page) else { return };
        let Some(app) = browser::by_id("app") else { return };
        let items = printout.stops().iter().zip(1..).map(|(stop, number)| stop_item(&printout, stop, number));
        let items: Vec<AnyView> = items.collect();

        // The browser prints right after this event, so nothing here can wait for an effect or a frame.
        mounted.set_value(Some(leptos::mount::mount_to(app, move || {
            provide_context(page);
            view! { <StorySheet items /> }.into_any()
        })));
        fit_text();
        draw(page, &printout);
    });
}

/// Returns the printed story, unless the author or the reader has chosen what the embed shows.
fn printout(page: Page) -> Option<Printout> {
    let link_names_moment = page.with(|model| {
        model.origin.as_ref().is_none_or(|origin| origin.route.stop.is_some() || has_moment(&origin.route.view))
    });
    let tells_story = page.embed_options.has_caption && !page.embed_options.is_inline;
    if link_names_moment || !is_untouched(page) || !tells_story || page.embed_options.diagram.is_some() {
        return None;
    }

    let story = page.shared_scenario();
    if !is_story(&story) {
        return None;
    }
    Printout::of(&story, &mut scheduler::time(SIMULATION_BUDGET))
}

/// Returns true if the reader has neither begun nor changed the run.
fn is_untouched(page: Page) -> bool {
    let is_at_start = match page.bookmark.get_untracked() {
        Some(bookmark) => bookmark.is_first,
        None => page.layout.get_untracked() == Layout::Tools && page.world(|world| world.events() == 0),
    };
    (is_at_start || page.poster.get_untracked()) && !page.is_edited()
}

/// The title, the introduction, the place of the picture, and the list of stops.
#[component]
fn StorySheet(items: Vec<AnyView>) -> impl IntoView {
    let about = use_page().about.get_untracked().into_iter().map(authored).collect::<Vec<_>>().join(" ");

    view! {
        <div id="story-sheet">
            <StoryHead />
            <p class="sheet-about">{directed(about)}</p>
            <div id="sheet-picture">
                <svg>
                    <g />
                </svg>
            </div>
            <ol>{items}</ol>
        </div>
    }
}

/// Returns the caption of a stop, its question with the answers to choose from, and the result of its message.
fn stop_item(printout: &Printout, stop: &StopText, number: usize) -> AnyView {
    let is_pictured = number == printout.pictured_stop();
    let card = printout.followed_card(number).map(|card| {
        view! {
            <p>
                <b>{t(card.name.clone())} " " {t(card.route.clone())}</b>
                "\u{2003}"
                {t(card.verdict.clone())}
            </p>
        }
    });

    let mut question = String::new();
    let mut answers = Vec::new();
    if let Some(quiz) = &stop.question {
        let asked = printout.reader().asked(quiz);
        question = authored(&quiz.question);
        answers.push(t(asked.instruction()));
        answers.extend(asked.labels().into_iter().map(|answer| ["☐\u{a0}", &t(answer)].concat()));
    }

    view! {
        <li class=if is_pictured { "pictured" } else { "" }>
            <i>{if is_pictured { t("In the picture:") } else { String::new() }}</i>
            " "
            {directed(t(stop.caption()))}
            " "
            <b>{directed(question)}</b>
            <p>{directed(answers.join("\u{2003}").trim().to_owned())}</p>
            {card}
        </li>
    }
    .into_any()
}

/// Shrinks the text of a long story, because an iframe does not grow on paper.
fn fit_text() {
    let Some(sheet) = browser::find("#story-sheet") else { return };
    for size in FONT_SIZES {
        js::call(&js::get(&sheet, "style"), "setProperty", &["font-size".into(), size.into()]);
        if sheet.scroll_height() <= sheet.client_height() {
            return;
        }
    }
}

/// Draws the picture into the room that the text has left.
fn draw(page: Page, printout: &Printout) {
    let (Some(frame), Some(group)) = (browser::find("#sheet-picture"), browser::find("#sheet-picture g")) else {
        return;
    };

    // The printed picture is not interactive, and its servers do not slide.
    let mut screen = Screen::new(group, Access::Nothing);
    screen.resize(f64::from(frame.client_width()), f64::from(frame.client_height()), false);
    if !screen.is_visible() {
        return;
    }

    printout.draw(page.arrangement(), screen.size, translated, |moment, mut view| {
        view.has_key = page.embed_options.shows(Part::Legend);
        let fitted = screen.shrink_to_fit(moment, &mut view);
        screen.show(moment, &view, Some(fitted), Pass { real: 0, slides: false, has_logs: true, has_servers: true });
    });
}
