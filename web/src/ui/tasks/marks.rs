//! The verdicts on the links of a class. They are replayed a little at a time.

use std::cell::RefCell;
use std::rc::Rc;

use glassraft_core::task::TaskSource;
use glassraft_core::task::homework::{Marking, Roster, Row, Verdict};
use gloo::timers::callback::Interval;
use yew::prelude::*;

use crate::browser;
use crate::texts::{self, Piece, phrase};
use crate::ui::widgets::{Button, PtrEq, phrase_html};
use crate::words;

/// How long links are replayed at a time, in ms. In between, the page draws and takes clicks.
const BUDGET_MS: f64 = 40.0;

/// What a teacher has given to be checked.
pub(super) struct Class {
    pub(super) roster: Rc<Roster>,
    /// `None` for the task of the links.
    pub(super) task: Option<TaskSource>,
}

#[derive(PartialEq, Properties)]
pub(super) struct MarksProps {
    pub(super) class: PtrEq<Class>,
}

#[component]
pub(super) fn Marks(props: &MarksProps) -> Html {
    let marking = use_memo(props.class.clone(), |class| {
        Marking::of((*class.roster).clone(), class.task.clone()).map(RefCell::new)
    });
    let cancelled = use_state_eq(|| None::<PtrEq<Class>>);
    let is_done = marking.as_ref().as_ref().map_or(true, |marking| {
        let marking = marking.borrow();
        marking.rows().len() == marking.total()
    });
    let is_running = !is_done && cancelled.as_ref() != Some(&props.class);
    let update = use_force_update();
    let advanced = Rc::clone(&marking);
    use_effect_with((props.class.clone(), is_running), move |(_, is_running)| {
        let advance = move || {
            if let Ok(marking) = &*advanced {
                let end = browser::now_ms() + BUDGET_MS;
                marking.borrow_mut().advance(|| browser::now_ms() > end);
                update.force_update();
            }
        };
        let interval = is_running.then(|| Interval::new(0, advance));
        move || drop(interval)
    });
    let marking = match &*marking {
        Ok(marking) => marking.borrow(),
        Err(error) => {
            return html! { <p class="problem" role="alert" data-testid="homework-problem">{ texts::notice::problem(error).text() }</p> };
        }
    };
    let class = props.class.clone();
    let cancel = Callback::from(move |_: MouseEvent| cancelled.set(Some(class.clone())));
    html! {
        <section class="marks" data-testid="marks" data-done={is_done.to_string()}>
            <div class="lab-buttons">
                if is_done {
                    { summary(&marking) }
                } else {
                    <label>
                        <progress max={marking.total().to_string()} value={marking.rows().len().to_string()} />
                        { " " }{ phrase!(texts::homework::Progress, done = marking.rows().len(), links = marking.total()).text() }
                    </label>
                    if is_running { <Button test_id="homework-cancel" label={texts::homework::cancel()} onclick={cancel} /> }
                }
            </div>
            { table(marking.rows()) }
        </section>
    }
}

fn summary(marking: &Marking) -> Html {
    let rows = marking.rows();
    let [solved, open, copies, errors] = [
        Verdict::Solved,
        Verdict::Open,
        Verdict::Copy,
        Verdict::Error,
    ]
    .map(|verdict| rows.iter().filter(|row| row.verdict == verdict).count());
    let csv = marking.to_csv();
    let save = Callback::from(move |_: MouseEvent| {
        browser::download("homework.csv", "text/csv", csv.as_bytes());
    });
    html! {
        <>
            <p role="status">
                <strong>{ phrase!(texts::homework::Summary, links = rows.len(), solved, open, copies, errors).text() }</strong>
                <br />{ marking.title().map(|title| phrase_html(&phrase!(texts::homework::JudgedBy, task = Piece::Strong(title.to_owned()), origin = marking.origin()))) }
            </p>
            <Button test_id="save-marks" label={texts::homework::save()} onclick={save} />
        </>
    }
}

fn table(rows: &[Row]) -> Html {
    let headers = [
        texts::homework::line(),
        texts::homework::name(),
        texts::homework::verdict(),
        texts::homework::actions(),
        texts::homework::remark(),
        texts::homework::run(),
    ];
    let line = |row: &Row| {
        html! {
            <tr data-verdict={format!("{:?}", row.verdict)}>
                <td>{ row.line }</td>
                <td>{ &row.name }</td>
                <td class="verdict">{ words::learn::verdict(row.verdict) }</td>
                <td>{ row.actions }</td>
                <td>{ &row.note }</td>
                <td>
                    if row.verdict != Verdict::Error && !row.link.is_empty() {
                        <a href={browser::address_with(&row.link)} target="_blank" rel="noopener">{ texts::homework::open_run() }</a>
                    }
                </td>
            </tr>
        }
    };
    html! {
        <div class="scroller" tabindex="0" role="group" aria-label={texts::homework::results()}>
            <table>
                <thead><tr>{ for headers.map(|header| html! { <th scope="col">{ header }</th> }) }</tr></thead>
                <tbody>{ for rows.iter().map(line) }</tbody>
            </table>
        </div>
    }
}
