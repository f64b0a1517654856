//! A program that uses each deprecated item, and expects the results that it had before it was deprecated.
//!
//! It is no module of the test, which builds it outside the workspace.

use glassraft_core::base::{Behaviour, BrokenRule, NodeId};
use glassraft_core::kubernetes::{Head, ObjectWrite, Writer};
use glassraft_core::promises::Promise;
use glassraft_core::share::{BEHAVIOUR, link, run_log};
use glassraft_core::systems::etcd::parse_duration_us;
use glassraft_core::trace::{ClusterReport, MemberReport, RecordedAction, Recording};
use glassraft_core::world::{Action, ProgramAction, ProgramInput, Setup, SystemId};

fn main() {
    texts();
    behaviours();

    assert_eq!(parse_duration_us("1m30s"), Ok(90_000_000));
    assert_eq!(
        parse_duration_us("5"),
        Err("time: missing unit in duration \"5\"".to_owned())
    );

    let member = MemberReport {
        url: "n1:2379".to_owned(),
        ..MemberReport::default()
    };
    let report = ClusterReport {
        members: vec![member],
        ..ClusterReport::default()
    };
    assert_eq!(ClusterReport::from_text(&report.to_text()), Some(report));
    assert_eq!(ClusterReport::from_text("no report"), None);

    assert_eq!(ProgramInput::pause(true), ProgramAction::Pause);
    assert!(matches!(
        ProgramAction::Line(Vec::new()),
        ProgramInput::Line(_)
    ));
}

fn texts() {
    assert_eq!(
        BrokenRule::ApplyTwice.protects(),
        "Nodes that apply each entry once have the same data."
    );
    assert_eq!(BrokenRule::AnswerEarly.source(), "Raft paper, §5.3");
    assert_eq!(
        Promise::ElectionSafety.statement(),
        "A term has at most one leader."
    );
    let write = ObjectWrite {
        key: "/registry/deployments/default/web".into(),
        value: "".into(),
        head: Head {
            kind: "Deployment".to_owned(),
            namespace: "default".to_owned(),
            name: "web".to_owned(),
            writer: Writer::User,
            is_owned: false,
        },
        revision: 210,
    };
    assert_eq!(write.purpose(), "update Deployment web");
}

fn behaviours() {
    assert_eq!(BEHAVIOUR, Behaviour::PRESENT.0);
    assert_eq!(link::behaviour("#nodes=5&seed=7"), BEHAVIOUR);
    assert_eq!(link::behaviour("run=1.damaged"), BEHAVIOUR);

    // What a student's program prints was judged in another way before behaviour 3.
    for (number, may_differ) in [(2, true), (3, false)] {
        let setup = Setup {
            behaviour: Behaviour(number),
            ..Setup::of(SystemId::Maelstrom)
        };
        let reader = run_log::Reader::new(&run_log::first_line(&setup, 7)).unwrap();
        assert_eq!(reader.behaviour(), number);

        let action = Action::Output {
            node: NodeId::new(1).unwrap(),
            line: "ready".to_owned(),
            is_error: true,
        };
        let actions = vec![RecordedAction {
            step: 0,
            at: 0,
            action,
        }];
        let recording = Recording {
            setup,
            seed: 7,
            actions,
        };
        let fragment = link::encode(&recording).unwrap();
        assert_eq!(link::behaviour(&format!("#{fragment}&at=1.5")), number);
        assert_eq!(link::may_differ(&recording, &fragment), may_differ);
    }
}
