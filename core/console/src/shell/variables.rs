//! The variables of a shell: `NAME=VALUE`, `export NAME=VALUE` and `unset NAME`.
//!
//! `$NAME` and `${NAME}` stand for their values. A `$` before anything else stays as it is, so that a value may contain
//! one without quotes.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::stdio::CommandOutput;

const MAX_VARIABLES: usize = 1_000;

/// The longest value, in bytes.
const MAX_VALUE_BYTES: usize = 64 * 1024;

/// The variables, which the prompts of all nodes share.
#[derive(Clone, Debug, Default)]
pub(crate) struct Variables(BTreeMap<String, Variable>);

#[derive(Clone, Debug)]
struct Variable {
    /// The value, which is shared with the copies that subshells get.
    value: Rc<str>,
    /// Whether programs find the variable in their environment.
    is_exported: bool,
}

impl Variables {
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        Some(&self.0.get(name)?.value)
    }

    /// The value that a program finds in its environment.
    pub(crate) fn exported(&self, name: &str) -> Option<&str> {
        let variable = self.0.get(name).filter(|variable| variable.is_exported)?;
        Some(&variable.value)
    }

    /// An exported variable whose name starts with a prefix.
    pub(crate) fn exported_with_prefix(&self, prefix: &str) -> Option<&str> {
        self.exported_names().find(|name| name.starts_with(prefix))
    }

    pub(super) fn exported_names(&self) -> impl Iterator<Item = &str> {
        let exported = self.0.iter().filter(|(_, it)| it.is_exported);
        exported.map(|(name, _)| name.as_str())
    }

    /// Some of the exported variables, for another program.
    pub(super) fn environment(&self, is_kept: impl Fn(&str) -> bool) -> Self {
        let mut kept = self.clone();
        kept.0.retain(|name, it| it.is_exported && is_kept(name));
        kept
    }

    /// Executes an assignment. Once exported, a variable remains so.
    pub(crate) fn assign(&mut self, assignment: &str, export: bool) -> Result<(), CommandOutput> {
        let (name, text) = assignment.split_once('=').unwrap_or((assignment, ""));
        let is_known = self.0.contains_key(name);
        if text.len() > MAX_VALUE_BYTES || !is_known && self.0.len() == MAX_VARIABLES {
            let message = format!(
                "bash: {name}: a shell can hold at most {MAX_VARIABLES} variables of {MAX_VALUE_BYTES} bytes each"
            );
            return Err(CommandOutput::failure(message, 1));
        }
        let is_exported = export || self.exported(name).is_some();
        let value = text.into();
        self.0
            .insert(name.to_owned(), Variable { value, is_exported });
        Ok(())
    }
}

/// `export NAME=VALUE …`. Without words, it lists the exported variables.
pub(crate) fn export(variables: &mut Variables, words: &[String]) -> CommandOutput {
    for word in words {
        let name = word.split_once('=').map_or(word.as_str(), |(name, _)| name);
        if !is_name(name) {
            let message = format!("bash: export: `{word}': not a valid identifier");
            return CommandOutput::failure(message, 1);
        }
        let assigned = match (word.contains('='), variables.0.get_mut(name)) {
            (false, Some(variable)) => {
                variable.is_exported = true;
                Ok(())
            }
            _ => variables.assign(word, true),
        };
        if let Err(output) = assigned {
            return output;
        }
    }
    if !words.is_empty() {
        return CommandOutput::default();
    }
    let exported = variables
        .0
        .iter()
        .filter(|(_, variable)| variable.is_exported);
    let lines =
        exported.map(|(name, variable)| format!("declare -x {name}=\"{}\"", variable.value));
    CommandOutput::success(&lines.collect::<Vec<_>>().join("\n"))
}

/// `env` without a command.
pub(super) fn print_environment(environment: &Variables) -> CommandOutput {
    let lines = environment
        .0
        .iter()
        .map(|(name, it)| format!("{name}={}", it.value));
    CommandOutput::success(&lines.collect::<Vec<_>>().join("\n"))
}

/// `unset NAME …`.
pub(crate) fn unset(variables: &mut Variables, words: &[String]) -> CommandOutput {
    for word in words {
        variables.0.remove(word);
    }
    CommandOutput::default()
}

/// The length of the name at the start of a text; 0 if there is none.
pub(crate) fn name_len(text: &str) -> usize {
    if text.starts_with(|first: char| first.is_ascii_digit()) {
        return 0;
    }
    let is_end = |character: char| !character.is_ascii_alphanumeric() && character != '_';
    text.find(is_end).unwrap_or(text.len())
}

/// Whether a text begins with `NAME=`.
pub(super) fn is_assignment(text: &str) -> bool {
    let len = name_len(text);
    len > 0 && text[len..].starts_with('=')
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && name_len(text) == text.len()
}
