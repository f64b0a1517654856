//! The pictures of a run with several keys.

use glassraft_console::BlockingConsole;
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::Run;
use glassraft_world::{Setup, SystemKind};
use scraper::Html;

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS};

use super::marks::{self, element::texts};

/// Each command, with its entry and the rows of the catalogs after it.
const STEPS: [(&str, &str, &str); 7] = [
    ("put s dune", "dune", "s"),
    ("put y 7", "y←7", "s y"),
    ("put x 5", "x←5", "s x y"),
    ("del y", "del y", "s x y"),
    ("put y 1", "y←1", "s x y"),
    ("put x 6", "x←6", "s x y"),
    ("del s", "del s", "s x y"),
];

#[test]
fn entries_name_their_keys_and_rows_are_sorted() {
    for (system, client) in [(SystemKind::Etcd, "etcdctl"), (SystemKind::Raft, "kv")] {
        let mut console = BlockingConsole::new(Setup::of_system(system), 7).expect("it is valid");
        console.run_line("until leader");
        for (command, entry, rows) in STEPS {
            console.run_line(&format!("{client} {command}"));
            let mut run = Run::replay(console.run().recording()).expect("it was recorded");
            let end = console.run().now() + 500_000;
            run.advance(end);
            let store = Store::still(run);
            store.show_time(end);
            for screen in &SCREENS[..2] {
                let html = Html::parse_fragment(&static_html::html(&store, *screen));
                assert_eq!(
                    texts(html.root_element(), ".key-name title").join(" "),
                    rows
                );
                assert_eq!(
                    texts(html.root_element(), ".log-line text")
                        .pop()
                        .as_deref(),
                    Some(entry)
                );
            }
            for picture in [ViewKind::Cluster, ViewKind::Logs] {
                store.show_as(picture);
                for screen in SCREENS {
                    let drawn = static_html::html(&store, screen);
                    let view = store.view();
                    let wrong = store.query(|session| marks::check(&drawn, &view, session.run()));
                    assert!(
                        wrong.is_empty(),
                        "{command} on the {}: {wrong:?}",
                        screen.name
                    );
                }
            }
        }
    }
}
