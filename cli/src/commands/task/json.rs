//! The marks as JSON.

use glassraft_assignments::homework::Marking;
use glassraft_assignments::{Gradebook, Points};
use serde_json::{Value, json};

use crate::arguments::BaseUrl;

pub(super) fn of_task(marking: &Marking, base: &BaseUrl) -> Value {
    let students = marking.rows().iter().map(|row| {
        json!({
            "line": row.line,
            "name": row.name,
            "verdict": row.verdict.name(),
            "actions": row.actions,
            "note": row.note,
            "link": link(&row.link, base),
        })
    });
    json!({ "task": marking.title(), "students": students.collect::<Value>() })
}

pub(super) fn of_assignment(book: &Gradebook, base: &BaseUrl) -> Value {
    let students = book.rows().iter().map(|row| {
        let parts = row.marks.iter().map(
            |mark| json!({ "points": mark.points.map(number), "explanation": mark.explanation }),
        );
        json!({
            "line": row.line,
            "name": row.name,
            "status": row.status.name(),
            "grade": row.grade().map(number),
            "parts": parts.collect::<Value>(),
            "notes": row.notes,
            "link": link(&row.link, base),
        })
    });
    json!({
        "assignment": book.assignment().title,
        "out_of": number(book.assignment().points()),
        "students": students.collect::<Value>(),
    })
}

fn number(Points(hundredths): Points) -> f64 {
    f64::from(hundredths) / 100.0
}

fn link(fragment: &str, base: &BaseUrl) -> Option<String> {
    (!fragment.is_empty()).then(|| base.or_bare(fragment))
}
