//! Watchers of one stream. The expected responses are those of etcd.

use glassraft_base::etcd_api::{
    Changes, Error, Event, PutRequest, TxnRequest, WatchCreateRequest, WatchProgressRequest,
    WatchRequestUnion, WatchResponse,
};
use glassraft_catalog::{
    Catalog, MAX_WATCH_REVISIONS, MAX_WATCHERS, WATCH_FRAGMENT_BYTES, WatchStream,
};
use prost::Message as _;
use prost::bytes::Bytes;

use super::watched_catalog::{WatchedCatalog, create, member};
use super::{delete, do_delete, do_put, op, put, txn};

/// The responses since the last call, one per line.
fn lines(watched: &mut WatchedCatalog) -> Vec<String> {
    watched
        .responses
        .drain(..)
        .map(|response| line(&response))
        .collect()
}

impl WatchedCatalog {
    #[track_caller]
    fn assert_sent(&mut self, expected: &[&str]) {
        assert_eq!(lines(self), expected);
    }
}

fn line(response: &WatchResponse) -> String {
    let header = response.header.as_ref().expect("a response has a header");
    assert_eq!(
        (header.cluster_id, header.member_id, header.raft_term),
        (1, 2, 3)
    );
    let mut line = format!("@{} #{}", header.revision, response.watch_id);
    for (is, word) in [
        (response.created, " created"),
        (response.canceled, " canceled"),
        (response.fragment, " fragment"),
    ] {
        line += if is { word } else { "" };
    }
    if response.compact_revision != 0 {
        line += &format!(" compacted {}", response.compact_revision);
    }
    if !response.cancel_reason.is_empty() {
        line += &format!(" ({})", response.cancel_reason);
    }
    for event in &response.events {
        line += &format!(" {}", event_text(event));
    }
    line
}

fn event_text(event: &Event) -> String {
    let kv = event.kv.as_ref().expect("an event has a key");
    let text = |bytes: &Bytes| String::from_utf8_lossy(bytes).into_owned();
    let before = event
        .prev_kv
        .as_ref()
        .map(|before| format!("<{}", text(&before.value)));
    let sign = if event.r#type == 1 { "-" } else { "=" };
    let key = text(&kv.key);
    let value = text(&kv.value);
    format!(
        "{key}{sign}{value}{}@{}",
        before.unwrap_or_default(),
        kv.mod_revision
    )
}

fn txn_of_three() -> TxnRequest {
    txn(
        [],
        [
            op(put("w/2", "a")),
            op(put("w/3", "b")),
            op(delete("w/1", "")),
        ],
        [],
    )
}

fn do_txn(catalog: &mut Catalog) -> Changes {
    let mut write = catalog.write();
    write
        .txn(&txn_of_three())
        .expect("the operations do not overlap");
    write.end()
}

#[test]
fn changes_of_one_revision_are_sent_together() {
    let mut watched = WatchedCatalog::default();
    watched.create(create("w/", "w0"));
    watched.put("w/1", "x");
    watched.put("w/1", "y");
    watched.put("other", "y");
    watched.apply(do_txn);
    assert!(!watched.stream.has_unsynced());
    watched.assert_sent(&[
        "@1 #0 created",
        "@2 #0 w/1=x@2",
        "@3 #0 w/1=y@3",
        "@5 #0 w/2=a@5 w/3=b@5 w/1-@5",
    ]);

    // Watchers of old revisions receive all events at once, with the current revision in the
    // header.
    watched.create(WatchCreateRequest {
        start_revision: 3,
        prev_kv: true,
        ..create("w/", "w0")
    });
    for filter in [0, 1] {
        watched.create(WatchCreateRequest {
            start_revision: 2,
            filters: vec![filter],
            ..create("w/", "w0")
        });
    }
    assert!(watched.stream.has_unsynced());
    watched.catch_up();
    assert!(!watched.stream.has_unsynced());
    watched.assert_sent(&[
        "@5 #1 created",
        "@5 #2 created",
        "@5 #3 created",
        "@5 #1 w/1=y<x@3 w/2=a@5 w/3=b@5 w/1-<y@5",
        "@5 #2 w/1-@5",
        "@5 #3 w/1=x@2 w/1=y@3 w/2=a@5 w/3=b@5",
    ]);
    watched.apply(|catalog| do_delete(catalog, "w/", "w0"));
    watched.assert_sent(&[
        "@6 #0 w/2-@6 w/3-@6",
        "@6 #1 w/2-<a@6 w/3-<b@6",
        "@6 #2 w/2-@6 w/3-@6",
    ]);
}

#[test]
fn a_watcher_can_start_at_a_future_revision() {
    let mut watched = WatchedCatalog::default();
    watched.create(WatchCreateRequest {
        start_revision: 4,
        ..create("a", "")
    });
    for value in ["2", "3", "4", "5"] {
        watched.put("a", value);
    }
    assert_eq!(
        lines(&mut watched),
        ["@1 #0 created", "@4 #0 a=4@4", "@5 #0 a=5@5"]
    );
}

#[test]
fn watch_ids_are_assigned_as_in_etcd() {
    let mut watched = WatchedCatalog::default();
    let with_id = |watch_id| WatchCreateRequest {
        watch_id,
        ..create("k", "")
    };
    watched.create(with_id(5));
    watched.create(with_id(0));
    watched.create(with_id(5));
    watched.cancel(5);
    watched.cancel(77);
    watched.create(with_id(0));
    watched.create(with_id(2));
    watched.create(with_id(0));
    watched.send(WatchRequestUnion::Progress(WatchProgressRequest {}));
    watched.assert_sent(&[
        "@1 #5 created",
        "@1 #0 created",
        "@1 #-1 created canceled (mvcc: duplicate watch ID provided on the WatchStream)",
        "@1 #5 canceled",
        "@1 #1 created",
        "@1 #2 created",
        "@1 #3 created",
        "@1 #-1",
    ]);
}

#[test]
fn watch_ranges_are_interpreted_as_in_etcd() {
    let mut watched = WatchedCatalog::default();
    watched.create(create("y5", "y1"));
    watched.create(create("", ""));
    watched.create(create("", "\0"));
    watched.put("zzz", "1");
    watched.put("\0", "2");
    let refused = "@1 #-1 created canceled (mvcc: watcher range is empty)";
    watched.assert_sent(&[
        refused,
        "@1 #0 created",
        "@1 #1 created",
        "@2 #1 zzz=1@2",
        "@3 #0 \0=2@3",
        "@3 #1 \0=2@3",
    ]);
    let denied = WatchStream::deny(&Error::PermissionDenied, &watched.catalog, &member());
    let reason = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";
    assert_eq!(line(&denied), format!("@3 #-1 created canceled ({reason})"));
}

#[test]
fn a_watcher_from_a_negative_revision_is_refused() {
    let mut watched = WatchedCatalog::default();
    watched.put("a", "1");
    watched.create(WatchCreateRequest {
        start_revision: -1,
        ..create("a", "")
    });
    watched.catch_up();
    let compacted = Error::Compacted;
    assert_eq!(
        lines(&mut watched),
        [format!("@2 #-1 created canceled ({compacted})")]
    );
}

#[test]
fn a_watcher_of_a_compacted_revision_is_canceled() {
    let mut watched = WatchedCatalog::default();
    for value in ["2", "3", "4", "5"] {
        watched.put("a", value);
    }
    let from = |start_revision| WatchCreateRequest {
        start_revision,
        prev_kv: true,
        ..create("a", "")
    };
    watched.create(create("other", ""));
    watched.cancel(0);
    assert_eq!(lines(&mut watched), ["@5 #0 created", "@5 #0 canceled"]);
    watched.catalog.compact(4).expect("the revision exists");
    watched.create(from(3));
    watched.create(from(4));
    watched.create(from(5));
    watched.catch_up();
    watched.assert_sent(&[
        "@5 #1 created",
        "@5 #2 created",
        "@5 #3 created",
        "@0 #1 canceled compacted 4",
        "@5 #2 a=4@4 a=5<4@5",
        "@5 #3 a=5<4@5",
    ]);
    // The ID of a canceled watcher is free after the client cancels it, too.
    watched.create(WatchCreateRequest {
        watch_id: 1,
        ..create("a", "")
    });
    watched.cancel(1);
    watched.put("a", "6");
    let taken = "mvcc: duplicate watch ID provided on the WatchStream";
    watched.assert_sent(&[
        &format!("@5 #-1 created canceled ({taken})"),
        "@5 #1 canceled",
        "@6 #2 a=6<5@6",
        "@6 #3 a=6<5@6",
    ]);
}

#[test]
fn a_response_contains_at_most_a_thousand_revisions() {
    let mut watched = WatchedCatalog::default();
    let puts = 2 * MAX_WATCH_REVISIONS + 1;
    for number in 0..puts {
        watched.put(if number % 2 == 0 { "a" } else { "b" }, "");
        watched.put("other", "");
    }
    watched.create(WatchCreateRequest {
        start_revision: 1,
        ..create("a", "c")
    });
    let mut batches = Vec::new();
    while watched.stream.has_unsynced() {
        watched.responses.clear();
        watched.catch_up();
        batches.extend(
            watched
                .responses
                .iter()
                .map(|response| response.events.len()),
        );
    }
    assert_eq!(batches, [MAX_WATCH_REVISIONS, MAX_WATCH_REVISIONS, 1]);
    watched.responses.clear();
    watched.put("b", "x");
    assert_eq!(watched.responses.len(), 1);
}

#[test]
fn large_responses_are_fragmented_on_request() {
    let mut watched = WatchedCatalog::default();
    let value = "v".repeat(600_000);
    for key in ["a", "b", "c", "d", "e", "f", "g"] {
        watched.put(key, &value);
    }
    for fragment in [false, true] {
        watched.create(WatchCreateRequest {
            start_revision: 1,
            fragment,
            ..create("a", "z")
        });
    }
    watched.responses.clear();
    watched.catch_up();
    let sizes: Vec<(i64, usize, bool)> = watched
        .responses
        .iter()
        .map(|response| (response.watch_id, response.events.len(), response.fragment))
        .collect();
    assert_eq!(
        sizes,
        [(0, 7, false), (1, 3, true), (1, 3, true), (1, 1, false)]
    );
    for response in &watched.responses[1..] {
        assert!(response.encoded_len() < WATCH_FRAGMENT_BYTES);
    }
    // Another event would exceed the size of a fragment.
    let mut first = watched.responses[1].clone();
    first.events.push(watched.responses[2].events[0].clone());
    assert!(first.encoded_len() >= WATCH_FRAGMENT_BYTES);
}

#[test]
fn only_idle_watchers_receive_progress_notifications() {
    let progress = |watched: &mut WatchedCatalog| {
        watched.responses.clear();
        let responses = &mut watched.responses;
        let mut push = |response| responses.push(response);
        watched
            .stream
            .notify_progress(&watched.catalog, &member(), &mut push);
        lines(watched)
    };
    let mut watched = WatchedCatalog::default();
    for (key, progress_notify) in [("a", true), ("b", true), ("c", false)] {
        watched.create(WatchCreateRequest {
            progress_notify,
            ..create(key, "")
        });
    }
    watched.create(WatchCreateRequest {
        progress_notify: true,
        start_revision: 1,
        ..create("d", "")
    });
    watched.put("a", "");
    assert_eq!(progress(&mut watched), ["@2 #1"]);
    assert_eq!(progress(&mut watched), ["@2 #0", "@2 #1"]);
    watched.catch_up();
    assert_eq!(progress(&mut watched), ["@2 #0", "@2 #1", "@2 #3"]);
}

#[test]
fn progress_is_told_only_when_no_watcher_misses_a_change() {
    let progress = |watched: &mut WatchedCatalog| {
        watched.responses.clear();
        watched.send(WatchRequestUnion::Progress(WatchProgressRequest {}));
        lines(watched)
    };
    let from = |start_revision| WatchCreateRequest {
        start_revision,
        ..create("a", "")
    };
    let mut watched = WatchedCatalog::default();
    assert!(progress(&mut watched).is_empty(), "there is no watcher");
    watched.put("a", "1");
    watched.create(from(0));
    assert_eq!(progress(&mut watched), ["@2 #-1"]);
    watched.create(from(1));
    assert!(progress(&mut watched).is_empty(), "one has to catch up");
    watched.catch_up();
    assert_eq!(progress(&mut watched), ["@2 #-1"]);
    watched.create(from(3));
    assert!(progress(&mut watched).is_empty(), "one begins later");
    watched.put("b", "1");
    assert_eq!(progress(&mut watched), ["@3 #-1"]);
}

#[test]
fn a_stream_has_a_maximum_number_of_watchers() {
    let mut watched = WatchedCatalog::default();
    for _ in 0..MAX_WATCHERS {
        watched.create(create("a", ""));
    }
    assert!(watched.responses.iter().all(|response| !response.canceled));
    watched.responses.clear();
    watched.create(create("a", ""));
    assert_eq!(
        lines(&mut watched),
        ["@1 #-1 created canceled (too many watchers on the stream)"]
    );
}

#[test]
fn a_watcher_survives_the_restore_of_a_snapshot() {
    let mut watched = WatchedCatalog::default();
    watched.create(create("a", ""));
    watched.put("a", "2");
    watched.responses.clear();
    // The member lags, and receives the later puts in a snapshot.
    let mut leader = watched.catalog.clone();
    for value in ["3", "4", "5"] {
        do_put(&mut leader, "a", value);
    }
    watched.catalog = Catalog::decode(&leader.encode()).expect("the image is valid");
    watched.stream.after_restore(&watched.catalog);
    watched.catch_up();
    assert_eq!(lines(&mut watched), ["@5 #0 a=3@3 a=4@4 a=5@5"]);
    leader.compact(5).expect("the revision exists");
    do_put(&mut leader, "a", "6");
    do_put(&mut leader, "a", "7");
    leader.compact(7).expect("the revision exists");
    watched.catalog = leader;
    watched.stream.after_restore(&watched.catalog);
    watched.catch_up();
    assert_eq!(lines(&mut watched), ["@0 #0 canceled compacted 7"]);
}

#[test]
fn a_revoked_lease_deletes_its_keys_in_key_order() {
    let mut watched = WatchedCatalog::default();
    watched
        .catalog
        .grant_lease(9, 60, 2)
        .expect("it does not exist yet");
    watched.create(create("b", "d"));
    for key in ["c", "b"] {
        watched.apply(|catalog| {
            let mut write = catalog.write();
            let leased = PutRequest {
                lease: 9,
                ..put(key, "1")
            };
            write.put(&leased).expect("the lease exists");
            write.end()
        });
    }
    watched.apply(|catalog| catalog.revoke_lease(9, None).expect("it exists"));
    watched.assert_sent(&[
        "@1 #0 created",
        "@2 #0 c=1@2",
        "@3 #0 b=1@3",
        "@4 #0 b-@4 c-@4",
    ]);
}
