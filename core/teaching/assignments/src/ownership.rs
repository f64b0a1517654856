//! Decides whether a link was made for the student who has handed it in.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::marks::Status;
use crate::review::{Fit, Name, Person, Sameness};

/// With fewer different names in the links than this, a poor match does not show that the table lacks what students have typed.
const TELLING_LINKS: usize = 3;

/// A row of the table, and the name that was typed into its link.
pub(crate) struct Claim {
    pub(crate) person: Rc<Person>,
    pub(crate) typed: Option<String>,
    /// Whether the class list lacks the row, which may then be a listed student's file under an odd name.
    pub(crate) is_unlisted: bool,
    /// Whether the row's name may be in the wrong encoding, and so fit no link at all.
    pub(crate) may_be_garbled: bool,
}

/// The claims of a class.
pub(crate) struct Owners {
    claims: Vec<Claim>,
    fits: Vec<Fit>,
    /// The rows by the key of each name and number that the table has for them.
    known_as: BTreeMap<String, Vec<usize>>,
    /// The rows by the key of the name in their link.
    claimed_by: BTreeMap<String, Vec<usize>>,
    /// False if the table evidently lacks what students have typed, such as their numbers.
    pub(crate) can_confirm: bool,
}

impl Owners {
    pub(crate) fn new(claims: Vec<Claim>) -> Self {
        let [mut known_as, mut claimed_by] =
            [(); 2].map(|()| BTreeMap::<String, Vec<usize>>::new());
        let mut fits = Vec::new();
        for (row, claim) in claims.iter().enumerate() {
            for name in claim.person.names() {
                known_as.entry(name.key()).or_default().push(row);
            }
            let typed = claim.typed.as_deref().map(Name::new);
            fits.push(
                typed
                    .as_ref()
                    .map_or(Fit::None, |name| claim.person.fit(name)),
            );
            if let Some(name) = typed {
                claimed_by.entry(name.key()).or_default().push(row);
            }
        }
        let fitting = fits.iter().filter(|fit| **fit != Fit::None).count();
        let can_confirm = claimed_by.len() < TELLING_LINKS || 4 * fitting >= claimed_by.len();
        Self {
            claims,
            fits,
            known_as,
            claimed_by,
            can_confirm,
        }
    }

    pub(crate) fn person(&self, row: usize) -> &Rc<Person> {
        &self.claims[row].person
    }

    /// For a row without a link: a note if a link for its student is in a row that the class list lacks.
    pub(crate) fn stray_link(&self, row: usize) -> Option<String> {
        let mut claiming = self
            .person(row)
            .names()
            .filter_map(|name| self.claimed_by.get(&name.key()))
            .flatten();
        let other = claiming.find(|other| self.claims[**other].is_unlisted)?;
        Some(format!(
            "the link on line {} was made for this student",
            self.person(*other).line()
        ))
    }

    /// The status that the name in a row's link gives it, and a note unless all is as expected.
    pub(crate) fn judge(&self, row: usize) -> (Status, Option<String>) {
        let person = self.person(row);
        let fit = self.fits[row];
        let typed = self.claims[row].typed.as_deref().unwrap_or_default();
        let key = Name::new(typed).key();
        let [named, sharing] = [&self.known_as, &self.claimed_by].map(|rows| {
            rows.get(&key)
                .into_iter()
                .flatten()
                .copied()
                .filter(move |other| *other != row)
        });
        let is_anonymous = |other: usize| self.person(other).names().next().is_none();
        let sameness = |other: usize| {
            let is_told_by_link = is_anonymous(row) || is_anonymous(other);
            if is_told_by_link {
                Sameness::Same
            } else {
                person.sameness(self.person(other))
            }
        };
        let line = |other: usize| self.person(other).line();
        let made_for = format!("the link was made for “{typed}”");

        let better = sharing.clone().filter(|other| self.fits[*other] > fit);
        let mut owners = named.filter(|_| fit < Fit::Exact).chain(better);
        if let Some(owner) = owners.find(|other| sameness(*other) != Sameness::Same) {
            let is_certain = fit == Fit::None
                && sameness(owner) == Sameness::Different
                && !(self.claims[row].is_unlisted && self.claims[owner].typed.is_none());
            let status = if is_certain {
                Status::Copy
            } else {
                Status::Unconfirmed
            };
            return (
                status,
                Some(format!("{made_for}, who is on line {}", line(owner))),
            );
        }
        let mut equals = sharing.filter(|other| self.fits[*other] >= fit);
        if let Some(rival) = equals
            .clone()
            .find(|other| sameness(*other) != Sameness::Same)
        {
            return (
                Status::Unconfirmed,
                Some(format!(
                    "{made_for}, and so was that of line {}",
                    line(rival)
                )),
            );
        }
        let claim = &self.claims[row];
        let is_unreadable = claim.may_be_garbled && (claim.is_unlisted || is_anonymous(row));
        if fit == Fit::None && (is_unreadable || self.can_confirm && !is_anonymous(row)) {
            return (
                Status::Unconfirmed,
                Some(format!("{made_for}, which does not match this student")),
            );
        }
        let repeated = equals
            .next()
            .map(|other| format!("line {} was handed in under the same name", line(other)));
        (
            Status::Marked,
            repeated.or((fit == Fit::Near).then_some(made_for)),
        )
    }
}
