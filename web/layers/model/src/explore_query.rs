//! What the user has entered for an exhaustive search, and its address: `explore&break=forget-vote&terms=2&logs=1+1+-`.

use std::collections::BTreeMap;

use glassraft_base::Wording;
use glassraft_explore::{Goal, Outcome, SearchProblem};
use glassraft_lessons::search::{BOUNDS, question_about};
use glassraft_logs::Table;
use glassraft_raft::RuleChanges;
use glassraft_share::TableStart;
use glassraft_world::orders::RuleChange;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Query {
    pub changes: RuleChanges,
    pub table: String,
    pub goal: String,
    /// The bounds that the user has chosen, by their names. The others follow the table.
    pub bounds: BTreeMap<&'static str, u64>,
    /// The parts of the address that were not understood.
    pub ignored: Vec<String>,
}

/// A search that has ended.
#[derive(Debug, PartialEq)]
pub struct Searched {
    pub question: SearchProblem,
    pub outcome: Outcome,
}

impl Query {
    /// The first word of the address.
    pub(super) const NAME: &str = "explore";

    pub fn of_change(change: RuleChange) -> Self {
        let SearchProblem {
            table,
            changes,
            bounds,
            ..
        } = question_about(change);
        let text = table.as_ref().map(Table::to_string).unwrap_or_default();
        let usual = SearchProblem::new(table, changes, None).bounds;
        let unusual = BOUNDS
            .iter()
            .filter(|bound| (bound.get)(&bounds) != (bound.get)(&usual));
        Self {
            changes,
            table: text,
            bounds: unusual
                .map(|bound| (bound.name, (bound.get)(&bounds)))
                .collect(),
            ..Self::default()
        }
    }

    pub fn of_table(table: &Table, changes: RuleChanges) -> Self {
        Self {
            changes,
            table: table.to_string(),
            ..Self::default()
        }
    }

    /// # Errors
    /// The table or the goal cannot be read.
    pub fn question(&self) -> Result<SearchProblem, Wording> {
        let table = filled(&self.table).map(str::parse::<Table>).transpose();
        let goal = filled(&self.goal).map(Goal::read).transpose();
        let mut question = SearchProblem::new(
            table.map_err(|error| error.wording().clone())?,
            self.changes,
            goal.map_err(|error| error.wording().clone())?,
        );
        for bound in BOUNDS {
            if let Some(chosen) = self.bounds.get(bound.name) {
                (bound.set)(&mut question.bounds, *chosen);
            }
        }
        Ok(question)
    }

    pub fn to_fragment(&self) -> String {
        let mut parts = vec![Self::NAME.to_owned()];
        if !self.changes.is_empty() {
            parts.push(format!("break={}", self.changes));
        }
        parts.extend(
            self.bounds
                .iter()
                .map(|(name, value)| format!("{name}={value}")),
        );
        // In an address, a plus stands for a space.
        parts.extend(
            filled(&self.goal)
                .map(|goal| format!("goal={}", encoded(&goal.replace(" + ", " to ")))),
        );
        // Punctuation at the end of an address is dropped unless it belongs to a table, so it must not end a goal.
        if filled(&self.table).is_some()
            || self
                .goal
                .trim()
                .ends_with(|sign: char| !sign.is_alphanumeric())
        {
            let text = self
                .table
                .parse()
                .map_or_else(|_| self.table.clone(), |table: Table| table.to_string());
            parts.push(format!("logs={}", encoded(&text)));
        }
        parts.join("&")
    }

    /// Reads a fragment whose percent signs have been decoded; `None` if it is not about a search.
    pub fn from_fragment(fragment: &str) -> Option<Self> {
        let mut parts = fragment.split('&');
        parts.next().filter(|first| *first == Self::NAME)?;
        let mut query = Self::default();
        for part in parts {
            if query.take(part).is_none() {
                query.ignored.push(part.to_owned());
            }
        }
        Some(query)
    }

    fn take(&mut self, parameter: &str) -> Option<()> {
        match parameter.split_once('=')? {
            ("break", names) => {
                let named = RuleChanges::read(&names.replace('+', ",")).ok()?;
                self.changes = self.changes.union(named);
            }
            ("goal", text) => self.goal = text.replace('+', " "),
            ("logs", text) => self.table = TableStart::decoded(text),
            (name, number) => {
                let bound = BOUNDS.iter().find(|bound| bound.name == name)?;
                self.bounds.insert(bound.name, number.parse().ok()?);
            }
        }
        Some(())
    }
}

fn filled(text: &str) -> Option<&str> {
    (!text.trim().is_empty()).then_some(text)
}

/// Replaces blanks and the signs that structure an address with `+`. No valid table or goal needs those signs.
fn encoded(text: &str) -> String {
    text.trim().replace([' ', '\n', '&', '#', '%'], "+")
}

#[cfg(test)]
mod tests {
    use glassraft_share::link::fragment_of;

    use super::*;

    #[test]
    fn a_query_survives_its_address() {
        for (table, goal) in [
            ("", ""),
            ("12 1 ?", "term >= 2 on n1"),
            ("", "logs = 1 - ?"),
        ] {
            let query = Query {
                table: table.to_owned(),
                goal: goal.to_owned(),
                bounds: [("terms", 4)].into(),
                ..Query::of_change(RuleChange::ForgetVote)
            };
            assert_eq!(
                Query::from_fragment(&fragment_of(&query.to_fragment())),
                Some(query)
            );
        }
    }

    #[test]
    fn mistakes_in_an_address_are_reported() {
        let query = Query::from_fragment("explore&break=nothing&nodes=2&terms=x").unwrap();
        assert_eq!(query.ignored, ["break=nothing", "terms=x"]);
        assert_eq!(query.question().unwrap().bounds.nodes, 2);
    }
}
