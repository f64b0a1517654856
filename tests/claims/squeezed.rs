//! However little room a picture has, it draws no negative size and no undefined number.

use std::collections::BTreeSet;

use glassraft_lessons::lesson::{LessonSource, ViewKind};
use regex::Regex;

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS};

/// A lesson with a write under way, and then with a partition and a crash.
fn busy(system: &str, nodes: u8, write: &str) -> Store {
    let faults = if nodes > 1 {
        "partition n1 | rest\nkill n2"
    } else {
        ""
    };
    Store::still_lesson(LessonSource::Text(format!(
        "---\ntitle: Busy\nsystem: {system}\nnodes: {nodes}\n---\n\n\
         ## A write\n\n```console\nuntil leader\n{write} dune\n{write} emma &\nrun 60ms\nexpect leader\n```\n\n\
         ## Faults\n\n```console\n{faults}\nrun 2s\nexpect running > 0\n```\n"
    )))
}

#[test]
fn no_view_draws_a_negative_size() {
    let invalid =
        Regex::new(r#"<[^<]*( (width|height|r|rx|ry|font-size|stroke-width)="-|NaN|\binf\b)[^>]*"#)
            .unwrap();
    let mut wrong = BTreeSet::new();
    for (system, nodes, write) in [
        ("etcd", 1, "etcdctl put shelf"),
        ("etcd", 5, "etcdctl put shelf"),
        ("etcd", 9, "etcdctl put shelf"),
        ("Raft", 3, "put shelf"),
        ("Raft", 9, "put shelf"),
        ("Redis", 3, "SET shelf"),
    ] {
        let store = busy(system, nodes, write);
        let pictures = [
            Some(ViewKind::Cluster),
            Some(ViewKind::Logs),
            Some(ViewKind::Sequence),
            Some(ViewKind::Roles),
            None,
        ];
        for (pause, picture) in (0..2).flat_map(|pause| pictures.map(|picture| (pause, picture))) {
            store.show_still_pause(pause);
            match picture {
                Some(whole) => store.show_as(whole),
                None => store.see_still(store.view().frame.nodes[0].node),
            }
            for (width, height) in [
                (1.0, 1.0),
                (1.0, 900.0),
                (520.0, 20.0),
                (1900.0, 1.0),
                (820.0, 170.0),
            ] {
                for screen in &SCREENS[..2] {
                    let drawn = static_html::html(&store, screen.squeezed(width, height));
                    wrong.extend(invalid.find(&drawn).map(|found| {
                        format!(
                            "{system}, {nodes} nodes, {picture:?}, {} of {width}×{height}: {}",
                            screen.name,
                            found.as_str()
                        )
                    }));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
