//! A question as the speaker sees it, and what *Next* does with it.

use yew::prelude::*;

use crate::model::{ClassReport, VotePhase};
use crate::texts::{self, Phrase, phrase, speaker};
use crate::ui::learn::lessons::letter;
use crate::ui::shared::widgets::phrase_html;

/// The pseudo-key of the button that shows the answers and the votes, which has no key on the keyboard.
pub(super) const UNCOVER: &str = "uncover";

/// An answer, with what speaks for or against it.
pub(super) struct Answer {
    pub(super) text: Html,
    pub(super) reason: Html,
    pub(super) is_right: bool,
}

/// A question with its answers. `class` has its name for the phones.
pub(super) fn question(
    text: Html,
    answers: Vec<Answer>,
    class: Option<(&ClassReport, &str)>,
    is_covered: bool,
) -> Html {
    let votes = class.and_then(|(class, name)| class.latest_votes_on(name));
    let cast: usize = votes.into_iter().flatten().sum();
    let most = votes
        .into_iter()
        .flatten()
        .max()
        .map_or(1, |most| (*most).max(1));
    let answer = |(index, answer): (usize, Answer)| {
        let is_right = answer.is_right && !is_covered;
        let count = if is_covered {
            None
        } else {
            votes.and_then(|votes| votes.get(index))
        };
        html! {
            <li class={classes!(is_right.then_some("right"))} data-testid={format!("speaker-answer-{}", index + 1)}
                data-right={is_right.to_string()}
                data-votes={count.map(ToString::to_string)}>
                <b class="letter">{ letter(index) }</b>
                <div>
                    <p class="text">{ answer.text }if is_right { { " " }<em>{ speaker::right() }</em> }</p>
                    if !is_covered { { answer.reason } }
                </div>
                if let Some(count) = count {
                    <p class="cast"><progress aria-hidden="true" max={most.to_string()} value={count.to_string()} /><b>{ count }</b></p>
                }
            </li>
        }
    };
    html! {
        <section class="asked">
            <header>
                <h3>{ text }</h3>
                if votes.is_some() && let Some((class, _)) = class {
                    <p>{ phrase_html(&phrase!(texts::class::Answered, answered = cast, phones = class.phones)) }</p>
                }
            </header>
            <ol>{ for answers.into_iter().enumerate().map(answer) }</ol>
            if is_covered { { uncover() } }
        </section>
    }
}

fn uncover() -> Html {
    html! {
        <p class="covered">
            { speaker::one_screen() }
            <button type="button" data-testid="uncover" data-key-of={UNCOVER}>{ speaker::uncover() }</button>
        </p>
    }
}

/// What *Next* does, and what follows from it.
pub(super) struct Next {
    pub(super) label: Phrase,
    pub(super) note: Option<Phrase>,
}

impl Next {
    pub(super) fn new(label: impl Into<Phrase>) -> Self {
        Self {
            label: label.into(),
            note: None,
        }
    }

    /// What *Next* does while the projector shows the code for the phones.
    pub(super) fn of_code(class: &ClassReport, shows_code: bool) -> Option<Self> {
        let label = match (class.has_started, shows_code) {
            (false, _) => texts::class::start(),
            (true, true) => texts::class::resume(),
            (true, false) => return None,
        };
        Some(Self {
            label: label.into(),
            note: Some(texts::class::phones(class.phones)),
        })
    }

    /// What *Next* does at a question that has no answer yet.
    pub(super) fn of_question(class: Option<(&ClassReport, &str)>, is_covered: bool) -> Self {
        let voting = class.filter(|(class, name)| class.phase_of(name) == Some(VotePhase::First));
        let Some((class, _)) = voting else {
            return Self::new(texts::lesson_texts::show_answer());
        };
        let note = match (class.answered, class.agrees) {
            (0, _) => speaker::no_votes().into(),
            (_, true) => speaker::will_agree(),
            (_, false) => speaker::will_disagree(),
        };
        Self {
            label: texts::class::close_vote().into(),
            note: if is_covered { None } else { Some(note) },
        }
    }

    pub(super) fn html(next: Option<Self>, is_lecture: bool) -> Html {
        let Some(Self { label, note }) = next else {
            let end = if is_lecture {
                texts::plan::has_ended()
            } else {
                speaker::has_ended()
            };
            return html! { <footer class="next"><p data-testid="speaker-end">{ end }</p></footer> };
        };
        html! {
            <footer class="next">
                <button type="button" class="primary" data-testid="speaker-next" data-repeats="true" data-key-of="ArrowRight">
                    <kbd>{ "→" }</kbd>{ label.text() }
                </button>
                <p data-testid="speaker-note">{ for note.as_ref().map(phrase_html) }</p>
            </footer>
        }
    }
}
