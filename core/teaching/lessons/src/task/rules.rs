//! The parts of a task's file that decide a verdict: its settings, its preparation and the conditions of its goals.

use crc::{CRC_32_ISCSI, Crc};

use super::parse::Task;

static CRC32C: Crc<u32> = Crc::<u32>::new(&CRC_32_ISCSI);

/// The signs around which spaces make no difference.
const SYMBOLS: [char; 6] = ['|', '<', '>', '=', '!', ','];

impl Task {
    /// Whether two tasks have the same settings, preparation and conditions, so that they judge every run alike. The title,
    /// the view, texts, solutions, comments and spacing may differ.
    #[must_use]
    pub fn has_same_rules(&self, other: &Self) -> bool {
        self.rules() == other.rules()
    }

    /// A checksum of what [`Self::has_same_rules`] compares. A file has the same one in every release.
    #[must_use]
    pub fn rules_digest(&self) -> u32 {
        CRC32C.checksum(self.rules().join("\n").as_bytes())
    }

    fn rules(&self) -> Vec<String> {
        let mut settings = Vec::from_iter(&self.settings);
        settings.retain(|(name, _)| !["", "title", "picture"].contains(&&**name));
        // The order matters only between `allow` and `forbid`, and between lines with the same name.
        settings.sort_by_key(|(name, _)| name.replace("forbid", "allow"));
        let mut rules = Vec::new();
        for (name, value) in settings {
            let rows = value.lines().map(bare).filter(|row| !row.is_empty());
            rules.extend(rows.map(|row| format!("{name}: {row}")));
        }
        for command in &self.preparation {
            let prompt = command.prompt.as_deref().unwrap_or_default();
            let (line, input) = command.text.split_once('\n').unwrap_or((&command.text, ""));
            rules.push(format!("{prompt}$ {}", bare(line)));
            rules.extend(input.lines().map(|text| format!("> {}", text.trim())));
        }
        for (kind, goals) in [("goal", &self.goals), ("variant goal", &self.extras.goals)] {
            for goal in goals {
                rules.push(kind.to_owned());
                rules.extend(goal.conditions.iter().map(|(_, line)| bare(line)));
            }
        }
        rules
    }

    /// Whether a condition of a goal has a word.
    pub(super) fn goals_mention(&self, word: &str) -> bool {
        let mut lines = self.goals.iter().flat_map(|goal| &goal.conditions);
        lines.any(|(_, line)| {
            bare(line)
                .replace(SYMBOLS, " ")
                .split(' ')
                .any(|own| own == word)
        })
    }
}

/// A line without its comment, and with only the spaces that matter.
fn bare(line: &str) -> String {
    let mut kept = String::new();
    let mut quote = None;
    let mut is_escaped = false;
    let mut follows_space = true;
    for sign in line.chars() {
        let is_literal = is_escaped || quote.is_some();
        if !is_literal && sign.is_whitespace() {
            follows_space = true;
            continue;
        }
        if std::mem::take(&mut follows_space) {
            if sign == '#' {
                break;
            }
            if !kept.is_empty() && !kept.ends_with(SYMBOLS) && !SYMBOLS.contains(&sign) {
                kept.push(' ');
            }
        }
        kept.push(sign);
        if !is_literal && ['"', '\''].contains(&sign) {
            quote = Some(sign);
        } else if !is_escaped && quote == Some(sign) {
            quote = None;
        }
        is_escaped = !is_escaped && sign == '\\' && quote != Some('\'');
    }
    kept
}
