//! Many clients, and a leader that dies again and again.

use std::time::{Duration, Instant};

use etcd_client::{Client, ConnectOptions};

use super::process::Live;

/// How long the clients work; five minutes with `GLASSRAFT_LIVE_SECONDS=300`.
const SECONDS: u64 = 30;

/// A client that has no answer by then asks again.
const TIMEOUT: Duration = Duration::from_secs(3);

/// A client that counts in a key of its own, and reads that of another client. Returns the last number that
/// was acknowledged.
async fn count(urls: Vec<String>, number: usize, until: Instant) -> u64 {
    let options = ConnectOptions::new().with_timeout(TIMEOUT);
    let mut client = Client::connect(urls, Some(options))
        .await
        .expect("the addresses are valid");
    let mut next = 1;
    let mut acknowledged = 0;
    while Instant::now() < until {
        if client
            .put(format!("/count/{number}"), next.to_string(), None)
            .await
            .is_ok()
        {
            acknowledged = next;
        }
        next += 1;
        let other = format!("/count/{}", (number + 1) % 10);
        let _unavailable = client.get(other, None).await;
    }
    acknowledged
}

#[tokio::test(flavor = "multi_thread")]
async fn no_acknowledged_write_is_lost_while_leaders_die() {
    let seconds = std::env::var("GLASSRAFT_LIVE_SECONDS")
        .map_or(SECONDS, |text| text.parse().expect("a number of seconds"));
    let file = std::env::temp_dir().join(format!("glassraft-faults-{}.jsonl", std::process::id()));
    let _from_an_earlier_run = std::fs::remove_file(&file);
    let record = file.to_str().expect("the path is UTF-8");
    let live = Live::start(&["--nodes", "3", "--network", "visible", "--record", record]);
    let until = Instant::now() + Duration::from_secs(seconds);
    let clients: Vec<_> = (0..10)
        .map(|number| tokio::spawn(count(live.urls(), number, until)))
        .collect();
    while Instant::now() + Duration::from_secs(5) < until {
        live.act("sleep 5");
        live.act("until leader");
        live.act("kill leader");
        live.act("sleep 5");
        live.act("restart all");
    }
    let mut acknowledged = Vec::new();
    for client in clients {
        acknowledged.push(client.await.expect("a client does not panic"));
    }
    live.act("until quiet");
    let mut client = Client::connect(live.urls(), None)
        .await
        .expect("the addresses are valid");
    for (number, least) in acknowledged.into_iter().enumerate() {
        let key = format!("/count/{number}");
        let read = client.get(key, None).await.expect("the cluster is quiet");
        let value: u64 = read.kvs()[0]
            .value_str()
            .expect("a number")
            .parse()
            .expect("a number");
        assert!(value >= least, "client {number}: {value} < {least}");
        assert!(least > 0, "client {number} was never answered");
    }
    // All promises are judged, linearizability among them.
    live.act("expect no promise is broken");
    drop(live);
    // The recording gives the same events, or the process would not start.
    let again = Live::start_again(record);
    again.act("expect no promise is broken");
    drop(again);
    std::fs::remove_file(&file).expect("the file is there");
}
