//! Says what could not be checked in a test, and why.

use super::state::Judge;
use crate::saved_state::VotePlace;
use crate::trace::{Oddity, What};

impl Judge<'_> {
    pub(super) fn caveats(&self) -> Vec<String> {
        let habits = &self.test.habits;
        let layout = &self.test.layout;
        let mut caveats = Vec::new();
        if self.test.calls.is_empty() {
            caveats.push("No node sent a request, so there was little to check.".to_owned());
        }
        if self.test.outcome().is_failure()
            && !self.test.calls.is_empty()
            && self.test.events.iter().all(|event| event.at_us == 0)
        {
            caveats.push(
                "The trace has no times, so we cannot tell whether the lab hung or was too slow."
                    .to_owned(),
            );
        }
        if habits.has_pre_vote {
            caveats.push("The lab uses pre-vote, which Figure 2 does not have, so only its real votes were checked.".to_owned());
        }
        if let Some(field) = &habits.unclear_votes {
            caveats.push(format!(
                "The field {field} of RequestVote suggests that the lab uses pre-vote, so we cannot tell whether its votes are right. \
                 If that field is true for a pre-vote, use `--field PreVote={field}'."
            ));
        }
        if !habits.other_rpcs.is_empty() {
            let names: Vec<_> = habits.other_rpcs.iter().map(String::as_str).collect();
            caveats.push(format!("The lab has RPCs that are not the paper's ({}), so we cannot tell whether its majorities, logs and commits are right.", names.join(", ")));
        }
        caveats.extend(self.caveats_on_entries());
        if !habits.missing_fields.is_empty() {
            caveats.push(format!(
                "The lab's messages lack {}, so the rules that depend on this were not checked.",
                habits.missing_fields.join(", ")
            ));
        }
        if self.scope.skips_entries {
            caveats.push("The lab applies commands at other indexes than those of its log, as with no-op entries, so we only checked that they were committed.".to_owned());
        }
        for (name, field) in [("RequestVote", "VoteGranted"), ("AppendEntries", "Success")] {
            let mut results = self
                .test
                .events
                .iter()
                .filter_map(|event| match event.what {
                    What::Reply {
                        call: Some(call),
                        reply,
                    } if self.test.calls[call].request.name() == name => Some(reply.is_accepted),
                    _ => None,
                })
                .peekable();
            if results.peek().is_some() && results.all(|result| result.is_none()) {
                caveats.push(format!("We cannot tell which replies to {name} accept the request, so none of them was judged. If a field says so, name it with `--field {field}=NAME'."));
            }
        }
        if self.test.saves.is_empty() {
            caveats.push("No node saved its state, so we cannot tell whether persistence is right, and know the logs only from messages.".to_owned());
            return caveats;
        }
        let has_entries = self.test.entries.all().next().is_some();
        let unknown = [
            (
                "currentTerm",
                "`--field CurrentTerm=N'",
                layout.term.is_none(),
            ),
            (
                "votedFor",
                "`--field VotedFor=N'",
                layout.vote == VotePlace::Unknown,
            ),
            (
                "the log",
                "`--field Log=N', and that of the snapshot's index with `--field SnapshotIndex=N'",
                has_entries && self.scope.logs && layout.first_indexes.iter().all(Option::is_none),
            ),
        ];
        for (name, flag, _) in unknown.iter().filter(|(.., is_unknown)| *is_unknown) {
            caveats.push(format!("We did not recognise {name} among the saved values, so we cannot tell whether it is saved correctly. If the lab saves it, give its position among the encoded values with {flag}."));
        }
        caveats
    }

    fn caveats_on_entries(&self) -> Vec<String> {
        let habits = &self.test.habits;
        let mut caveats = Vec::new();
        if let Some(first) = habits.odd_first_index {
            caveats.push(format!(
                "The lab seems to number its entries from {first}, so we cannot tell whether its logs and commits are right. \
                 If its log is meant to begin at 1, use `--field FirstIndex=1'."
            ));
        }
        if habits.has_unreadable_entries {
            caveats.push(
                "We could not read the entries of some requests, so we cannot tell whether the lab's logs and commits are right. \
                 Name the list of entries with `--field Entries=NAME', and a separate list of their terms with `--field EntryTerms=NAME'.".to_owned(),
            );
        }
        if habits.has_unclear_commands {
            caveats.push("We cannot tell which field of an entry is its command, so commands were not compared. Name it with `--field Command=NAME'.".to_owned());
        }
        if self
            .test
            .calls
            .iter()
            .any(|call| matches!(call.oddity, Some(Oddity::CarriesMore)))
        {
            caveats.push("The lab sends snapshots and entries in the same RPC, so we cannot tell whether the nodes that received one keep the right entries.".to_owned());
        }
        if let Some(line) = self.skipped_no_op {
            caveats.push(format!(
                "The apply in trace line {line} leaves out an index that may be that of a no-op entry. That is safe, but MIT's tester \
                 demands every index, and reports `apply out of order'."
            ));
        }
        caveats
    }
}
