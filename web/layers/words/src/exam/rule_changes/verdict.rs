//! What a mistake is called, which rule it is about, and what it does.

use glassraft_base::{BrokenRule, Wording};
use glassraft_lessons::harm::{self, ChangeVerdict, Script, Searched};
use glassraft_world::SystemKind;
use glassraft_world::orders::{PaperRule, RuleChange};
use glassraft_world::promises::Promise;

use crate::cluster::promises;
use crate::cluster::rules::Rule;
use crate::model::Mistake;
use crate::texts::{self, Argument, Phrase, Piece, phrase, rule_changes, told};

pub fn label(mistake: Mistake) -> String {
    match mistake {
        Mistake::Paper(change) => told(&change.label()),
        Mistake::EtcdOnly(_) => mistake
            .etcd_lesson()
            .map(crate::learn::lessons::title)
            .unwrap_or_default(),
    }
}

/// The projects that have made a mistake.
pub fn projects(mistake: Mistake) -> String {
    let names: Vec<&str> = mistake
        .reports()
        .iter()
        .map(|report| report.project)
        .collect();
    names.join(" · ")
}

/// What the changed node does, or what etcd's rule protects.
pub fn description(mistake: Mistake) -> String {
    match mistake {
        Mistake::Paper(change) => told(&change.description()),
        Mistake::EtcdOnly(rule) => promises::rule(rule).to_owned(),
    }
}

/// The descriptions of the mistakes with these names, one on each line.
pub fn about(names: &[&str], system: SystemKind) -> String {
    let named = Mistake::all().filter(|mistake| names.contains(&mistake.name()));
    let lines = named.map(|mistake| match mistake.in_etcd() {
        Some(rule) if system == SystemKind::Etcd => promises::rule(rule).to_owned(),
        _ => description(mistake),
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// The rule that a mistake breaks; `None` if the mistake is about clients, for which Figure 2 has no rules.
pub fn rule_of(mistake: Mistake) -> Option<Rule> {
    match mistake {
        Mistake::Paper(change) => Rule::of_change(change),
        Mistake::EtcdOnly(rule) => (rule == BrokenRule::ChangeAtOnce).then_some(Rule::EnterJoint),
    }
}

/// The rule of a mistake that is about clients.
pub fn client_rule(mistake: Mistake) -> &'static str {
    match mistake {
        Mistake::Paper(change) if change.rule() == PaperRule::Duplicates => {
            rule_changes::duplicates()
        }
        Mistake::Paper(_) => rule_changes::reads(),
        Mistake::EtcdOnly(rule) => promises::rule(rule),
    }
}

/// The variant of a message for a kind of harm.
pub(super) fn kind(harm: ChangeVerdict) -> &'static str {
    match harm {
        ChangeVerdict::Safety(_) => "safety",
        ChangeVerdict::Progress => "progress",
        ChangeVerdict::Time => "time",
        _ => "none",
    }
}

pub fn verdict(harm: ChangeVerdict) -> Phrase {
    let property = match harm {
        ChangeVerdict::Safety(promise) => promises::name(promise),
        _ => "",
    };
    phrase!(
        rule_changes::Verdict,
        harm = Argument::Choice(kind(harm)),
        property = Piece::Strong(property.to_owned())
    )
}

/// What has gone wrong in a run that violates one of Raft's properties.
pub fn damage(promise: Promise) -> Option<&'static str> {
    Some(match promise {
        Promise::ElectionSafety => rule_changes::two_leaders(),
        Promise::LeaderCompleteness => rule_changes::lacks_entry(),
        Promise::LogMatching => rule_changes::logs_differ(),
        Promise::StateMachineSafety => rule_changes::states_differ(),
        Promise::PersistentVote => rule_changes::vote_changed(),
        Promise::Linearizability => rule_changes::wrong_response(),
        _ => return None,
    })
}

/// Under which conditions the verdict holds; `None` if it needs no qualification.
pub fn conditions(mistake: Mistake) -> Option<Phrase> {
    paragraph(&harm::conditions(mistake.in_paper()?))
}

/// How far a search has shown that no property is violated.
pub fn safety(mistake: Mistake) -> Option<Phrase> {
    paragraph(&Searched::of(mistake.in_paper()?)?.sentences(texts::numbers::grouped))
}

fn paragraph(sentences: &[Wording]) -> Option<Phrase> {
    let phrases = sentences
        .iter()
        .map(|sentence| Phrase::from(told(sentence)));
    phrases.reduce(Phrase::then)
}

/// The verdict on a change, followed by its conditions.
pub(super) fn qualified_verdict(change: RuleChange) -> Phrase {
    conditions(change.into())
        .into_iter()
        .fold(verdict(ChangeVerdict::of(change)), Phrase::then)
}

pub fn size(script: &Script) -> Phrase {
    let nodes = script.start().rows().len();
    let steps = script.steps().len();
    phrase!(rule_changes::Size, nodes, steps)
}
