//! What kube-apiserver asks of etcd, call by call (kubernetes/apiserver, `pkg/storage/etcd3`).

use std::time::Duration;

use etcd_client::{
    Client, Compare, CompareOp, ConnectOptions, Error, EventType, GetOptions, PutOptions, Txn,
    TxnOp, TxnOpResponse, TxnResponse, WatchOptions, WatchStream,
};

use super::process::Live;

const PREFIX: &str = "/registry/pods/";

/// The key of an object.
fn key(name: &str) -> String {
    format!("{PREFIX}{name}")
}

async fn connect(live: &Live) -> Client {
    let options = ConnectOptions::new().with_require_leader(true);
    let client = Client::connect(live.urls(), Some(options)).await;
    client.expect("the addresses are valid")
}

/// Creates an object that does not exist (`store.go`, `Create`).
async fn create(client: &mut Client, name: &str, value: &str) -> Result<TxnResponse, Error> {
    let is_new = Compare::mod_revision(key(name), CompareOp::Equal, 0);
    let put = TxnOp::put(key(name), value, None);
    client.txn(Txn::new().when([is_new]).and_then([put])).await
}

/// Changes an object that has not changed since this revision, or else reads it (`GuaranteedUpdate`).
async fn update(
    client: &mut Client,
    name: &str,
    revision: i64,
    change: TxnOp,
) -> Result<TxnResponse, Error> {
    let is_same = Compare::mod_revision(key(name), CompareOp::Equal, revision);
    let get = TxnOp::get(key(name), None);
    let txn = Txn::new().when([is_same]).and_then([change]).or_else([get]);
    client.txn(txn).await
}

fn revision(response: &TxnResponse) -> i64 {
    response
        .header()
        .expect("a response has a header")
        .revision()
}

/// The value and the revision that a refused update has read.
fn found(response: &TxnResponse) -> Option<(String, i64)> {
    match response.op_responses().first()? {
        TxnOpResponse::Get(get) => {
            let kv = get.kvs().first()?;
            Some((kv.value_str().ok()?.to_owned(), kv.mod_revision()))
        }
        _ => None,
    }
}

#[tokio::test]
async fn objects_are_created_changed_and_deleted() -> Result<(), Error> {
    let live = Live::start(&["--nodes", "3"]);
    let mut client = connect(&live).await;
    let created = create(&mut client, "a", "1").await?;
    assert!(created.succeeded());
    assert!(!create(&mut client, "a", "2").await?.succeeded());

    let first = revision(&created);
    let put = |value: &str| TxnOp::put(key("a"), value, None);
    assert!(update(&mut client, "a", first, put("2")).await?.succeeded());
    let refused = update(&mut client, "a", first, put("3")).await?;
    assert!(!refused.succeeded());
    let (value, second) = found(&refused).expect("the refused update reads");
    assert_eq!((value.as_str(), second), ("2", first + 1));
    let delete = TxnOp::delete(key("a"), None);
    assert!(update(&mut client, "a", second, delete).await?.succeeded());
    assert_eq!(client.get(key("a"), None).await?.count(), 0);
    Ok(())
}

#[tokio::test]
async fn a_list_has_pages_of_the_same_revision() -> Result<(), Error> {
    let live = Live::start(&["--nodes", "3"]);
    let mut client = connect(&live).await;
    for name in ["a", "b", "c", "d", "e"] {
        create(&mut client, name, "1").await?;
    }
    let end = "/registry/pods0";
    let page = GetOptions::new().with_range(end).with_limit(2);
    let first = client.get(PREFIX, Some(page.clone())).await?;
    // The count is that of all keys, whatever the limit is.
    assert_eq!(
        (first.kvs().len(), first.count(), first.more()),
        (2, 5, true)
    );
    let revision = first.header().expect("a header").revision();
    client.delete(key("e"), None).await?;

    let mut names = Vec::new();
    let mut next = PREFIX.as_bytes().to_vec();
    loop {
        let options = page.clone().with_revision(revision);
        let list = client.get(next, Some(options)).await?;
        let keys = list.kvs().iter().map(|kv| kv.key().to_vec());
        names.extend(keys);
        if !list.more() {
            break;
        }
        next = names.last().expect("a page has keys").clone();
        next.push(0);
    }
    let expected = ["a", "b", "c", "d", "e"].map(|name| key(name).into_bytes());
    assert_eq!(names, expected);
    Ok(())
}

async fn watch(client: &mut Client, from: i64) -> Result<WatchStream, Error> {
    let options = WatchOptions::new()
        .with_prefix()
        .with_prev_key()
        .with_start_revision(from);
    client.watch(PREFIX, Some(options)).await
}

#[tokio::test]
async fn a_cache_gets_each_change_with_the_previous_object_and_progress() -> Result<(), Error> {
    let live = Live::start(&["--nodes", "3"]);
    let mut client = connect(&live).await;
    let created = revision(&create(&mut client, "a", "1").await?);
    let mut events = watch(&mut client, created).await?;
    client.put(key("a"), "2", None).await?;
    client.delete(key("a"), None).await?;
    let mut seen = Vec::new();
    while seen.len() < 3 {
        let response = events.message().await?.expect("the stream is open");
        for event in response.events() {
            let kv = event.kv().expect("an event has a key");
            let before = event.prev_kv().map(|prev| prev.value().to_vec());
            seen.push((event.event_type(), kv.mod_revision() - created, before));
        }
    }
    let before = |value: &str| Some(value.as_bytes().to_vec());
    assert_eq!(
        seen,
        [
            (EventType::Put, 0, None),
            (EventType::Put, 1, before("1")),
            (EventType::Delete, 2, before("2")),
        ]
    );
    // A consistent read from the cache asks how far the watch has come.
    events.request_progress().await?;
    let progress = events.message().await?.expect("the stream is open");
    assert_eq!((progress.watch_id(), progress.events().len()), (-1, 0));
    let header = progress.header().expect("a header");
    assert_eq!(header.revision(), created + 2);
    Ok(())
}

#[tokio::test]
async fn old_revisions_are_compacted_by_one_server_at_a_time() -> Result<(), Error> {
    const KEY: &str = "compact_rev_key";
    let live = Live::start(&["--nodes", "3"]);
    let mut client = connect(&live).await;
    for value in ["1", "2", "3"] {
        client.put(key("a"), value, None).await?;
    }
    let newest = client
        .get(key("a"), None)
        .await?
        .header()
        .expect("a header")
        .revision();
    // `compact.go`: only the server that changes the key compacts.
    let txn = || {
        let is_first = Compare::version(KEY, CompareOp::Equal, 0);
        let put = TxnOp::put(KEY, newest.to_string(), None);
        let get = TxnOp::get(KEY, None);
        Txn::new().when([is_first]).and_then([put]).or_else([get])
    };
    assert!(client.txn(txn()).await?.succeeded());
    assert!(!client.txn(txn()).await?.succeeded());
    client.compact(newest, None).await?;
    let old = GetOptions::new().with_revision(newest - 1);
    let error = client
        .get(key("a"), Some(old))
        .await
        .expect_err("it is compacted");
    // The server maps errors by their text.
    let text = "etcdserver: mvcc: required revision has been compacted";
    assert!(error.to_string().contains(text), "{error}");
    let status = client.status().await?;
    assert_eq!(status.version(), "3.7.4");
    Ok(())
}

#[tokio::test]
async fn events_expire_with_their_lease() -> Result<(), Error> {
    let live = Live::start(&["--nodes", "3"]);
    let mut client = connect(&live).await;
    let lease = client.lease_grant(2, None).await?.id();
    let mut changes = watch(&mut client, 1).await?;
    for name in ["a", "b"] {
        let options = PutOptions::new().with_lease(lease);
        client.put(key(name), "1", Some(options)).await?;
    }
    let mut deleted = 0;
    while deleted < 2 {
        let response = changes.message().await?.expect("the stream is open");
        let events = response.events().iter();
        deleted += events
            .filter(|event| event.event_type() == EventType::Delete)
            .count();
    }
    Ok(())
}

/// A cache follows all changes of an object, while leaders die.
#[tokio::test(flavor = "multi_thread")]
async fn a_cache_misses_nothing_while_leaders_die() -> Result<(), Error> {
    const CHANGES: i64 = 60;
    let live = Live::start(&["--nodes", "3"]);
    let mut client = connect(&live).await;
    let created = revision(&create(&mut client, "a", "0").await?);
    let mut cache = connect(&live).await;
    let follower = tokio::spawn(async move {
        let mut next = created;
        let mut last = String::new();
        // A broken stream is opened again after the last revision that was seen.
        while last != CHANGES.to_string() {
            let Ok(mut events) = watch(&mut cache, next).await else {
                tokio::task::yield_now().await;
                continue;
            };
            while let Ok(Some(response)) = events.message().await {
                for event in response.events() {
                    let kv = event.kv().expect("an event has a key");
                    // Only this object changes, so no revision is missing.
                    assert_eq!(kv.mod_revision(), next);
                    next += 1;
                    last = kv.value_str().expect("a number").to_owned();
                }
                if last == CHANGES.to_string() {
                    break;
                }
            }
        }
    });
    let mut known = created;
    let mut value = 0;
    let mut next_death = 10;
    while value < CHANGES {
        if value >= next_death {
            next_death += 20;
            live.act("until leader");
            live.act("kill leader");
            live.act("restart all");
        }
        let put = TxnOp::put(key("a"), (value + 1).to_string(), None);
        match update(&mut client, "a", known, put).await {
            Ok(response) if response.succeeded() => {
                known = revision(&response);
                value += 1;
            }
            // An attempt with an unknown outcome may have succeeded.
            Ok(response) => {
                let (read, revision) = found(&response).expect("the object is there");
                known = revision;
                value = read.parse().expect("a number");
            }
            Err(_) => tokio::time::sleep(Duration::from_millis(10)).await,
        }
    }
    follower.await.expect("the cache has seen every change");
    live.act("expect no promise is broken");
    Ok(())
}

/// Repeats a call until it succeeds, as kube-apiserver's callers do.
async fn eventually<T>(mut call: impl AsyncFnMut() -> Result<T, Error>) -> T {
    const ATTEMPTS: u32 = 2_000;
    for _ in 1..ATTEMPTS {
        if let Ok(response) = call().await {
            return response;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    call().await.expect("the call succeeds in the end")
}

/// Creating, listing, leases and compaction, while leaders die.
#[tokio::test(flavor = "multi_thread")]
async fn every_call_succeeds_again_after_a_leader_died() {
    let live = Live::start(&["--nodes", "3"]);
    let mut client = connect(&live).await;
    for round in 1..=3 {
        live.act("until leader");
        live.act("kill leader");
        let name = format!("pod-{round}");
        // An attempt without a response may have created it.
        eventually(async || create(&mut client, &name, "1").await).await;
        let lease = eventually(async || client.lease_grant(60, None).await).await;
        let event = format!("/registry/events/{round}");
        let options = PutOptions::new().with_lease(lease.id());
        eventually(async || client.put(event.as_str(), "1", Some(options.clone())).await).await;
        let page = GetOptions::new()
            .with_range("/registry/pods0")
            .with_limit(2);
        let list = eventually(async || client.get(PREFIX, Some(page.clone())).await).await;
        assert_eq!((list.count(), list.more()), (round, round > 2));
        let revision = list.header().expect("a header").revision();
        eventually(async || match client.compact(revision, None).await {
            // An earlier attempt has already compacted the revision.
            Err(error) if error.to_string().contains("has been compacted") => Ok(()),
            compacted => compacted.map(drop),
        })
        .await;
        live.act("restart all");
    }
    live.act("expect no promise is broken");
}
