//! The table of verdicts on the links to a single task.

use glassraft_assignments::homework::{Marking, Row, Verdict};
use yew::prelude::*;

use crate::texts::{Piece, homework, phrase};
use crate::ui::shared::widgets::phrase_html;
use crate::{browser, words};

pub(super) fn summary(marking: &Marking) -> Html {
    let rows = marking.rows();
    let [solved, open, copies, errors] =
        Verdict::ALL.map(|verdict| rows.iter().filter(|row| row.verdict == verdict).count());
    html! {
        <>
            <strong>{ phrase!(homework::Summary, links = rows.len(), solved, open, copies, errors).text() }</strong>
            <br />
            { marking.title().map(|title| phrase_html(&phrase!(homework::JudgedBy,
                task = Piece::Strong(title.to_owned()), origin = marking.origin()))) }
            { " " }{ homework::credit_note() }
        </>
    }
}

pub(super) fn headings() -> Vec<String> {
    let all = [
        homework::line(),
        homework::name(),
        homework::verdict(),
        homework::actions(),
        homework::remark(),
        homework::run(),
    ];
    all.map(str::to_owned).to_vec()
}

pub(super) fn row(judged: &Row) -> Html {
    html! {
        <tr data-verdict={format!("{:?}", judged.verdict)}>
            <td data-label={homework::line()}>{ judged.line }</td>
            <td>{ &judged.name }</td>
            <td class="verdict">{ words::course::verdict(judged.verdict) }</td>
            <td data-label={homework::actions()}>{ judged.actions }</td>
            <td class="notes">{ &judged.note }</td>
            <td>
                if judged.verdict != Verdict::Error && !judged.link.is_empty() {
                    <a href={browser::address_with(&judged.link)} target="_blank" rel="noopener">{ homework::open_run() }</a>
                }
            </td>
        </tr>
    }
}
