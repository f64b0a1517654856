//! What the cards of tasks and questions have in common: a heading with the points, and the student's explanation.

use std::rc::Rc;

use glassraft_assignments::{Assignment, MAX_EXPLANATION_CHARS, Part, Work};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::session::{AssignmentCommand, Store};
use crate::{browser, words};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PartProps {
    pub(super) assignment: Rc<Assignment>,
    pub(super) work: Rc<Work>,
    pub(super) index: usize,
    /// Whether the work is the user's own. Work that came as a link is not, and cannot be changed.
    pub(super) is_own: bool,
}

/// Whether the student has not yet attempted a part, or has not yet explained it.
pub(super) fn is_lacking(assignment: &Assignment, work: &Work, part: &Part) -> bool {
    let variant = assignment.variant(work.student(), part);
    let is_untouched = work.attempt(variant).is_none() && work.answer(variant).is_empty();
    is_untouched || part.explain.is_some() && work.explanation(variant).trim().is_empty()
}

impl PartProps {
    /// Whether this is the first part that is lacking.
    pub(super) fn is_next(&self) -> bool {
        let mut parts = self.assignment.parts.iter();
        parts.position(|part| is_lacking(&self.assignment, &self.work, part)) == Some(self.index)
    }

    pub(super) fn part(&self) -> &Part {
        &self.assignment.parts[self.index]
    }

    pub(super) fn variant(&self) -> u64 {
        self.assignment.variant(self.work.student(), self.part())
    }

    pub(super) fn save(&self, store: &Store, change: impl FnOnce(&mut Work)) {
        let mut changed = Rc::clone(&self.work);
        change(Rc::make_mut(&mut changed));
        store.send(AssignmentCommand::Save(changed).into());
    }

    pub(super) fn card(&self, store: &Store, title: &str, content: Html) -> Html {
        let number = self.index + 1;
        let variant = self.variant();
        let part = self.clone();
        let store = store.clone();
        let oninput = move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            part.save(&store, |work| {
                work.set_explanation(variant, &text, browser::epoch_ms());
            });
        };
        html! {
            <section class="card" data-testid={format!("assigned-{number}")}>
                <header><h3>{ format!("{number}. {title}") }</h3><span>{ words::course::worth(self.part().points) }</span></header>
                { content }
                if let Some(question) = &self.part().explain {
                    <label class="labelled">
                        { question }
                        <textarea class="growing" data-testid={format!("explanation-{number}")}
                            rows="2" maxlength={MAX_EXPLANATION_CHARS.to_string()}
                            readonly={!self.is_own} value={self.work.explanation(variant).to_owned()} {oninput} />
                    </label>
                }
            </section>
        }
    }
}
