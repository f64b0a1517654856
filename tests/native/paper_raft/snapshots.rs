//! Snapshots (§7), and the rows of tables that go beyond Figure 2.

use glassraft_base::Role;
use glassraft_tests::chaos::Dice;
use glassraft_tests::{Lab, n};
use glassraft_world::orders::{PaperRule, RuleChange};
use glassraft_world::{Action, DiskChange};

use super::lab::{BY_HAND, from_table, terms, violated};
use super::story::{assert_refused, cluster, manual, node, order, say, tell};

/// A node's lastIncludedIndex, the first and the last index of its log, and its lastApplied.
fn extent(lab: &Lab, number: u8) -> [u64; 4] {
    let shown = node(lab, number);
    [
        shown.snapshot_index,
        shown.first_index,
        shown.last_index(),
        shown.applied,
    ]
}

fn with_divergent_follower() -> Lab {
    from_table("1222 1222 11111; n1 leads term 2; n1 commit 4", &BY_HAND)
}

#[test]
fn a_snapshot_replaces_a_log_only_if_that_does_not_match() {
    let mut lab = with_divergent_follower();
    tell(&mut lab, 1, "snapshot 3; replicate n3 3");
    assert_eq!(extent(&lab, 3), [3, 4, 3, 3]);
    assert_eq!(node(&lab, 3).value("x").as_deref(), Some(&b"1.1"[..]));
    tell(&mut lab, 2, "hand n1 install-snapshot 2 3 2");
    assert_eq!(extent(&lab, 2), [3, 4, 4, 3]);
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn late_requests_take_nothing_back() {
    let mut lab = with_divergent_follower();
    tell(&mut lab, 3, "hand n1 install-snapshot 2 3 2");
    for late in [
        "install-snapshot 2 2 2",
        "install-snapshot 1 5 1",
        "append-entries 2 0 0 1 1",
    ] {
        tell(&mut lab, 3, &format!("hand n1 {late}"));
        assert_eq!(extent(&lab, 3), [3, 4, 3, 3], "{late}");
    }
    tell(&mut lab, 3, "hand n1 append-entries 2 1 1 2,2,2 4");
    assert_eq!(extent(&lab, 3), [3, 4, 4, 4]);
}

#[test]
fn a_node_that_crashed_between_the_two_writes_finishes_at_its_restart() {
    for (number, words, last_before, last_after) in [
        (1, "snapshot 3", 4, 4),
        (3, "hand n1 install-snapshot 2 3 2", 5, 3),
    ] {
        let mut lab = with_divergent_follower();
        tell(&mut lab, number, &format!("crash-in-snapshot; {words}"));
        assert_eq!(node(&lab, number).role(), None);
        assert_eq!(extent(&lab, number)[..3], [3, 1, last_before]);
        lab.restart(n(number));
        assert_eq!(extent(&lab, number), [3, 4, last_after, 3]);
        assert_eq!(violated(&mut lab.run), None);
    }
}

#[test]
fn a_snapshot_carries_the_configuration_and_the_serial_numbers() {
    let mut lab = cluster(3, "members n1,n2; set snapshot-entries 1");
    tell(&mut lab, 1, "stand 1 n2");
    say(&mut lab, 1, "append k a");
    say(&mut lab, 1, "append k b");
    lab.crash(n(3));
    tell(&mut lab, 1, "add-member n3");
    lab.restart(n(3));
    lab.until("n3 has the snapshot", |frame| frame.nodes[2].applied == 3);
    let added = node(&lab, 3);
    assert_eq!((added.log.len(), added.configuration.voters.len()), (0, 3));
    let contents = added.raft_contents().expect("it has reported");
    assert!(contents.serial_numbers().map(|(_, serial)| serial).eq([2]));
    assert_refused(&mut lab, 1, "snapshot -", "previous snapshot");
    assert_refused(&mut lab, 1, "snapshot 4", "has applied");
}

#[test]
fn rows_give_snapshots_match_indexes_and_candidates() {
    let rows = "1,1,1/1/n1/2/4,4,4/up/snapshot=1/applied=1/match=0,2,0 1,1/2/n2/0/-/up/votes=- 1/1/n1/1/-/down/snapshot=1";
    let mut lab = manual(3, &format!("load {rows}"));
    assert_eq!(extent(&lab, 1), [1, 2, 3, 1]);
    assert_eq!(lab.run.frame().progress_of(n(1))[1].match_index(), 2);
    lab.restart(n(3));
    assert_eq!(extent(&lab, 3), [1, 2, 1, 1]);
    tell(&mut lab, 2, "stand 2 n3");
    assert_eq!(node(&lab, 2).role(), Some(Role::Leader));
    for (row, reason) in [
        ("snapshot=2", "lastApplied"),
        ("members=-", "at least 1"),
        ("1=n1+-", "at least 1"),
        ("2=-+n1", "within"),
        ("match=2", "matchIndex"),
        ("votes=-", "candidate"),
    ] {
        assert_refused(
            &mut manual(1, "set no-op off"),
            1,
            &format!("load 1/1/n1/1/2/up/{row}"),
            reason,
        );
    }
}

/// An action that is near to making sense.
fn random_action(dice: &mut Dice, lab: &Lab) -> Action {
    let [number, other] = [(); 2].map(|()| u8::try_from(1 + dice.roll(3)).expect("it is small"));
    let shown = node(lab, number);
    let term = shown.term + dice.roll(2);
    let index = dice.roll(shown.last_index() + 3);
    let log_term = shown
        .term_at(index)
        .filter(|_| dice.roll(3) > 0)
        .unwrap_or(dice.roll(term + 1));
    let words = match dice.roll(20) {
        0 => return Action::Crash { node: n(number) },
        1..=3 => return Action::Restart { node: n(number) },
        4 | 5 => return Action::Campaign { node: n(number) },
        6 => {
            return Action::Disk {
                node: n(number),
                change: DiskChange::Lies(dice.roll(4) == 0),
            };
        }
        7 => format!("hand n{other} install-snapshot {term} {index} {log_term}"),
        8 => format!("hand n{other} append-entries {term} {index} {log_term} {term} {index}"),
        9 => "crash-in-snapshot".to_owned(),
        10 => format!("snapshot {index}"),
        11 => "snapshot -".to_owned(),
        12 => format!("reconfigure n{other}"),
        13 => format!("remove-member n{other}"),
        14 | 15 => format!("add-member n{other}"),
        16 => format!("replicate n{other} -"),
        _ => "propose 2".to_owned(),
    };
    order(number, &words)
}

#[test]
fn no_order_causes_a_panic_or_a_wrong_frame() {
    for seed in 0..300 {
        // A panic of the raft crate would not name the seed.
        println!("seed {seed}");
        let mut lab = cluster(3, "set no-op on; set fast-back-up on");
        let mut dice = Dice::new(seed);
        // Two runs in three have changed rules, and half of those only such rules as sections 6 to 8 add.
        for change in RuleChange::ALL {
            let is_eligible = seed % 3 == 1 || seed % 3 == 2 && change.rule() > PaperRule::Reads;
            if is_eligible && dice.roll(2 + seed % 20) == 0 {
                lab.act(order(1, &format!("set break {change}")));
            }
        }
        for _ in 0..300 {
            let action = random_action(&mut dice, &lab);
            if lab.run.act(action).is_ok() {
                lab.run_for(dice.roll(3) * dice.roll(20_000));
            }
            for shown in &lab.run.frame().nodes {
                let held = lab.run.real_raft_node(shown.node).expect("it exists");
                assert_eq!(
                    (shown.snapshot_index, shown.last_index(), shown.commit),
                    (held.snapshot, held.log.len() as u64, held.commit)
                );
                assert!(held.log.ends_with(&terms(shown)));
            }
        }
    }
}
