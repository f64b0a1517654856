//! Random requests of every kind while random faults happen.

use std::collections::BTreeSet;

use glassraft_base::etcd_api::Response;
use glassraft_run::Run;
use glassraft_run::check::RunObserver;
use glassraft_sample::sample_size;
use glassraft_tests::chaos::{self, Dice};
use glassraft_tests::{Lab, n, trace};
use glassraft_world::{EventId, EventKind};

#[test]
fn random_runs_with_all_requests_are_consistent_and_reproducible() {
    let mut succeeded = BTreeSet::new();
    for seed in 0..sample_size(12, 40) {
        let mut setup = chaos::setup();
        setup.options.quota_bytes = 40_000;
        let mut lab = Lab::with_setup(setup, seed);
        let mut dice = Dice::new(seed);
        let mut observer = RunObserver::new();
        for events in (500..=5_000).step_by(500) {
            chaos::disturb_by_requests(&mut lab.run, &mut dice, events);
            assert_eq!(observer.catch_up(lab.run.trace()), Ok(()));
            lab.assert_frame_matches_nodes("in a random run");
            // A lying disk can violate Raft's guarantees, and then the catalogs can differ.
            if observer.violations() == 0 {
                assert_same_catalogs(&lab, seed);
            }
        }
        for (_, event) in lab.run.trace().since(EventId(0)) {
            if let EventKind::Responded { result, .. } = &event.kind
                && let Ok(response) = &**result
            {
                succeeded.insert(response_name(response));
            }
        }
        let end = lab.run.now();
        lab.run.advance(end);
        let mut again = Run::replay(lab.run.recording()).unwrap();
        again.advance(end);
        assert!(trace(&again) == trace(&lab.run), "seed {seed}");
    }
    assert_eq!(succeeded.len(), 16, "{succeeded:?}");
}

fn response_name(response: &Response) -> String {
    let text = format!("{response:?}");
    text.split('(').next().unwrap_or_default().to_owned()
}

/// Members with the same applied index must have the same catalog.
fn assert_same_catalogs(lab: &Lab, seed: u64) {
    let views = (1..=5).filter_map(|node| lab.run.view(n(node)));
    let catalogs: Vec<_> = views
        .filter_map(|view| Some((view.applied, view.catalog?)))
        .collect();
    for (applied, catalog) in &catalogs {
        for (also_applied, other) in &catalogs {
            if applied == also_applied {
                assert!(
                    catalog == other,
                    "seed {seed}: the catalogs differ at index {applied}"
                );
                assert_eq!(catalog.hash(), other.hash(), "seed {seed}");
            }
        }
    }
}
