//! Programs that name systems by a `SystemId` get the same results as with a `SystemKind`.

use glassraft_core::base::BrokenRules;
use glassraft_core::promises::Promise;
use glassraft_core::share::{RunStart, Start, link};
use glassraft_core::soak::{SoakOptions, soak};
use glassraft_core::systems;
use glassraft_core::trace::Run;
use glassraft_core::world::{Setup, SystemId, SystemKind};

#[test]
fn each_older_name_stands_for_the_same_system() {
    for old in systems::ALL {
        // Without a `_` arm, as in programs that were written before the paper's Raft.
        let kind = match old {
            SystemId::Etcd => SystemKind::Etcd,
            SystemId::Redis => SystemKind::Redis,
            SystemId::ZooKeeper => SystemKind::ZooKeeper,
            SystemId::Consul => SystemKind::Consul,
            SystemId::Maelstrom => SystemKind::Maelstrom,
        };
        assert_eq!((old as u8, old.id()), (kind as u8, kind.id()));
        assert_eq!(systems::by_name(kind.id()), Some(old));
        assert_eq!(Promise::of(old), Promise::of_system(kind));
        let run = Run::new(Setup::of(old), 1).unwrap();
        assert_eq!((run.setup().system, run.trace().system()), (old, old));
        assert_eq!(run.trace().system_kind(), kind);
        let start = Start::of(run.recording()).unwrap();
        assert_eq!(
            Start::parse(&start.to_fragment(), Start::default()),
            Ok(start)
        );
    }
}

#[test]
fn the_papers_raft_counts_as_etcd_but_is_not_lost() {
    let recording = link::decode("system=raft&seed=3", Start::default()).unwrap();
    let setup = &recording.setup;
    assert_eq!(
        (setup.system, setup.system_kind()),
        (SystemId::Etcd, SystemKind::Raft)
    );
    assert!(!recording.breaks_rules());
    assert_eq!(setup.options.broken_rules.bits(), 0);
    assert_eq!(
        setup.clone().with_system(SystemKind::Etcd),
        Setup::default()
    );

    assert_eq!(Start::of(&recording), None);
    assert!(Start::parse("system=raft", Start::default()).is_err());
    let start = RunStart::of(&recording).unwrap();
    assert_eq!(link::encode(&recording), Ok(start.to_fragment()));

    let saved = serde_json::to_value(setup).unwrap();
    assert_eq!(saved["system"], "raft");
    assert_eq!(saved["options"].get("broken_rules"), None);
    assert_eq!(&serde_json::from_value::<Setup>(saved).unwrap(), setup);
}

#[test]
fn a_soak_runs_the_system_that_its_options_name() {
    let of_etcd = SoakOptions {
        system: SystemId::Etcd,
        nodes: Some(3),
        events: 100,
        broken_rules: BrokenRules::default(),
    };
    let system = |options| soak(1, options).recording.setup.system_kind();
    assert_eq!(system(of_etcd), SystemKind::Etcd);
    assert_eq!(
        system(of_etcd.with_system(SystemKind::Raft)),
        SystemKind::Raft
    );
}
