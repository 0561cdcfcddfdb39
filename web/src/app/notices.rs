//! The errors and messages that appear above any layout, and the live region for screen readers.

use leptos::prelude::*;

use super::preferences::LanguageNotice;
use super::variant_notice::VariantNotice;
use crate::answers::view::AnswerNotice;
use crate::dom::flow::Anew;
use crate::dom::widgets::CloseButton;
use crate::saved::offer_view::{UpdateNotice, WorkNotice};
use crate::state::page::{Notice, use_page};
use crate::text::language::t;
use crate::text::language_choice;
use crate::timeline::seek_progress::SeekProgress;
use crate::timeline::undo_view::UndoNotice;

/// The notices in their own landmark, because every part of a page must be in one.
#[component]
pub fn Notices() -> impl IntoView {
    let page = use_page();
    view! {
        <section class="notices" aria-label=t("Notices")>
            <UpdateNotice />
            <WorkNotice />
            <Anew view=move || page.notice.get().map(|notice| view! { <NoticeCard notice /> }) />
            <AnswerNotice />
            <VariantNotice />
            <SeekProgress />
            <UndoNotice />
            {language_choice::missing().map(|_| view! { <LanguageNotice /> })}
            <p class="unseen" role="status" aria-live="polite">
                {move || t(page.announcement.get())}
            </p>
        </section>
    }
}

/// An error, or a notice that only informs and so does not interrupt a screen reader.
#[component]
fn NoticeCard(notice: Notice) -> impl IntoView {
    let page = use_page();
    let Notice { head, text, quote, is_info, topic: _ } = notice;
    let quote = (!quote.is_empty()).then(|| {
        view! {
            " "
            <code>{quote}</code>
        }
    });

    view! {
        <div class=if is_info { "notice calm" } else { "notice" } role=if is_info { "status" } else { "alert" }>
            <b>{t(head)}</b>
            <CloseButton name="Dismiss" close=move || page.dismiss_notice() />
            <p>{t(text)} {quote}</p>
        </div>
    }
}
