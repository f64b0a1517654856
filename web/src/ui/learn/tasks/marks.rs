//! Marks the links of a class a little at a time, and shows the result.

use std::cell::RefCell;
use std::rc::Rc;

use glassraft_assignments::homework::{Marking, Results, Roster};
use glassraft_assignments::{Assignment, Gradebook, is_assignment};
use glassraft_component::component;
use glassraft_lessons::task::TaskSource;
use gloo::timers::callback::Interval;
use yew::prelude::*;

use crate::browser;
use crate::texts::{self, phrase};
use crate::ui::shared::kept_state::{Kept, exchange, use_kept};
use crate::ui::shared::widgets::{Button, Problem, PtrEq};

use super::export::{FillGradebook, forget_gradebook};
use super::{gradebook, verdicts};

/// How long links are replayed at a time, in ms. In between, the app draws and takes clicks.
const BUDGET_MS: f64 = 40.0;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct MarksProps {
    pub(super) roster: PtrEq<Roster>,
    /// A task or the text of an assignment; `None` for the task of the links.
    pub(super) task: Option<TaskSource>,
}

enum Check {
    Task(Box<Marking>),
    Assignment(Box<Gradebook>),
}

impl Check {
    fn new(class: &MarksProps) -> Result<Self, String> {
        let roster = Roster::clone(&class.roster);
        match class.task.clone() {
            Some(source) if is_assignment(source.text()) => Assignment::parse(source.text())
                .map(|assignment| Self::Assignment(Box::new(Gradebook::new(assignment, roster))))
                .map_err(|error| texts::assignment::invalid(error.to_string()).text()),
            task => Marking::of(roster, task)
                .map(|marking| Self::Task(Box::new(marking)))
                .map_err(|error| texts::notice::problem(error).text()),
        }
    }

    fn advance(&mut self) {
        let end = browser::now_ms() + BUDGET_MS;
        let over_budget = || browser::now_ms() > end;
        match self {
            Self::Task(marking) => marking.advance(over_budget),
            Self::Assignment(book) => book.advance(over_budget),
        };
    }

    /// The number of rows that are done, and of all.
    fn progress(&self) -> (usize, usize) {
        match self {
            Self::Task(marking) => (marking.rows().len(), marking.total()),
            Self::Assignment(book) => (book.rows().len(), book.total()),
        }
    }

    fn summary(&self) -> Html {
        let (text, csv) = match self {
            Self::Task(marking) => (verdicts::summary(marking), marking.to_spreadsheet()),
            Self::Assignment(book) => (gradebook::summary(book), book.to_spreadsheet()),
        };
        let save = Callback::from(move |_: MouseEvent| {
            browser::download("homework.csv", "text/csv", csv.as_bytes());
        });
        html! { <><p role="status">{ text }</p><Button test_id="save-marks" label={texts::homework::save()} onclick={save} /></> }
    }

    fn results(&self) -> Results {
        match self {
            Self::Task(marking) => marking.results(),
            Self::Assignment(book) => book.results(),
        }
    }

    fn table(&self) -> Html {
        let (headings, rows): (_, Html) = match self {
            Self::Task(marking) => (
                verdicts::headings(),
                marking.rows().iter().map(verdicts::row).collect(),
            ),
            Self::Assignment(book) => (
                gradebook::headings(book),
                book.rows().iter().map(gradebook::row).collect(),
            ),
        };
        html! {
            <div class="scroller" tabindex="0" role="group" aria-label={texts::homework::results()}>
                <table class="wrapping">
                    <thead><tr>{ for headings.iter().map(|heading| html! { <th scope="col">{ heading }</th> }) }</tr></thead>
                    <tbody>{ rows }</tbody>
                </table>
            </div>
        }
    }
}

/// A check as far as it has come, or why it cannot begin.
type BegunCheck = Rc<Result<RefCell<Check>, String>>;

/// The check that was begun last if it is that of this class, or else a new one.
fn resume_check(kept: &Kept, class: &MarksProps) -> BegunCheck {
    const NAME: &str = "homework check";
    let last = exchange(kept, NAME, None::<(MarksProps, BegunCheck)>).flatten();
    let begun = match last {
        Some((checked, check)) if checked == *class => check,
        _ => {
            forget_gradebook(kept);
            Rc::new(Check::new(class).map(RefCell::new))
        }
    };
    exchange(kept, NAME, Some((class.clone(), Rc::clone(&begun))));
    begun
}

#[component]
pub(super) fn Marks(props: &MarksProps) -> Html {
    // Marking a large class takes a while, so a dialog that is opened again goes on where it was.
    let kept = use_kept();
    let begun = Rc::clone(&*use_memo(props.clone(), |class| {
        resume_check(&kept, class)
    }));
    let cancelled = use_state_eq(|| None::<MarksProps>);
    let (done, links) = (*begun)
        .as_ref()
        .map_or((0, 0), |check| check.borrow().progress());
    let is_running = done < links && cancelled.as_ref() != Some(props);
    let update = use_force_update();
    let advanced = Rc::clone(&begun);
    use_effect_with((props.clone(), is_running), move |_| {
        let advance = move || {
            if let Ok(check) = &*advanced {
                check.borrow_mut().advance();
                update.force_update();
            }
        };
        let interval = is_running.then(|| Interval::new(0, advance));
        move || drop(interval)
    });
    let check = match &*begun {
        Ok(valid) => valid.borrow(),
        Err(error) => {
            return html! { <Problem test_id="homework-problem" reason={error.clone()} /> };
        }
    };
    let class = props.clone();
    let cancel = Callback::from(move |_: MouseEvent| cancelled.set(Some(class.clone())));
    html! {
        <section class="marks" data-testid="marks" data-done={(done == links).to_string()}>
            <div class="button-row">
                if done == links {
                    { check.summary() }
                } else {
                    <label>
                        <progress max={links.to_string()} value={done.to_string()} />
                        { " " }{ phrase!(texts::homework::Progress, done, links).text() }
                    </label>
                    if is_running { <Button test_id="homework-cancel" label={texts::homework::cancel()} onclick={cancel} /> }
                }
            </div>
            if done == links { <FillGradebook results={PtrEq(Rc::new(check.results()))} /> }
            // Drawing a growing table after each slice would take longer than the marking.
            if !is_running { { check.table() } }
        </section>
    }
}
