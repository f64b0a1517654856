//! The `focus` lines of a lesson, which name what the views keep in sight at a pause:
//! `focus values dune, emma; entries 3 to 6; catalogs`.

use glassraft_base::NodeId;
use glassraft_run::Frame;

use super::command::Command;
use super::error::LessonError;
use super::names::Names;

/// The maximum number of values, of keys, of entries and of terms that a pause can declare.
const MAX_ITEMS: usize = 12;

/// The variables that the Logs view leaves out when it lacks room.
const VARIABLES: [&str; 3] = ["votedFor", "commitIndex", "lastApplied"];

const USAGE: &str = "`focus' takes `values', `topic', `keys', `entries', `terms', `variables' or `without' with a list, \
    or `seen-by' with a node, or `catalogs' or `nothing' alone, as in `focus values dune, emma; entries 3 to 6'";

/// What the views keep in sight. Each list begins with its most important item.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Named {
    /// Written values, and the names of services and of objects of Kubernetes.
    pub values: Vec<String>,
    /// The values that are highlighted, if not all are.
    pub topic: Vec<String>,
    pub keys: Vec<String>,
    /// The indexes of log entries.
    pub indexes: Vec<u64>,
    pub terms: Vec<u64>,
    /// The variables of a node, by their names in the paper.
    pub variables: Vec<&'static str>,
    /// Whether the catalogs are drawn even while they are empty.
    pub has_catalogs: bool,
    /// Whether roles and terms are left out, because the lesson has yet to explain them.
    pub hides_roles: bool,
    /// Whether the logs are left out, because the lesson has yet to explain them.
    pub hides_logs: bool,
    /// Whether nodes and entries leave out their terms, because the lesson has yet to explain them.
    pub hides_terms: bool,
    /// The node whose knowledge is all that the app shows.
    pub seen_by: Option<NodeId>,
}

impl Named {
    /// Reads the `focus` lines of a part, with the facts of its pause.
    pub(super) fn declared(
        lines: &[Command],
        names: &Names,
        frame: &Frame,
    ) -> Result<Self, LessonError> {
        let mut named = Self::default();
        for command in lines {
            let error = |reason: String| LessonError::new(command.line, reason);
            let filled = names
                .fill(command.focus().unwrap_or_default(), frame)
                .map_err(error)?;
            for clause in filled.split(';') {
                named.read_clause(clause.trim()).map_err(error)?;
            }
            if let Some(node) = named.seen_by
                && !frame
                    .node(node)
                    .is_some_and(|own| own.contents.is_none() || own.has_paper_raft())
            {
                return Err(error(format!(
                    "{node} is not a node of etcd or Raft in this run"
                )));
            }
        }
        Ok(named)
    }

    fn read_clause(&mut self, clause: &str) -> Result<(), String> {
        match clause {
            "nothing" => {}
            "catalogs" => self.has_catalogs = true,
            _ => {
                let (kind, list) = clause.split_once(char::is_whitespace).ok_or(USAGE)?;
                for item in list.split(',') {
                    self.read_item(kind, item.trim())?;
                }
            }
        }
        Ok(())
    }

    fn read_item(&mut self, kind: &str, item: &str) -> Result<(), String> {
        match kind {
            _ if item.is_empty() => Err(format!("the list after `{kind}' has an empty item")),
            "values" => add(&mut self.values, item.to_owned()),
            "topic" => {
                add(&mut self.topic, item.to_owned())?;
                add(&mut self.values, item.to_owned())
            }
            "keys" => add(&mut self.keys, item.to_owned()),
            "entries" => {
                let (first, last) = item.split_once(" to ").unwrap_or((item, item));
                let mut range = number(first)?..=number(last)?;
                if range.is_empty() {
                    return Err(format!("`{item}' must begin with the lower index"));
                }
                range.try_for_each(|index| add(&mut self.indexes, index))
            }
            "terms" => add(&mut self.terms, number(item)?),
            "variables" => match VARIABLES.into_iter().find(|known| *known == item) {
                Some(variable) => add(&mut self.variables, variable),
                None => Err(format!("`{item}' is not one of {}", VARIABLES.join(", "))),
            },
            "seen-by" => {
                let node = NodeId::parse(item).ok_or_else(|| format!("`{item}' is not a node"))?;
                self.seen_by
                    .replace(node)
                    .map_or(Ok(()), |_| Err("`seen-by' takes only one node".to_owned()))
            }
            "without" => {
                match item {
                    "roles" => self.hides_roles = true,
                    "logs" => self.hides_logs = true,
                    "terms" => self.hides_terms = true,
                    _ => return Err(format!("`{item}' is not one of roles, logs, terms")),
                }
                Ok(())
            }
            _ => Err(USAGE.to_owned()),
        }
    }
}

fn number(word: &str) -> Result<u64, String> {
    word.trim()
        .parse()
        .map_err(|_| format!("`{word}' is not a number"))
}

fn add<T: PartialEq>(list: &mut Vec<T>, item: T) -> Result<(), String> {
    if !list.contains(&item) {
        list.push(item);
    }
    if list.len() > MAX_ITEMS {
        return Err(format!(
            "a pause can focus on at most {MAX_ITEMS} things of one kind"
        ));
    }
    Ok(())
}
