//! Refuses the sentences whose setting would go to another node, or whose number would become a node.

use std::mem::discriminant;

use glassraft_base::wording;

use super::clauses::{Clause, Fact, is_cell, not_understood};
use super::settings::{number_in, unnamed};
use super::tokens::{Kind, Token, counts_up};
use crate::error::TableError;

const VERBS: &str = "is are was has have crashed voted";
const EVERYONE: &str = "all every each everyone";

fn joins(token: &Token) -> bool {
    token.is_sign(",.;") || token.is_word("and")
}

/// Checks the clauses of a line that follows some rows.
pub(super) fn check(line: &[Token], clauses: &[Clause], rows: &[Clause]) -> Result<(), TableError> {
    let start = |clause: &Clause| line.partition_point(|token| token.place < clause.place);
    let mut earlier = Vec::from_iter(rows);
    for (at, clause) in clauses.iter().enumerate() {
        let end = clauses.get(at + 1).map_or(line.len(), start);
        let own = line.get(start(clause)..end).unwrap_or_default();
        let words = Vec::from_iter(
            own.iter()
                .filter(|token| !token.is_word("the old new current")),
        );
        let problem = if clause.has_log() {
            let is_unclear = may_be_setting(clause, &words, &earlier);
            earlier.push(clause);
            is_unclear.then(|| wording!("It is unclear whether the numbers here are a log. Name the node of a setting, as in “n2 leads”, and write a log in brackets, as in [2]."))
        } else if let Some(word) = empty_statement(clause, own) {
            return Err(not_understood(word));
        } else if matches!(words[..], [article, role, verb, ..]
            if article.is_word("a") && role.is_word("follower leader candidate") && verb.is_word(VERBS))
        {
            Some(unnamed())
        } else if words
            .windows(2)
            .any(|pair| pair[0].is_word("vote votes") && pair[1].is_word("of"))
        {
            Some(wording!(
                "A vote needs a candidate, as in “n2 voted for n1”."
            ))
        } else {
            (has_later_subject(clause, &words) || has_earlier_subject(clause, &words)).then(|| {
                wording!("Put a semicolon between two statements, and name the nodes in each, as in “n1 leads term 2; n3 is down”.")
            })
        };
        if let Some(reason) = problem {
            return Err(TableError::at(clause.place, reason));
        }
    }
    Ok(())
}

/// The last word of a statement without a setting, as in `n1 is stale; n2 leads`, whose node would join the next one.
fn empty_statement<'a>(clause: &Clause, tokens: &'a [Token]) -> Option<&'a Token> {
    let at = |name: &Token| tokens.partition_point(|token| token.place < name.place);
    let gap = clause
        .names
        .windows(2)
        .filter_map(|pair| tokens.get(at(&pair[0])..at(&pair[1])))
        .find(|gap| gap.iter().any(joins) && gap.iter().any(|token| token.is_word(VERBS)))?;
    gap.iter().rfind(|token| !joins(token))
}

/// Whether a later part of a line has a subject of its own, as in `n1 leads, and the followers are down`.
fn has_later_subject(clause: &Clause, words: &[&Token]) -> bool {
    let leads = clause
        .facts
        .iter()
        .filter(|fact| matches!(fact, Fact::Leads))
        .count();
    let is_for_all = clause.names.is_empty() && clause.role.is_none() && leads == 0;
    words.windows(3).skip(1).any(|three| {
        joins(three[0])
            && (three[1].is_word("followers")
                || three[1].is_word(EVERYONE) && (!is_for_all || three[2].is_word("followers"))
                // `n1 leads, and the leader is down` is about one node.
                || three[2].is_word(VERBS) && (three[1].is_word("candidate follower") || three[1].is_word("leader") && leads < 2))
    })
}

/// Whether an earlier part of a line has a subject of its own, as in `the leader and n2 are down`, or `commit 2, n1 is down`.
/// But `in term 2, n1 leads` is one statement.
fn has_earlier_subject(clause: &Clause, words: &[&Token]) -> bool {
    let Some(name) = clause.names.first() else {
        return false;
    };
    let [before @ .., joint] = &words[..words.partition_point(|token| token.place < name.place)]
    else {
        return false;
    };
    let has = |list| before.iter().any(|token| token.is_word(list));
    let takes_term = clause
        .facts
        .iter()
        .any(|fact| matches!(fact, Fact::Leads | Fact::Candidate | Fact::Vote(_)));
    joins(joint)
        && (has("commit commitindex committed applied lastapplied voted")
            || has(EVERYONE)
            || has("term") && !takes_term && !has("entry index snapshot")
            || has("leader candidate followers") && (before.len() > 1 || !joint.is_sign(",")))
}

/// Whether a row without a label may instead count or name nodes, as in `5 nodes`, `leader: 2` or `commit 2 2 1`.
fn may_be_setting(clause: &Clause, words: &[&Token], rows: &[&Clause]) -> bool {
    let numbers = |row: &Clause| {
        Vec::from_iter(
            row.body
                .iter()
                .filter(|token| token.is_number())
                .map(Token::value),
        )
    };
    let [first, ..] = words else { return false };
    if !clause.names.is_empty()
        || clause.has_indexes
        || clause.body.iter().any(|token| token.is_sign("["))
    {
        return false;
    }
    let own = numbers(clause);
    let is_label = |row: &&Clause| {
        row.names.last().is_some_and(|name| {
            // Beside rows such as `F1` and `F2`, `leader: 2` is the leader's own log, and does not name the second follower.
            !name.text.starts_with(['f', 'F'])
                && number_in(&name.text).is_some_and(|number| own == [number as u64])
        })
    };
    let counts = words
        .windows(2)
        .any(|pair| pair[0].is_number() && pair[1].is_word("nodes servers"));
    let begins_with_word = first.kind == Kind::Word && !is_cell(first) && clause.marks.is_empty();
    counts
        || begins_with_word
            && match rows {
                [] => false,
                _ if first.is_word("nodes servers") => true,
                [all] if all.names.is_empty() && all.facts.is_empty() && !all.has_indexes => {
                    let logs = numbers(all);
                    logs.len() > 1
                        && (all.place.0 == clause.place.0 || !counts_up(&logs))
                        && (own.len() == 1
                            || first.is_word("commit commitindex")
                            || all.place.0 == clause.place.0
                                && (first.is_word("term terms") || logs.iter().any(|log| *log > 9)))
                }
                _ => !clause.facts.is_empty() && rows.len() > 1 && rows.iter().any(is_label),
            }
}

/// Refuses a setting such as `term 3` below each of several rows, because it would hold for all nodes.
pub(super) fn check_between_rows(settings: &[Clause], rows: &[Clause]) -> Result<(), TableError> {
    let mut seen = Vec::new();
    for setting in settings
        .iter()
        .filter(|own| own.names.is_empty() && own.role.is_none())
    {
        let Some(fact @ (Fact::Term(_) | Fact::Commit(_) | Fact::Vote(_) | Fact::Applied(_))) =
            setting.facts.first()
        else {
            continue;
        };
        let kind = discriminant(fact);
        let above = rows.partition_point(|row| row.place < setting.place);
        match seen.iter().find(|(known, _)| *known == kind) {
            Some((_, first)) if *first != above => {
                return Err(TableError::at(setting.place, unnamed()));
            }
            Some(_) => {}
            None => seen.push((kind, above)),
        }
    }
    Ok(())
}
