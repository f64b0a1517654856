//! Neither a password nor a token of a client reaches those who only watch.

use etcd_client::{Client, ConnectOptions};
use serde_json::{Value, json};

use super::process::{Live, post};

const PASSWORD: &str = "correct-horse";
const TYPED: &str = "battery-staple";

/// Adds `root` through a real client and `ann` through the console, and enables authentication.
async fn add_users(live: &Live) {
    let mut client = Client::connect(live.urls(), None).await.expect("a client");
    client
        .user_add("root", PASSWORD, None)
        .await
        .expect("a user");
    live.act(&format!("SECRET={TYPED}; etcdctl user add ann:$SECRET"));
    live.act("etcdctl user grant-role root root; etcdctl auth enable");
}

/// Posts to the gateway of the first node.
fn call(live: &Live, path: &str, token: &str, body: &Value) -> Value {
    let url = format!("{}/v3/{path}", live.urls()[0]);
    let answer = post(&url, &[("Authorization", token)], &body.to_string());
    serde_json::from_str(&answer.expect("the node answers").text).expect("JSON")
}

fn log_in(live: &Live, name: &str, password: &str) -> Option<String> {
    let body = json!({"name": name, "password": password});
    let answer = call(live, "auth/authenticate", "", &body);
    Some(answer["token"].as_str()?.to_owned())
}

fn can_write(live: &Live, token: &str) -> bool {
    call(live, "kv/put", token, &json!({"key": "YQ=="}))["header"].is_object()
}

/// The first message of a stream, which has the whole run so far.
fn first_message(address: &str) -> String {
    let (mut socket, _) = tungstenite::connect(address).expect("the process answers");
    let message = socket.read().expect("a message");
    message.into_text().expect("a text").to_string()
}

/// All that a watcher can get.
fn published(live: &Live) -> String {
    let stream = first_message(&live.address("/live").replacen("http", "ws", 1));
    stream + &live.get("/run.json").text
}

/// The values of a field, wherever it is in JSON without spaces.
fn values_of<'a>(field: &str, text: &'a str) -> Vec<&'a str> {
    let parts = text
        .split(&format!("\"{field}\":\""))
        .skip(1)
        .collect::<Vec<_>>();
    parts
        .iter()
        .filter_map(|rest| rest.split('"').next())
        .collect()
}

#[tokio::test]
async fn a_watcher_learns_nothing_with_which_to_log_in() {
    let folder = tempfile::tempdir().expect("a folder");
    let record = folder.path().join("run.jsonl").display().to_string();
    let live = Live::start(&["--nodes", "1", "--record", &record]);
    add_users(&live).await;
    let token = log_in(&live, "root", PASSWORD).expect("the password is right");
    assert!(can_write(&live, &token));
    assert!(log_in(&live, "ann", TYPED).is_some());
    assert_eq!(log_in(&live, "ann", "mistyped-secret"), None);
    assert!(!can_write(&live, "foreign-token"));
    live.act(&format!("etcdctl --user root:{PASSWORD} put b 2"));

    let seen = published(&live);
    let recorded = std::fs::read_to_string(&record).expect("the recording");
    for secret in [PASSWORD, TYPED, "mistyped-secret", &token, "foreign-token"] {
        assert!(!seen.contains(secret), "{secret} is published");
        assert!(!recorded.contains(secret), "{secret} is recorded");
    }
    let hashes = values_of("password", &seen);
    let tokens = values_of("token", &seen);
    assert!(!hashes.is_empty() && !tokens.is_empty(), "{seen}");
    assert_eq!(log_in(&live, "root", hashes[0]), None);
    assert!(!tokens.iter().any(|known| can_write(&live, known)));
    assert!(
        first_message(&live.stream()).contains(TYPED),
        "the lecturer sees the console"
    );

    // Resuming compares the replay with the recorded checkpoints.
    drop(live);
    let again = Live::start_again(&record);
    let login = ConnectOptions::new().with_user("root", PASSWORD);
    let mut client = Client::connect(again.urls(), Some(login))
        .await
        .expect("the password still works");
    assert_eq!(client.get("b", None).await.expect("a read").kvs().len(), 1);
}

#[tokio::test]
async fn the_passwords_in_a_run_of_an_earlier_release_still_work_but_stay_secret() {
    let folder = tempfile::tempdir().expect("a folder");
    let record = folder.path().join("run.jsonl").display().to_string();
    let scenario = folder.path().join("run.json").display().to_string();
    let live = Live::start(&["--nodes", "1", "--record", &record]);
    add_users(&live).await;
    let saved = live.get("/run.json").text;
    drop(live);
    let recorded = std::fs::read_to_string(&record).expect("the recording");
    let hash = values_of("password", &recorded)[0];
    for (file, text) in [(&record, &recorded), (&scenario, &saved)] {
        std::fs::write(file, text.replace(hash, PASSWORD)).expect("the folder can be written to");
    }
    for again in [Live::start_again(&record), Live::start_saved(&scenario)] {
        assert!(log_in(&again, "root", PASSWORD).is_some());
        assert!(log_in(&again, "ann", TYPED).is_some());
        assert!(!published(&again).contains(PASSWORD));
    }
}

#[test]
fn a_real_cluster_cannot_be_read_without_the_token() {
    let cluster = Live::start(&["--nodes", "1"]);
    cluster.act("etcdctl put shelf dune");
    let attached = Live::start_attached(&cluster.urls());
    for query in ["", "?token=", "?token=wrong"] {
        let address = attached.address(&format!("/live{query}"));
        let refusal = tungstenite::connect(address.replacen("http", "ws", 1)).err();
        assert!(
            matches!(&refusal, Some(tungstenite::Error::Http(answer)) if answer.status() == 401),
            "{query}: {refusal:?}"
        );
    }
    assert!(!first_message(&attached.stream()).is_empty());
}
