//! The runs whose texts are checked, and the moments in them.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

use glassraft_base::Micros;
use glassraft_explanation::narration::{Caption, writes_need_keys};
use glassraft_explanation::outcome::{Finding, Outcome};
use glassraft_explanation::stop::{Highlight, ReadResult};
use glassraft_explanation::story::Content;
use glassraft_lessons::lesson::{Lesson, LessonPlayer, built_in_lessons};
use glassraft_run::Run;
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_world::{Action, EventId, SystemKind, Workload};

use crate::session::Store;
use crate::texts::Voice;
use crate::ui::cluster::views::static_html::{self, SCREENS, Screen};
use crate::words;

use super::lectures::lecture;
use super::marks;
use super::message::{plain, with_marks};
use super::moment::Moment;
use super::sentences::check;

/// The number of events after which a random run ends.
const EVENTS: u64 = 5_000;

/// How long clients are silent at the end of a random run, in µs. Then the caption says how the cluster is.
const SILENCE_US: Micros = 5_000_000;

/// How many sentences of each kind are checked in a run.
const SENTENCES_PER_KIND: usize = 4;

/// Only every fourth picture is checked, because drawing one takes much longer than reading a caption.
const MOMENTS_PER_PICTURE: usize = 4;

/// What is checked of the view.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    Caption,
    CaptionAndPicture,
}

/// What the runs have shown.
#[derive(Default)]
pub(super) struct Findings {
    pub(super) texts: usize,
    pub(super) pictures: usize,
    /// The claims that were checked, by their first signatures.
    pub(super) claims: BTreeSet<&'static str>,
    /// Wrong texts with their moments, one for each kind of error.
    pub(super) wrong: BTreeMap<String, String>,
}

/// Plays a random run for each seed, with all faults. Only the runs of the seeds in `drawn` have their pictures checked.
pub(super) fn check_runs(
    system: SystemKind,
    seeds: impl Iterator<Item = u64>,
    drawn: &[u64],
) -> Findings {
    let mut findings = Findings::default();
    for seed in seeds {
        let scope = if drawn.contains(&seed) {
            Scope::CaptionAndPicture
        } else {
            Scope::Caption
        };
        let options = SoakOptions::of_system(system, EVENTS);
        let recording = soak(seed, options).recording;
        let mut run = Run::replay(&recording).expect("a recorded run can be played");
        let workload = Workload {
            clients: 0,
            ..Workload::default()
        };
        run.act(Action::Workload { workload })
            .expect("the workload is valid");
        run.advance(run.now() + SILENCE_US);
        let end = run.now();
        check_run(run, &[end], scope, &format!("seed {seed}"), &mut findings);
        if system == SystemKind::Etcd {
            let (lesson, looks) = lecture(seed);
            let name = format!("lecture {seed}");
            check_run(lesson, &looks, scope, &name, &mut findings);
        }
    }
    findings
}

/// Plays all lessons, and checks the view at each pause.
pub(super) fn check_lessons() -> Findings {
    let mut findings = Findings::default();
    for lesson in built_in_lessons() {
        let parsed = Lesson::parse(lesson.source).expect("the lesson is valid");
        for system in parsed.systems() {
            let lesson_of_system = Lesson::parse_on(lesson.source, Some(*system));
            let mut player = LessonPlayer::new(lesson_of_system.expect("the lesson is valid"))
                .expect("the lesson has a valid setup");
            while !player.advance(|| true).expect("the lesson holds") {}
            let (runs, played) = player.into_runs();
            let stores: Vec<Store> = runs.into_iter().map(Store::still).collect();
            for pause in played.pauses() {
                let at = format!("{} on {system:?}, step {}", lesson.name, pause.step + 1);
                let store = &stores[pause.run];
                store.show_still(pause.position.events);
                check_shown(store, &SCREENS, &at, &mut findings);
            }
        }
    }
    findings
}

/// Checks a run at some of its sentences, and at the times in `looks`.
pub(super) fn check_run(
    run: Run,
    looks: &[Micros],
    scope: Scope,
    name: &str,
    findings: &mut Findings,
) {
    let store = Store::still(run);
    // The pictures take turns on the screens.
    let screen_of = |picture: usize| match scope {
        Scope::Caption => None,
        Scope::CaptionAndPicture => Some(SCREENS[picture % SCREENS.len()]),
    };
    for (place, look) in looks.iter().enumerate() {
        store.show_time(*look);
        let at = format!("{name}, {} ms", look / 1_000);
        check_shown(&store, screen_of(place).as_slice(), &at, findings);
    }
    let mut kinds = Vec::new();
    let of_each_kind = store.sentences().into_iter().filter_map(|(id, sentence)| {
        // All orders to the paper's Raft have the same kind of action.
        let order = match &sentence {
            Caption::Acted { action } => action.order().cloned(),
            _ => None,
        };
        let kind = (discriminant(&sentence), order.as_ref().map(discriminant));
        kinds.push(kind);
        let count = kinds.iter().filter(|other| **other == kind).count();
        (count <= SENTENCES_PER_KIND).then_some(id)
    });
    for (place, id) in of_each_kind.enumerate() {
        store.show_still(id.0 + 1);
        let is_drawn = place.is_multiple_of(MOMENTS_PER_PICTURE);
        let screen = if is_drawn {
            screen_of(place / MOMENTS_PER_PICTURE)
        } else {
            None
        };
        let at = format!("{name}, event {}", id.0);
        check_shown(&store, screen.as_slice(), &at, findings);
    }
}

/// The library is a story about etcd.
fn voices(system: SystemKind) -> &'static [Voice] {
    match system {
        SystemKind::Etcd => &Voice::ALL,
        _ => &[Voice::Technical],
    }
}

/// Checks the shown moment in each voice: its caption, and its picture on each of these screens.
pub(super) fn check_shown(
    store: &Store,
    screens: &[Screen],
    moment: &str,
    findings: &mut Findings,
) {
    for voice in voices(store.view().setup.system) {
        store.show_in(*voice);
        let at = format!("{moment}, {}", voice.name());
        with_marks(|| check_caption(store, &at, findings));
        for screen in screens {
            check_picture(store, *screen, &at, findings);
        }
    }
}

/// Checks the caption, and the narrator's sentence too if the caption of a stop has taken its place.
fn check_caption(store: &Store, at: &str, findings: &mut Findings) {
    let view = store.view();
    let Some(text) = view.caption().map(|phrase| phrase.text()) else {
        return;
    };
    let caption = view.throttled.caption.as_ref();
    let phase = view.throttled.insight.phase.as_ref();
    if let Some(told) = phase.filter(|it| {
        it.sentence.is_some() || !matches!(it.phase.content, Content::Stop | Content::Caption)
    }) {
        let is_milestone = matches!(told.phase.content, Content::Milestone(..));
        let about = match &told.stop {
            Some(stop) if is_milestone => Some(EventId(stop.events.end - 1)),
            _ => told.sentence.as_ref().and(told.phase.event),
        };
        return check_text(
            store,
            &text,
            about.map_or(told.phase.events, |id| id.0 + 1),
            at,
            findings,
        );
    }
    if phase.is_none()
        && let Some(outcome) = view.outcome()
    {
        return check_outcome(store, outcome, &text, at, findings);
    }
    let subject = view.stop().or_else(|| phase?.stop.as_deref());
    let told = subject.and_then(|stop| {
        Some((
            stop,
            text.strip_prefix(&words::stops::caption(view.voice, &view.setup, stop).text())?,
        ))
    });
    let Some((stop, consequence)) = told else {
        if let Some(shown) = caption {
            check_text(store, &text, shown.events, at, findings);
        }
        return;
    };
    for (place, highlight) in stop.highlights.iter().enumerate() {
        let part = words::stops::highlighted(view.voice, &view.setup, stop, highlight).text();
        match highlight {
            // The claims in `rules` judge the sentence of every step.
            Highlight::Decision => {
                assert!(stop.own_step().is_some(), "{at}");
                let said = plain(&part);
                if view.frame.changed_rules().is_empty() && said.split(' ').any(is_variable) {
                    findings.add(&said, format!("{at}: “{said}” names a variable"));
                }
            }
            Highlight::Narrated(_, id) if place == 0 => {
                check_text(store, &(part + consequence), id.0 + 1, at, findings);
            }
            Highlight::Narrated(_, id) => check_text(store, &part, id.0 + 1, at, findings),
            Highlight::Actions(_) => check_text(store, &part, stop.events.start + 1, at, findings),
            Highlight::Found(reading) => {
                let heard = |id: &u64| {
                    store
                        .query(|session| {
                            ReadResult::of(session.run().trace(), EventId(*id), &view.frame)
                        })
                        .is_some_and(|read| read.node == reading.node)
                };
                check_text(
                    store,
                    &part,
                    stop.events.clone().rfind(heard).expect(at) + 1,
                    at,
                    findings,
                );
            }
            _ => check_text(store, &part, stop.events.end, at, findings),
        }
    }
    // A step has replaced the narrator's sentence with one that is never shown, unless the narrator had its own.
    if let Some(shown) = caption.filter(|shown| {
        !matches!(
            shown.sentence,
            Caption::Routine(_) | Caption::MessageSent { .. }
        )
    }) {
        let narrated = words::sentence(view.voice, view.setup.system, &shown.sentence);
        check_text(store, &narrated.text(), shown.events, at, findings);
    }
}

fn check_outcome(store: &Store, outcome: &Outcome, text: &str, at: &str, findings: &mut Findings) {
    let view = store.view();
    let reasons = outcome
        .findings
        .iter()
        .filter(|found| has_second_sentence(found));
    let whole = plain(text);
    if whole.matches(". ").count() > 1 + reasons.count() {
        findings.add(&whole, format!("{at}: “{whole}” has more than two facts"));
    }
    for finding in &outcome.findings {
        let part = words::outcome::finding(
            view.voice,
            view.setup.system,
            finding,
            writes_need_keys(&view.frame),
        )
        .text();
        let events = event_of(finding).map_or(outcome.events, |event| event.0 + 1);
        check_text(store, &part, events, at, findings);
        let remark = words::outcome::remark(view.voice, finding);
        let detail = words::outcome::detail(view.voice, view.setup.system, finding);
        for addition in remark.into_iter().chain(detail) {
            check_text(store, &addition.text(), events, at, findings);
        }
    }
}

/// Whether a word is spelled like the variables of Figure 2.
fn is_variable(word: &str) -> bool {
    word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase)
}

/// Checks a marked text about the last of the first `events` events.
fn check_text(store: &Store, text: &str, events: u64, at: &str, findings: &mut Findings) {
    let result = store.query(|session| {
        let run = session.run();
        let id = EventId(events - 1);
        let frame_after = |count| run.frame_after(count).expect("the run is recorded");
        let moment = Moment {
            run,
            event: run.trace().get(id).expect("the run is recorded"),
            id,
            before: frame_after(id.0),
            after: frame_after(id.0 + 1),
            shown: store.view().frame.clone(),
        };
        check(text, &moment)
    });
    findings.texts += 1;
    match result {
        Ok(claims) => findings.claims.extend(claims),
        Err(error) => findings.add(&error, format!("{at}: {error}\n    in “{}”", plain(text))),
    }
}

pub(super) fn check_picture(store: &Store, screen: Screen, at: &str, findings: &mut Findings) {
    let html = static_html::html(store, screen);
    let view = store.view();
    let wrong = store.query(|session| marks::check(&html, &view, session.run()));
    findings.pictures += 1;
    for error in wrong {
        findings.add(&error, format!("{at}, {}: {error}", screen.name));
    }
}

impl Findings {
    /// Errors that differ only in their numbers are of the same kind.
    pub(super) fn add(&mut self, error: &str, found: String) {
        let kind = error
            .chars()
            .filter(|letter| !letter.is_ascii_digit())
            .take(60)
            .collect();
        self.wrong.entry(kind).or_insert(found);
    }
}

/// Whether the reason for a finding is a sentence of its own.
fn has_second_sentence(finding: &Finding) -> bool {
    match finding {
        Finding::Read { result, .. } => result.newer.is_some(),
        Finding::Unstable { .. } | Finding::Unsettled(_) => true,
        _ => false,
    }
}

/// The event that a finding is about, unless it is about the end of its episode.
fn event_of(finding: &Finding) -> Option<EventId> {
    match finding {
        Finding::Read { event, .. }
        | Finding::Refused(_, event)
        | Finding::ClientMoved(_, event)
        | Finding::Response(_, event) => Some(*event),
        _ => None,
    }
}
