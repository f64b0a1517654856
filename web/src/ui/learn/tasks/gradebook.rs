//! The table of students by the parts of an assignment.

use glassraft_assignments::{Gradebook, Points, Status, StudentMarks};
use yew::prelude::*;

use crate::texts::{assignment, homework, phrase};
use crate::{browser, words};

pub(super) fn summary(book: &Gradebook) -> Html {
    let count = |status| {
        book.rows()
            .iter()
            .filter(|row| row.status == status)
            .count()
    };
    let students = book.total();
    let marked = count(Status::Marked);
    let missing = count(Status::Missing);
    html! {
        <>
            <strong>{ phrase!(assignment::Summary, students, marked, missing, unclear = students - marked - missing).text() }</strong>
            <br />{ homework::out_of(words::course::points(book.assignment().points())).text() }
            if !book.confirms_names() { <br />{ assignment::cannot_confirm() } }
        </>
    }
}

pub(super) fn headings(book: &Gradebook) -> Vec<String> {
    let of = |title: &str, points| format!("{title} ({})", words::course::points(points));
    let mut all = vec![homework::line().to_owned(), homework::name().to_owned()];
    let parts = (1..).zip(&book.assignment().parts);
    all.extend(parts.map(|(number, part)| {
        of(
            &format!("{number}. {}", words::course::part_title(part)),
            part.points,
        )
    }));
    all.push(of(assignment::grade(), book.assignment().points()));
    all.extend([homework::verdict(), homework::remark()].map(str::to_owned));
    all
}

pub(super) fn row(student: &StudentMarks) -> Html {
    let explained = (1..)
        .zip(&student.marks)
        .filter(|(_, mark)| !mark.explanation.is_empty());
    html! {
        <tr data-verdict={format!("{:?}", student.status)}>
            <td data-label={homework::line()}>{ student.line }</td>
            <td>{ &student.name }</td>
            { for (1..).zip(&student.marks).map(|(number, mark)| cell(format!("{number}."), mark.points, mark.link.as_deref())) }
            { cell(assignment::grade().to_owned(), student.grade(), Some(&*student.link).filter(|link| !link.is_empty())) }
            <td class="verdict">{ words::course::status(student.status) }</td>
            <td class="notes">
                { for student.notes.iter().map(|note| html! { <p>{ note }</p> }) }
                { for explained.map(|(number, mark)| html! { <p>{ format!("{number}. ") }<q>{ &mark.explanation }</q></p> }) }
            </td>
        </tr>
    }
}

/// Points, which lead to the work that has earned them. On a phone, the label takes the place of the heading.
fn cell(label: String, points: Option<Points>, link: Option<&str>) -> Html {
    let text = points.map_or_else(|| "–".to_owned(), words::course::points);
    html! {
        <td class="points" data-label={label}>
            if let Some(fragment) = link {
                <a href={browser::address_with(fragment)} target="_blank" rel="noopener">{ text }</a>
            } else {
                { text }
            }
        </td>
    }
}
