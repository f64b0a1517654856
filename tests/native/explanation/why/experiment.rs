//! Tests the answers by experiment, in random states of every system.
//!
//! Every kind of question is asked. The real run then carries out each forecast with its repairs (`future.rs`), the trace has to confirm
//! what is said about the past (`past.rs`), the frame what is said about the present (`facts.rs`), and the caption must not disagree.

use glassraft_explanation::outcome::Finding;
use glassraft_explanation::story::Stories;
use glassraft_reasons::{
    Answer, Aside, Claim, Ending, Forecast, Moment, Question, Status, forecast, why,
};
use glassraft_run::Run;
use glassraft_sample::{report, sample_size};
use glassraft_world::SystemKind;

use super::facts::is_true;
use super::future::carry_out;
use super::past::confirm;
use super::states::{State, questions_in};

const STATES: u64 = 2_000;

#[test]
fn the_answers_of_etcd_hold_in_random_states() {
    check_states(SystemKind::Etcd, 60).has_few_unknown();
}

#[test]
fn the_answers_of_the_papers_raft_hold_in_random_states() {
    check_states(SystemKind::Raft, 60).has_few_unknown();
}

#[test]
fn the_answers_of_consul_hold_in_random_states() {
    check_states(SystemKind::Consul, 20);
}

#[test]
fn the_answers_of_zookeeper_hold_in_random_states() {
    check_states(SystemKind::ZooKeeper, 20);
}

#[test]
fn the_answers_of_redis_hold_in_random_states() {
    check_states(SystemKind::Redis, 20);
}

#[test]
fn the_experiment_rejects_a_forecast_that_lacks_one_of_its_repairs() {
    let mut rejected = 0;
    for seed in 0..40 {
        let state = State::random(SystemKind::Etcd, seed);
        for answer in answers(&state.run()) {
            let Some(whole) = answer
                .forecast
                .as_ref()
                .filter(|it| matches!(it.ending, Ending::Committed(_)))
            else {
                continue;
            };
            for place in 0..whole.repairs.len() {
                let mut fewer = whole.clone();
                fewer.repairs.remove(place);
                assert!(
                    carry_out(state.run(), &answer, &fewer).is_err(),
                    "seed {seed}: {}",
                    described(&answer)
                );
                rejected += 1;
            }
        }
    }
    assert!(rejected > 0);
}

#[derive(Debug, Default)]
struct Counts {
    answers: usize,
    unknown: usize,
    /// The answers about something that may still happen, those of them that have a forecast, and those that have repairs.
    open: usize,
    forecast: usize,
    repaired: usize,
}

impl Counts {
    fn has_few_unknown(&self) {
        assert!(
            50 * self.unknown <= self.answers,
            "too many answers cannot tell: {self:?}"
        );
    }
}

fn check_states(system: SystemKind, usual: u64) -> Counts {
    let mut counts = Counts::default();
    let mut failures = Vec::new();
    for seed in 0..sample_size(usual, STATES) {
        let state = State::random(system, seed);
        let run = state.run();
        let findings = caption(&run);
        for answer in answers(&run) {
            counts.answers += 1;
            counts.unknown += usize::from(answer.status == Status::Unknown);
            counts.open += usize::from(answer.may_have_forecast());
            counts.forecast += usize::from(answer.forecast.is_some());
            counts.repaired += usize::from(
                answer
                    .forecast
                    .as_ref()
                    .is_some_and(|it| !it.repairs.is_empty()),
            );
            if let Err(failure) = check(&state, &run, &findings, &answer) {
                failures.push(format!(
                    "{system:?}, seed {seed}, {:?}: {failure}: {}",
                    answer.question,
                    described(&answer)
                ));
            }
        }
    }
    report(&format!("{counts:?}"));
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(counts.repaired > 0, "{counts:?}");
    counts
}

fn answers(run: &Run) -> Vec<Answer> {
    let answer = |question: Question| {
        let mut found = why(Moment::of(run), &question)
            .unwrap_or_else(|error| panic!("{question:?} ends in {error:?}"));
        found.forecast = forecast(&found, run);
        found
    };
    questions_in(run).into_iter().map(answer).collect()
}

fn check(state: &State, run: &Run, findings: &[Finding], answer: &Answer) -> Result<(), String> {
    if answer.status == Status::Unknown {
        return Ok(());
    }
    if !is_true(answer, run.frame()) {
        return Err("the frame does not confirm it".to_owned());
    }
    confirm(run, answer)?;
    if let Some(finding) = findings
        .iter()
        .find(|finding| contradicts(finding, answer, run))
    {
        return Err(format!("the caption says {finding:?}"));
    }
    let Some(said) = &answer.forecast else {
        return Ok(());
    };
    carry_out(state.run(), answer, said)?;
    if !said.is_lost_otherwise {
        return Ok(());
    }
    let ending = match said.ending {
        Ending::Committed(index) => Ending::Lost(index),
        _ => Ending::LostUnanswered,
    };
    let waiting = Forecast {
        repairs: Vec::new(),
        ending,
        took_us: 0,
        is_lost_otherwise: false,
        forgetful_leader: None,
    };
    carry_out(state.run(), answer, &waiting)
        .map_err(|failure| format!("without the repairs, {failure}"))
}

/// What the caption says at the end of a run, if it is an outcome.
fn caption(run: &Run) -> Vec<Finding> {
    let mut stories = Stories::new(run);
    stories.read(run, run.trace().len());
    let outcome = stories.outcomes().at(run.trace().len(), run.now());
    outcome.map(|own| own.findings.clone()).unwrap_or_default()
}

fn contradicts(finding: &Finding, answer: &Answer, run: &Run) -> bool {
    match (finding, &answer.question) {
        (
            Finding::TookOver { leader, .. }
            | Finding::StillLeads(leader, _)
            | Finding::StillPrimary(leader, _),
            Question::Leader,
        ) => {
            !matches!(answer.claim, Claim::Leads(node) | Claim::IsPrimary(node) if node == *leader)
        }
        (Finding::NoQuorum(_) | Finding::NoPrimary, Question::Leader) => {
            answer.status == Status::Reached
        }
        (Finding::Writes { subjects, fate, .. }, Question::Request(id)) => {
            let exchange = run
                .frame()
                .exchanges()
                .iter()
                .rfind(|it| it.asked_in == *id);
            let is_meant = exchange.is_some_and(|it| {
                let glassraft_run::Asked::Write(value) = &it.asked else {
                    return false;
                };
                subjects
                    .iter()
                    .any(|own| own.written_key() == Some(&it.key) && own.value() == Some(value))
            });
            let ending = answer.forecast.as_ref().map(|it| it.ending);
            let succeeds = answer.claim == Claim::GotOk
                || answer.aside == Some(Aside::WriteCommitted)
                || matches!(
                    ending,
                    Some(Ending::Response | Ending::Committed(_) | Ending::CommittedUnanswered)
                );
            let fails = answer.aside == Some(Aside::WriteLost)
                || matches!(ending, Some(Ending::Lost(_) | Ending::LostUnanswered));
            is_meant && (fate.is_lost() && succeeds || fate.is_committed() && fails)
        }
        _ => false,
    }
}

fn described(answer: &Answer) -> String {
    let sentences = answer.sentences().into_iter().map(|it| it.to_string());
    let nodes = answer
        .nodes
        .iter()
        .map(|own| format!("[{} {}]", own.node, own.label()));
    Vec::from_iter(sentences.chain(nodes)).join(" ")
}
