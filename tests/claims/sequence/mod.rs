//! The Sequence view shows what the trace says: every arrow, cross, chip, band, colour and label.
//!
//! The checks read the drawn SVG, and compare it with the events and frames. They share no code with the chart.

mod arrows;
mod diagram;
mod labels;
mod lanes;

use std::collections::BTreeSet;
use std::ops::Range;

use glassraft_lessons::lesson::{BuiltInLesson, Lesson, LessonSource, ViewKind, built_in_lessons};
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{Run, TraceLimits};
use glassraft_world::{Action, EventId, EventKind, Setup, SystemKind, Workload};
use scraper::Html;

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS, SMALL_SCREENS, Screen};

use super::lectures::lecture;
use super::marks::element::has;
use super::{programs, tables};
use diagram::Diagram;

/// The number of pictures of each run.
const LOOKS: u64 = 7;

/// Checks the shown moment, and returns the classes of all that is drawn.
pub(super) fn check(store: &Store, screen: Screen, name: &str) -> BTreeSet<String> {
    let html = Html::parse_fragment(&static_html::html(store, screen));
    let view = store.view();
    store.query(|session| {
        let diagram = Diagram::read(&html, &view, session.run());
        let result = arrows::check(&diagram)
            .and_then(|()| lanes::check(&diagram))
            .and_then(|()| labels::check(&diagram))
            .and_then(|()| lanes::check_phases(&diagram))
            .and_then(|()| diagram.check_order());
        if let Err(error) = result {
            let events = view.frame.events;
            panic!("{name}, after {events} events, {}: {error}", screen.name);
        }
        diagram.classes()
    })
}

fn check_run(run: Run, name: &str) -> BTreeSet<String> {
    let first = run.trace().dropped();
    let end = run.trace().len();
    let store = Store::still(run);
    store.show_as(ViewKind::Sequence);
    let looks = (1..=LOOKS).zip(SCREENS.into_iter().cycle());
    looks
        .flat_map(|(look, screen)| {
            store.show_still(first + (end - first) * look / LOOKS);
            check(&store, screen, name)
        })
        .collect()
}

/// Fails unless the runs have drawn each of these things, so that none of the checks was idle.
fn assert_drawn(drawn: &BTreeSet<String>, wanted: &[&str]) {
    let missing: Vec<_> = wanted
        .iter()
        .filter(|class| !drawn.contains(**class))
        .collect();
    assert!(missing.is_empty(), "no run draws {missing:?}");
}

#[test]
fn diagrams_of_random_runs_are_true() {
    for system in glassraft_run::systems::all() {
        let mut drawn = BTreeSet::new();
        for seed in super::seeds(4) {
            let options = SoakOptions::of_system(system, 3_000);
            let run = Run::replay(&soak(seed, options).recording).expect("it was recorded");
            drawn.extend(check_run(run, &format!("{system:?}, seed {seed}")));
        }
        assert_drawn(
            &drawn,
            &["arrives", "under-way", "leader", "remark", "value"],
        );
    }
}

#[test]
fn diagrams_of_runs_from_tables_are_true() {
    let runs = super::seeds(2).map(|seed| check_run(tables::run(seed), &format!("table {seed}")));
    assert_drawn(&runs.flatten().collect(), &["arrives", "beat", "no"]);
}

#[test]
fn diagrams_of_the_whole_paper_are_true() {
    let runs = super::whole_paper::runs(super::sampled_seeds(1, 0..20));
    assert_drawn(
        &runs.flat_map(|(name, run)| check_run(run, &name)).collect(),
        &["arrives", "beat"],
    );
}

#[test]
fn diagrams_of_lectures_are_true() {
    let runs = super::seeds(8).map(|seed| check_run(lecture(seed).0, &format!("lecture {seed}")));
    let wanted = [
        "band",
        "loss",
        "crash",
        "term-chip",
        "candidate",
        "down",
        "of-client",
        "of-entries",
        "uncommitted",
        "quorum",
        "value",
        "pale",
    ];
    assert_drawn(&runs.flatten().collect(), &wanted);
}

#[test]
fn diagrams_of_programs_are_true() {
    let runs = super::seeds(3).map(|seed| check_run(programs::run(seed), &format!("seed {seed}")));
    assert_drawn(
        &runs.flatten().collect(),
        &["arrives", "of-client", "term-chip"],
    );
}

#[test]
fn a_run_that_has_forgotten_its_beginning_is_drawn() {
    let limits = TraceLimits { max_events: 1 };
    let mut run =
        Run::with_limits(Setup::of_system(SystemKind::Etcd), 7, limits).expect("it is valid");
    let workload = Workload {
        clients: 2,
        ..Workload::default()
    };
    run.act(Action::Workload { workload }).expect("it is valid");
    while run.trace().dropped() == 0 {
        run.advance(run.now() + 1_000_000);
    }
    run.advance(run.now() + 2_000_000);
    assert_drawn(&check_run(run, "a long run"), &["arrives", "leader"]);
}

/// At each pause, the diagram is true. On a large screen, it also has every request
/// since the previous pause.
#[test]
fn diagrams_of_lessons_show_what_they_are_about() {
    let mut pictures = 0;
    let mut wrong = Vec::new();
    let chooses = |lesson: &&BuiltInLesson| {
        let shown = Lesson::parse(lesson.source).expect("the lesson is valid");
        shown.pictures().contains(&Some(ViewKind::Sequence))
    };
    for lesson in built_in_lessons().filter(chooses) {
        let store = Store::still_lesson(LessonSource::BuiltIn(lesson));
        let shown = store.view().throttled.lesson.clone().expect("it is open");
        for (place, pause) in shown.pauses.iter().enumerate() {
            store.show_still_pause(place);
            if store.view().picture != ViewKind::Sequence {
                continue;
            }
            let previous = shown.pauses[..place]
                .last()
                .filter(|of| of.run == pause.run);
            let since = previous.map_or(shown.played.start_of(pause.run), |of| of.position);
            for screen in SCREENS.into_iter().chain(SMALL_SCREENS) {
                let name = format!("{}, pause {}", lesson.name, place + 1);
                check(&store, screen, &name);
                let html = Html::parse_fragment(&static_html::html(&store, screen));
                let cut_off = requests(&store, since.events..pause.position.events)
                    .into_iter()
                    .filter(|id| {
                        screen.name == "page"
                            && !has(html.root_element(), &format!(".label[data-event='{id}']"))
                    });
                wrong.extend(cut_off.map(|id| format!("{name}: no label at event {id}")));
                pictures += 1;
            }
        }
    }
    assert!(pictures > 0 && wrong.is_empty(), "{wrong:#?}");
}

/// The requests and responses among some events.
fn requests(store: &Store, events: Range<u64>) -> Vec<u64> {
    store.query(|session| {
        let is_request = |id: &u64| {
            let kind = session
                .run()
                .trace()
                .get(EventId(*id))
                .map(|event| &event.kind);
            matches!(
                kind,
                Some(EventKind::Requested { .. } | EventKind::Responded { .. })
            )
        };
        events.filter(is_request).collect()
    })
}
