//! The rule that is shown for a step of Raft explains what the node really did.
//!
//! The judge reads an explanation as a user does, as rules and messages, and holds it to the events and frames of the run.
//! It shares no code with `glassraft_reasons::rules`.
//!
//! # Modules
//! - `facts`: what a node got, had and did in a step;
//! - `checks`: when a node makes each check, and in which order;
//! - `changed`: what is said where a rule is changed;
//! - `values`: the comparisons and changes beside the rules;
//! - `sentences` and `notes`: the claims of the caption, and of the line about the paper;
//! - `reading`: how such a claim finds its message and reads its arguments;
//! - `fields`: the fields of messages;
//! - `held`: when the messages were made that a stalled leader holds back;
//! - `runs`: runs that reach the rare rules.

mod changed;
mod checks;
mod facts;
mod fields;
mod held;
mod notes;
mod reading;
mod runs;
mod sentences;
mod values;

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::BrokenRule;
use glassraft_explanation::narration::Caption;
use glassraft_explanation::stop::Highlight;
use glassraft_lessons::harm::Comparison;
use glassraft_lessons::lesson::{Lesson, LessonPlayer, ViewKind, built_in_lessons};
use glassraft_raft::RuleChanges;
use glassraft_run::{Frame, RaftStepTracker, Run};
use glassraft_share::{Start, link};
use glassraft_world::orders::RuleChange;
use glassraft_world::{EventId, MessageKind, SystemKind};

use crate::session::Store;
use crate::words::keyed_writes;
use crate::words::rules::{Group, Note, Reasoning, Rule, explain, uncommitted};

use super::claim::Signature;
use super::message::{exists, messages, plain, with_marks};
use super::{sampled_seeds, seeds, tables, whole_paper};
use facts::{Facts, History};

/// A caption has two lines. Large indexes and long lists of voters may make a sentence a little longer than usual.
const MAX_SENTENCE_CHARS: usize = 120;

#[derive(Default)]
struct Verdicts {
    steps: usize,
    /// The rules that were checked in some step, and the ids of the sentences and notes that were shown.
    rules: BTreeSet<Rule>,
    sentences: BTreeSet<String>,
    notes: BTreeSet<String>,
    /// The changes that have had a say in some step.
    changes: RuleChanges,
    /// One example for each kind of error.
    wrong: BTreeMap<String, String>,
}

impl Verdicts {
    /// Judges every step of a run.
    fn judge_run(&mut self, run: &Run, name: &str) {
        let mut frame = Frame::new(run.setup().nodes);
        let mut tracker = RaftStepTracker::default();
        let mut history = History::default();
        let mut start = frame.clone();
        for (id, event) in run.trace().since(EventId(0)) {
            let before = frame.clone();
            frame.apply(event);
            history.observe(event, &frame);
            history.messages.observe(event, &before, &frame);
            if event.begins_raft_step().is_some() {
                start = before.clone();
            }
            let has_ended = tracker.observe(event, &before, &frame);
            if !has_ended {
                continue;
            }
            let Some(step) = tracker.latest() else {
                continue;
            };
            let facts = Facts::new(run, [&start, &frame], step, &mut history);
            let reasoning = with_marks(|| explain(step, run.setup()));
            let waiting = with_marks(|| uncommitted(step)).map(|phrase| phrase.text());
            let mut errors = self.judge(&reasoning, &facts);
            errors.extend(notes::judge_uncommitted(waiting.as_deref(), &facts));
            for error in errors {
                let kind = error.chars().filter(|it| !it.is_ascii_digit()).take(50);
                self.wrong.entry(kind.collect()).or_insert_with(|| {
                    let sentence = plain(&reasoning.sentence.text());
                    let checks = &reasoning.checks;
                    format!(
                        "{name}, event {}: {error}\n    “{sentence}” {checks:?}\n    {facts}",
                        id.0
                    )
                });
            }
        }
    }

    fn judge(&mut self, reasoning: &Reasoning, facts: &Facts<'_>) -> Vec<String> {
        self.steps += 1;
        if !reasoning.changed.is_empty() {
            self.changes = self.changes.union(reasoning.changed);
            return changed::judge(reasoning, facts);
        }
        let rules: Vec<Rule> = reasoning.checks.iter().map(|check| check.rule).collect();
        let mut errors = checks::judge(&rules, reasoning.deciding, facts);
        errors.extend(changed::judge_unchanged(reasoning, facts));
        for check in &reasoning.checks {
            let values = check.values.iter();
            let false_ones =
                values.filter(|value| !values::holds(&plain(value), check.rule, facts));
            errors.extend(false_ones.map(|value| format!("{:?} shows {value}", check.rule)));
        }
        let marked = reasoning.sentence.text();
        let deciding = reasoning.deciding.or_else(|| checks::implied(facts));
        match sentences::judge(&marked, deciding, facts) {
            Ok(id) => drop(self.sentences.insert(id)),
            Err(error) => errors.push(error),
        }
        let sentence = plain(&marked);
        if sentence.chars().count() > MAX_SENTENCE_CHARS {
            errors.push(format!("too long: {sentence}"));
        }
        errors.extend(notes::judge_title(&reasoning.title.text(), facts));
        errors.extend(notes::judge(reasoning.note.as_ref(), facts));
        errors.extend(fields::judge(facts));
        self.rules.extend(rules);
        if let Some(Note::Departure(note) | Note::Addition(note, _) | Note::OfCrate(note)) =
            &reasoning.note
        {
            self.notes
                .extend(messages(&note.text()).into_iter().map(|message| message.id));
        }
        errors
    }

    fn conclude(&self, runs: &str) {
        println!(
            "{runs}: {} steps, {} kinds of sentences",
            self.steps,
            self.sentences.len()
        );
        let wrong: Vec<&str> = self.wrong.values().map(String::as_str).collect();
        assert!(
            wrong.is_empty(),
            "{} kinds of errors:\n{}",
            wrong.len(),
            wrong.join("\n")
        );
    }

    fn assert_said(&self, ids: &[&str]) {
        for id in ids {
            assert!(self.sentences.contains(*id), "no step has said {id}");
        }
    }

    fn assert_met(&self, rules: impl IntoIterator<Item = Rule>) {
        let unmet: Vec<Rule> = rules
            .into_iter()
            .filter(|it| !self.rules.contains(it))
            .collect();
        assert!(unmet.is_empty(), "no step has checked {unmet:?}");
    }
}

#[test]
fn each_claim_about_a_step_has_messages_that_exist() {
    let of_sentences = sentences::CLAIMS
        .iter()
        .copied()
        .flatten()
        .map(|(says, ..)| says);
    let others = notes::CLAIMS
        .iter()
        .copied()
        .flatten()
        .chain(changed::CLAIMS);
    for said in of_sentences
        .chain(others.map(|(says, _)| says))
        .copied()
        .flatten()
    {
        assert!(exists(Signature::parse(said).id), "{said}");
    }
}

#[test]
fn each_step_of_etcd_is_explained_and_each_rule_is_met() {
    let mut verdicts = Verdicts::default();
    for seed in seeds(12) {
        verdicts.judge_run(
            &runs::soaked(SystemKind::Etcd, seed, None),
            &format!("seed {seed}"),
        );
        verdicts.judge_run(&runs::with_echoes(seed), &format!("echoes {seed}"));
    }
    verdicts.judge_run(&runs::with_late_messages(), "late messages");
    verdicts.conclude("etcd");
    verdicts.assert_met(
        Group::ALL
            .iter()
            // A read of etcd is no step of Raft, so `improvised` meets its rules.
            .filter(|group| **group != Group::Queries)
            .flat_map(|group| group.rules_of(SystemKind::Etcd)),
    );
}

#[test]
fn each_step_of_further_random_runs_is_explained() {
    let mut verdicts = Verdicts::default();
    for seed in super::sampled_seeds(3, 12..100) {
        for system in [SystemKind::Etcd, SystemKind::Consul, SystemKind::Raft] {
            verdicts.judge_run(
                &runs::soaked(system, seed, None),
                &format!("{system:?}, seed {seed}"),
            );
        }
    }
    verdicts.conclude("Further runs");
}

#[test]
fn each_step_of_the_rare_runs_is_explained() {
    let mut verdicts = Verdicts::default();
    for text in include_str!("../rare/steps.txt").split_terminator("\n\n") {
        let (about, fragment) = text.trim_end().rsplit_once('\n').expect(text);
        let recording = link::decode(fragment, Start::default()).expect(about);
        verdicts.judge_run(&Run::replay(&recording).expect(about), about);
    }
    verdicts.conclude("Rare runs");
}

#[test]
fn each_step_of_a_leader_with_a_stalled_disk_is_explained() {
    let mut verdicts = Verdicts::default();
    for missed in [3, 20] {
        for reply in [MessageKind::HeartbeatResponse, MessageKind::AppendResponse] {
            verdicts.judge_run(
                &runs::with_stall(missed, reply),
                &format!("{reply:?} after {missed}"),
            );
        }
    }
    verdicts.conclude("Stalls");
    verdicts.assert_said(&["raft_rules/holds-back"]);
}

#[test]
fn each_step_of_consul_is_explained_while_its_servers_change() {
    let mut verdicts = Verdicts::default();
    for seed in seeds(4) {
        verdicts.judge_run(&runs::with_autopilot(seed), &format!("seed {seed}"));
    }
    verdicts.conclude("Autopilot");
    verdicts.assert_met([Rule::Latest]);
    verdicts.assert_said(&["consul/stranger", "consul/does-not-stand"]);
}

#[test]
fn each_step_of_consul_is_explained() {
    let mut verdicts = Verdicts::default();
    for seed in seeds(12) {
        verdicts.judge_run(
            &runs::soaked(SystemKind::Consul, seed, None),
            &format!("seed {seed}"),
        );
    }
    verdicts.conclude("Consul");
    verdicts.assert_met([
        Rule::Lease,
        Rule::UpToDate,
        Rule::BackUp,
        Rule::OwnTerm,
        Rule::ProbeAgain,
    ]);
}

#[test]
fn each_step_of_the_papers_raft_is_explained_by_figure_2() {
    let listed = Group::ALL
        .iter()
        .flat_map(|it| it.rules_of(SystemKind::Raft));
    let (later, basic): (Vec<_>, Vec<_>) =
        listed.partition(|rule| checks::SECTIONS_6_TO_8.contains(rule));
    assert_eq!(basic, checks::FIGURE_2);
    assert_eq!(later, checks::SECTIONS_6_TO_8);
    let mut verdicts = Verdicts::default();
    for seed in seeds(8) {
        let soaked = runs::soaked(SystemKind::Raft, seed, None);
        verdicts.judge_run(&soaked, &format!("seed {seed}"));
        verdicts.judge_run(&tables::run(seed), &format!("table {seed}"));
    }
    for (name, run) in runs::exercises() {
        verdicts.judge_run(&run, name);
    }
    verdicts.conclude("Raft");
    verdicts.assert_met(checks::FIGURE_2);
    for (says, _) in notes::ADDITIONS {
        let id = Signature::parse(says[0]).id;
        assert!(verdicts.notes.contains(id), "no step has had the note {id}");
    }
    verdicts.assert_said(&["paper/would-lose-committed", "raft_rules/has-entries"]);
}

#[test]
fn each_step_of_the_whole_paper_is_explained() {
    let mut verdicts = Verdicts::default();
    for (name, run) in whole_paper::runs(sampled_seeds(8, 0..100)) {
        verdicts.judge_run(&run, &name);
    }
    verdicts.conclude("The whole paper");
    verdicts.assert_met(checks::SECTIONS_6_TO_8);
}

#[test]
fn each_step_of_a_node_that_breaks_a_rule_is_explained() {
    let mut verdicts = Verdicts::default();
    for (rule, seed) in BrokenRule::ALL.into_iter().cycle().zip(seeds(10)) {
        let run = runs::soaked(SystemKind::Etcd, seed, Some(rule));
        verdicts.judge_run(&run, &format!("{}, seed {seed}", rule.name()));
    }
    verdicts.conclude("Broken rules");
}

/// The changes that no step of the next test has to report.
const UNREACHED: [RuleChange; 10] = [
    // These act between the steps of Raft, or in the state machine.
    RuleChange::NoDuplicateFilter,
    RuleChange::FilterOnArrival,
    RuleChange::ReadLocally,
    RuleChange::ReadAtLeader,
    RuleChange::StandOnlyAsMember,
    RuleChange::NumberAtLeader,
    RuleChange::ForgetSessions,
    // No step of these runs comes to them.
    RuleChange::IgnoreNewLeader,
    RuleChange::LowerCommitIndex,
    RuleChange::IgnoreSnapshotReply,
];

/// A step that no change is said to have touched must hold by Figure 2, so a change cannot go untold.
#[test]
fn each_step_of_a_node_with_a_changed_rule_is_explained() {
    let mut verdicts = Verdicts::default();
    let all = RuleChange::ALL;
    for both in all.iter().filter_map(|change| Comparison::of(*change)) {
        let run = both.changed.run();
        verdicts.judge_run(run, &run.frame().changed_rules().to_string());
    }
    for seed in seeds(all.len() as u64) {
        // After each change alone, further seeds bring pairs.
        let number = usize::try_from(seed).expect("seeds are small");
        let round = number / all.len();
        let place = number % all.len();
        let pair = [all[place], all[place * (round + 1) % all.len()]];
        verdicts.judge_run(
            &tables::changed_run(seed, &pair),
            &format!("{pair:?}, seed {seed}"),
        );
    }
    verdicts.conclude("Changed rules");
    for change in all.iter().filter(|it| !UNREACHED.contains(it)) {
        assert!(
            verdicts.changes.contains(*change),
            "no node has reported {change}"
        );
    }
}

#[test]
fn each_step_of_each_lesson_is_explained() {
    let mut verdicts = Verdicts::default();
    for lesson in built_in_lessons() {
        let parsed = Lesson::parse(lesson.source).expect("the lesson is valid");
        for system in parsed.systems().iter().filter(|it| it.has_raft_log()) {
            let on_system = Lesson::parse_on(lesson.source, Some(*system));
            let mut player = LessonPlayer::new(on_system.expect("the lesson is valid"))
                .expect("the lesson has a valid setup");
            while !player.advance(|| true).expect("the lesson holds") {}
            for run in player.into_runs().0 {
                verdicts.judge_run(&run, &format!("{} on {system:?}", lesson.name));
            }
        }
    }
    verdicts.conclude("Lessons");
    // Figure 8 of the paper, with the rule and without it.
    verdicts.assert_said(&[
        "raft_rules/does-not-commit",
        "raft_rules/commits-by-counting",
    ]);
}

#[test]
fn the_logs_view_tells_a_step_until_something_later_happens() {
    let run = runs::with_echoes(0);
    let ends: Vec<u64> = (0..run.trace().len())
        .filter_map(|id| Some(run.trace().raft_step_ending(EventId(id))?.end))
        .collect();
    let store = Store::still(run);
    store.show_as(ViewKind::Logs);
    let told_at = |events: u64| {
        store.show_still(events);
        let view = store.view();
        let step = view.throttled.step.clone()?;
        let sentence = explain(&step, &view.setup).sentence;
        let is_told = view.caption()
            == Some(if view.names_keys() {
                keyed_writes::step(sentence, &step)
            } else {
                sentence
            });
        Some((is_told, step))
    };
    assert!(ends.len() > 50, "{} steps", ends.len());
    for end in ends.iter().take(100) {
        let (is_told, step) = told_at(*end).expect("a step has ended");
        let has_run = step.before.role().is_some() && step.after.role().is_some();
        // A read and a split vote are more than a step of one node.
        let view = store.view();
        let mut highlights = view.stop().into_iter().flat_map(|stop| &stop.highlights);
        let says_more = highlights.any(|it| {
            matches!(
                it,
                Highlight::Read(_) | Highlight::Found(_) | Highlight::SplitVote(_)
            )
        });
        assert!(
            is_told != says_more || !has_run,
            "event {end}: {:?}",
            view.caption()
        );
    }
    let sentences = store.sentences();
    let actions = sentences
        .iter()
        .filter(|(_, it)| matches!(it, Caption::Acted { .. }));
    let told: Vec<bool> = actions
        .take(20)
        .filter_map(|(id, _)| Some(told_at(id.0 + 1)?.0))
        .collect();
    assert!(!told.is_empty() && !told.contains(&true), "{told:?}");
}
