//! Says what could not be checked in a test, and why.

use super::state::Judge;
use crate::saved::VotePlace;
use crate::trace::What;

impl Judge<'_> {
    pub(super) fn caveats(&self) -> Vec<String> {
        let (habits, layout) = (&self.test.habits, &self.test.layout);
        let mut caveats = Vec::new();
        if self.test.calls.is_empty() {
            caveats.push("No node sent a request, so there was little to check.".to_owned());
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
        if habits.counts_from_zero {
            caveats.push("The lab numbers its entries from 0, so we cannot tell whether its logs and commits are right.".to_owned());
        }
        if !habits.missing_fields.is_empty() {
            caveats.push(format!(
                "The lab's messages lack {}, so the rules that depend on this were not checked.",
                habits.missing_fields.join(", ")
            ));
        }
        if self.scope.skips_entries {
            caveats.push("The lab applies commands at other indexes than those of its log, as with no-op entries, so we only checked that they were committed.".to_owned());
        }
        for name in ["RequestVote", "AppendEntries"] {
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
                caveats.push(format!("We cannot tell which replies to {name} accept the request, so none of them was judged."));
            }
        }
        if self.test.saves.is_empty() {
            caveats.push("No node saved its state, so we cannot tell whether persistence is right, and know the logs only from messages.".to_owned());
            return caveats;
        }
        let has_entries = self.test.entries.all().next().is_some();
        let unknown = [
            ("currentTerm", layout.term.is_none()),
            ("votedFor", layout.vote == VotePlace::Unknown),
            (
                "the log",
                has_entries && self.scope.logs && layout.first_indexes.iter().all(Option::is_none),
            ),
        ];
        for (name, _) in unknown.iter().filter(|(_, is_unknown)| *is_unknown) {
            caveats.push(format!("We did not recognise {name} among the saved values, so we cannot tell whether it is saved correctly."));
        }
        caveats
    }
}
