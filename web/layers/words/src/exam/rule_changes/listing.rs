//! The changes of the paper's Raft under the headings of their rules, narrowed down by a filter.

use glassraft_lessons::harm::ChangeVerdict;
use glassraft_world::orders::{PaperRule, RuleChange};
use glassraft_world::promises::Promise;

use crate::cluster::rules::{Group, GroupWords as _};
use crate::texts::{explore, rule_changes};

use super::verdict::{description, label, rule_of, verdict};

/// Each heading with its changes that match every word of the filter, if it has any.
pub fn listing(filter: &str) -> Vec<(&'static str, Vec<RuleChange>)> {
    let wanted = filter.to_lowercase();
    let is_wanted = |change: &RuleChange| {
        let text = searched_text(*change);
        wanted.split_whitespace().all(|word| text.contains(word))
    };
    let all = PaperRule::ALL.iter().flat_map(|rule| rule.changes());
    let found: Vec<RuleChange> = all.filter(is_wanted).collect();
    let headings = Group::ALL
        .iter()
        .map(|group| group.heading())
        .chain([rule_changes::clients()]);
    headings
        .filter_map(|title| {
            let own: Vec<_> = found
                .iter()
                .copied()
                .filter(|change| heading(*change) == title)
                .collect();
            (!own.is_empty()).then_some((title, own))
        })
        .collect()
}

fn heading(change: RuleChange) -> &'static str {
    rule_of(change.into()).map_or_else(rule_changes::clients, |rule| rule.group().heading())
}

fn searched_text(change: RuleChange) -> String {
    let mistake = change.into();
    let harm = ChangeVerdict::of(change);
    let symptom =
        (harm == ChangeVerdict::Safety(Promise::ElectionSafety)).then(explore::two_leaders);
    [
        heading(change),
        change.name(),
        &label(mistake),
        &description(mistake),
        &verdict(harm).text(),
        symptom.unwrap_or_default(),
    ]
    .join(" ")
    .to_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(filter: &str) -> Vec<RuleChange> {
        listing(filter)
            .into_iter()
            .flat_map(|(_, own)| own)
            .collect()
    }

    #[test]
    fn each_change_stands_under_one_heading() {
        let mut all = found(" ");
        all.sort();
        assert_eq!(all, RuleChange::ALL);
    }

    #[test]
    fn a_change_is_found_by_its_name_its_description_or_its_harm() {
        for filter in [
            "forget-vote",
            "VOTEDFOR restart",
            "election safety",
            "two leaders",
        ] {
            let kept = found(filter);
            assert!(
                kept.contains(&RuleChange::ForgetVote) && !kept.contains(&RuleChange::KeepTail),
                "{filter}"
            );
        }
        assert!(listing("vote zebra").is_empty());
    }
}
