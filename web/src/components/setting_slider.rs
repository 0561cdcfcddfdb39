//! The slider of a setting, with a field for an exact value.
//!
//! Each change of a setting adds a step to the run. So a moving thumb only changes a *draft*, which is *committed* at
//! the end of the drag, or of a burst of key presses.

use leptos::prelude::*;
use leptos::web_sys::{HtmlInputElement, KeyboardEvent};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, text};

use super::setting_control::Binding;
use crate::dom::events::{on_number, select_all};
use crate::dom::fields::for_code;
use crate::dom::flow::When;
use crate::host::scheduler;
use crate::signal::{SetIfNew as _, react};
use crate::state::run::tuning::scale::{self, Thumb};
use crate::state::run::tuning::typed;
use crate::text::language::t;
use crate::text::setting_text;

/// The pause that ends a burst of keys. It is longer than the usual delay before a held key repeats.
const KEY_PAUSE_MILLIS: u64 = 700;

#[derive(Clone, Copy)]
struct Slider {
    binding: Binding,
    /// The values at which a thumb can stop. A *position* is an index into them.
    steps: StoredValue<Vec<u64>>,
    /// The value under a moving thumb, which the run does not have yet.
    draft: RwSignal<Option<Change>>,
    /// The number of keys in the present burst. `commit` resets it, so 0 means that a change comes from a pointer.
    key_presses: StoredValue<u32>,
}

impl Slider {
    fn shown(self) -> Change {
        self.draft.get().unwrap_or_else(|| self.binding.get())
    }

    fn position(self, thumb: Thumb) -> usize {
        let [lower, upper] = scale::ends(&self.shown());
        let value = if thumb == Thumb::Upper { upper } else { lower };
        scale::nearest(&self.steps.read_value(), value)
    }

    /// Returns the position of a thumb in thousandths of the track.
    fn thousandths(self, thumb: Thumb) -> usize {
        self.position(thumb) * 1_000 / self.last_position()
    }

    fn last_position(self) -> usize {
        self.steps.with_value(Vec::len) - 1
    }

    fn move_to(self, thumb: Thumb, position: usize) {
        let to = self.steps.read_value()[position.min(self.last_position())];
        self.draft.set(Some(scale::moved(&self.binding.get(), thumb, to)));
    }

    /// Commits the draft after a pause, unless another key is pressed first.
    fn count_key_press(self) {
        let key_presses = self.key_presses.get_value() + 1;
        self.key_presses.set_value(key_presses);

        scheduler::later(KEY_PAUSE_MILLIS, move || {
            if self.key_presses.try_get_value() == Some(key_presses) {
                self.commit();
            }
        });
    }

    fn commit(self) {
        // Removing the slider can still fire `blur`, after its signals are disposed.
        let Some(draft) = self.draft.try_get_untracked() else { return };

        self.key_presses.set_value(0);
        if let Some(change) = draft {
            self.draft.set(None);
            self.binding.set(change);
        }
    }
}

/// A slider with one thumb, or with one for each end of a range.
#[component]
pub(super) fn SettingSlider(binding: Binding, name: Text, is_range: bool) -> impl IntoView {
    let steps = StoredValue::new(scale::steps(binding.setting));
    let slider = Slider { binding, steps, draft: RwSignal::new(None), key_presses: StoredValue::new(0) };
    let error = RwSignal::new(None::<Text>);
    // Another value replaces the refused text in the field.
    react(move || {
        slider.shown();
        error.set_if_new(None);
    });

    let shown_text = move || t(setting_text::value(&slider.shown()));
    let set_typed_value = move |event| match typed::read(binding.setting, &event_target_value(&event)) {
        Ok(change) => binding.set(change),
        Err(advice) => {
            let unchanged = text!("The value stays {value}.", value = setting_text::value(&binding.get()));
            error.set(Some(Text::sentences([advice, unchanged])));
        }
    };
    let revert_on_escape = move |event: KeyboardEvent| {
        let field: HtmlInputElement = event_target(&event);
        if event.key() == "Escape" && field.value() != shown_text() {
            event.stop_propagation();
            field.set_value(&shown_text());
            error.set(None);
        }
    };

    let thumbs: &[Thumb] = if is_range { &[Thumb::Lower, Thumb::Upper] } else { &[Thumb::Single] };
    let inputs = thumbs.iter().map(|&thumb| view! { <ThumbInput slider thumb name=name.clone() /> }).collect_view();
    // The filled part of the track.
    let from = move || if is_range { slider.thousandths(Thumb::Lower) } else { 0 };
    let to = move || slider.thousandths(if is_range { Thumb::Upper } else { Thumb::Single });

    // A latency is easily mistaken for a round trip.
    let latency_hint = (binding.setting.name == "latency").then(|| {
        view! {
            " "
            <small>{t("each way")}</small>
        }
    });

    view! {
        <label class="setting-head">
            <span>{t(&name)} {latency_hint}</span>
            <input
                use:for_code
                aria-label=t(text!("{name}, value", name = &name))
                aria-invalid=move || error.with(Option::is_some).to_string()
                data-confirmed=shown_text
                prop:value=shown_text
                on:focus=select_all
                on:keydown=revert_on_escape
                on:change=set_typed_value
            />
        </label>
        <div class="thumbs" style=("--from", move || from().to_string()) style=("--to", move || to().to_string())>
            {inputs}
        </div>
        <When holds=move || error.with(Option::is_some)>
            <p class="warm" role="alert">
                {move || error.get().map(t)}
            </p>
        </When>
    }
}

/// One thumb. Each is a slider of its own, so that the keyboard can move it.
#[component]
fn ThumbInput(slider: Slider, thumb: Thumb, name: Text) -> impl IntoView {
    let name = match thumb {
        Thumb::Lower => text!("{name}, minimum", name),
        Thumb::Upper => text!("{name}, maximum", name),
        Thumb::Single => name,
    };

    // A browser reports a change at the end of a drag, but also after every key.
    let end_drag = move |_| {
        if slider.key_presses.get_value() == 0 {
            slider.commit();
        }
    };

    view! {
        <input
            type="range"
            min="0"
            max=slider.last_position()
            aria-label=t(name)
            aria-valuetext=move || t(setting_text::value(&slider.shown()))
            prop:value=move || slider.position(thumb).to_string()
            on:input=on_number(move |position| slider.move_to(thumb, position as usize))
            on:keydown=move |_| slider.count_key_press()
            on:change=end_drag
            on:pointerdown=move |_| slider.commit()
            // A drag that returns to its start ends without a change event.
            on:pointerup=move |_| slider.commit()
            // The finger has moved the thumb already when the browser decides that it scrolls.
            on:pointercancel=move |_| slider.draft.set(None)
            on:blur=move |_| slider.commit()
        />
    }
}
