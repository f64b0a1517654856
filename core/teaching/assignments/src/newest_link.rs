//! Chooses the link that counts among those of a student.

use glassraft_base::shorten;

use crate::assignment::Assignment;
use crate::homework::Student;
use crate::marks::Status;
use crate::work::Work;

/// The longest text from a link that a note quotes.
pub(crate) const MAX_QUOTED_CHARS: usize = 60;

pub(crate) struct Newest<'a> {
    pub(crate) work: Work,
    pub(crate) link: &'a str,
    /// Why another link of the student cannot be read. It may be the newer one.
    pub(crate) damage: Option<String>,
}

/// The newest of a student's links that has work on the assignment, or why there is none. Of two that are equally new,
/// the later in the input counts.
pub(crate) fn newest<'a>(
    assignment: &Assignment,
    student: &'a Student,
) -> Result<Newest<'a>, (Status, String)> {
    let mut found = Vec::new();
    let mut damage = None;
    let mut other = None;
    for link in &student.links {
        match Work::from_fragment(link) {
            Some(Ok(work)) if work.is_on(&assignment.title) => found.push((work, link)),
            Some(Ok(work)) => {
                let title = shorten(work.title(), MAX_QUOTED_CHARS);
                other = Some(format!("the link belongs to the assignment “{title}”"));
            }
            Some(Err(reason)) => damage = Some(reason),
            None => {}
        }
    }
    if let Some((work, link)) = found.into_iter().max_by_key(|(work, _)| work.recency()) {
        return Ok(Newest { work, link, damage });
    }
    let has_own_link = student
        .links
        .iter()
        .any(|link| !link.starts_with("assignment="));
    Err(match (damage.or(other).or_else(|| student.problem.clone()), student.doubt()) {
        (Some(reason), _) => (Status::Error, reason),
        _ if has_own_link => (Status::Error, "this is not the link from `Hand in' at the end of the assignment; ask the student for that one".to_owned()),
        (_, Some(doubt)) => (Status::Unconfirmed, doubt),
        _ if student.links.is_empty() => (Status::Missing, "no link was handed in".to_owned()),
        _ => (Status::Missing, "no link was handed in, apart from the one for the class".to_owned()),
    })
}
