//! Finding the legend's terms in a sentence.

use crate::texts::{legend, width};

use super::marks::Mark;

/// A text that lists the forms of a word.
type Forms = fn() -> &'static str;

const TERMS: &[(Mark, Forms)] = &[
    (Mark::Etcd, legend::etcd_forms),
    (Mark::Raft, legend::raft_forms),
    (Mark::Majority, legend::majority_forms),
    (Mark::Committed, legend::committed_forms),
    (Mark::Node, legend::node_forms),
    (Mark::Leader, legend::leader_forms),
    (Mark::Follower, legend::follower_forms),
    (Mark::Candidate, legend::candidate_forms),
    (Mark::PreVote, legend::pre_vote_forms),
    (Mark::Learner, legend::learner_forms),
    (Mark::Term, legend::term_forms),
    (Mark::Timer, legend::timer_forms),
    (Mark::Client, legend::client_forms),
    (Mark::Heartbeat, legend::heartbeat_forms),
    (Mark::Append, legend::append_forms),
    (Mark::Acknowledgement, legend::acknowledgement_forms),
    (Mark::VoteRequest, legend::vote_request_forms),
    (Mark::ReadIndex, legend::read_index_forms),
    (Mark::Partition, legend::partition_forms),
    (Mark::Log, legend::log_forms),
    (Mark::Index, legend::index_forms),
    (Mark::Entry, legend::entry_forms),
    (Mark::NoOp, legend::no_op_forms),
    (Mark::Snapshot, legend::snapshot_forms),
    (Mark::Applied, legend::applied_forms),
    (Mark::Catalog, legend::catalog_forms),
    (Mark::Stale, legend::stale_forms),
    (Mark::Lease, legend::lease_forms),
    (Mark::Election, legend::election_forms),
];

/// Cuts a text into pieces, of which each term is one and comes with its mark. Of two forms that begin alike, the longer counts.
pub fn split_at_terms(text: &str) -> Vec<(&str, Option<Mark>)> {
    let forms = Vec::from_iter(
        TERMS
            .iter()
            .flat_map(|(mark, forms)| forms().split(", ").map(|form| (form, *mark))),
    );
    let mut pieces = Vec::new();
    let mut done = 0;
    for (start, _) in text.char_indices() {
        if start < done || !is_word_boundary(text, start) {
            continue;
        }
        let fitting = forms.iter().filter(|(form, _)| {
            let end = start + form.len();
            text.get(start..end)
                .is_some_and(|word| is_same_word(word, form) && is_word_boundary(text, end))
        });
        if let Some((form, mark)) = fitting.max_by_key(|(form, _)| form.len()) {
            pieces.push((&text[done..start], None));
            done = start + form.len();
            pieces.push((&text[start..done], Some(*mark)));
        }
    }
    pieces.push((&text[done..], None));
    pieces.retain(|(piece, _)| !piece.is_empty());
    pieces
}

fn is_same_word(one: &str, other: &str) -> bool {
    one.chars()
        .flat_map(char::to_lowercase)
        .eq(other.chars().flat_map(char::to_lowercase))
}

/// Whether a word can begin or end at an index. In Chinese and Japanese, whose letters are wide, it can do so anywhere.
fn is_word_boundary(text: &str, index: usize) -> bool {
    let joins =
        |letter: char| letter.is_alphanumeric() && width(letter.encode_utf8(&mut [0; 4])) == 1;
    !(text[..index].ends_with(joins) && text[index..].starts_with(joins))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_words_are_terms_and_nothing_is_lost() {
        let text = "Terms determine the leader's election timeout, été 日志log。";
        let pieces = split_at_terms(text);
        assert_eq!(
            pieces.iter().map(|(piece, _)| *piece).collect::<String>(),
            text
        );
        let marks = Vec::from_iter(pieces.iter().filter_map(|(_, mark)| *mark));
        assert_eq!(marks, [Mark::Term, Mark::Leader, Mark::Timer, Mark::Log]);
    }
}
