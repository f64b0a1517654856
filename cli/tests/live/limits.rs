//! Messages that are larger than a node takes.

use etcd_client::{Client, Error};
use glassraft_base::etcd_api::MAX_CLIENT_SEND_BYTES;

use super::process::{Live, post};

const MIB: usize = 1024 * 1024;

/// The code and the text of an error.
fn status<T: std::fmt::Debug>(result: Result<T, Error>) -> (i32, String) {
    match result {
        Err(Error::GRpcStatus(status)) => (status.code() as i32, status.message().to_owned()),
        other => panic!("{other:?}"),
    }
}

fn too_large(bytes: usize) -> String {
    format!("grpc: received message larger than max ({bytes} vs. {MAX_CLIENT_SEND_BYTES})")
}

/// Recorded with etcd 3.7.4. `OutOfRange` would mean a compacted revision.
#[tokio::test]
async fn a_message_that_is_too_large_is_refused_with_the_code_of_etcd() {
    let live = Live::start(&["--nodes", "1"]);
    live.act("until leader");
    let mut client = Client::connect(live.urls(), None)
        .await
        .expect("the addresses are valid");
    let text = |bytes| "x".repeat(bytes);
    let put = client.put("k", text(3 * MIB / 2), None).await;
    let refused = (3, "etcdserver: request is too large".to_owned());
    assert_eq!(status(put), refused);
    for bytes in [2 * MIB, 3 * MIB, 4 * MIB, 5 * MIB, 20 * MIB] {
        let larger = client.put("k", text(bytes), None).await;
        assert_eq!(status(larger), (8, too_large(bytes + 8)));
    }
    let watch = client.watch(text(5 * MIB), None).await;
    let watched = watch.expect("a stream").message().await;
    assert_eq!(status(watched), (8, too_large(5 * MIB + 10)));
    client.put("k", "1", None).await.expect("a leader");
}

/// Recorded with etcd 3.7.4, but for the two largest.
#[test]
fn the_json_gateway_has_the_same_limit() {
    let live = Live::start(&["--nodes", "1"]);
    live.act("until leader");
    // Three bytes are `AAAA` in JSON.
    let value = |bytes: usize| "A".repeat(bytes / 3 * 4);
    let call = |path: &str, body: &str| {
        let url = format!("{}{path}", live.urls()[0]);
        let answer = post(&url, &[], body).expect("n1 is up");
        (answer.status, answer.text)
    };
    let put = |bytes| {
        call(
            "/v3/kv/put",
            &format!(r#"{{"key":"aw==","value":"{}"}}"#, value(bytes)),
        )
    };
    let refused = |code: u8, text: &str| format!(r#"{{"code":{code},"message":"{text}"}}"#);
    assert_eq!(put(1_500_000).0, 200);
    let above_entry = refused(3, "etcdserver: request is too large");
    assert_eq!(put(1_600_002), (400, above_entry));
    for bytes in [2_200_002, 3_000_000, 6_000_000] {
        let above_message = refused(8, &too_large(bytes + 8));
        assert_eq!(put(bytes), (429, above_message));
    }
    let above_body = refused(8, "glassraft: the request body is larger than 16 MiB");
    // The second is more than the buffers of a connection hold beyond the limit.
    for bytes in [15_000_000, 60_000_000] {
        assert_eq!(put(bytes), (429, above_body.clone()));
    }

    let watch = format!(r#"{{"create_request":{{"key":"{}"}}}}"#, value(3_000_000));
    let above_message = refused(8, &too_large(3_000_010));
    let error = format!(r#"{{"error":{above_message}}}"#);
    assert_eq!(call("/v3/watch", &watch), (429, error));
    let lock = format!(r#"{{"name":"{}"}}"#, value(3_000_000));
    let refusal = refused(8, &too_large(3_000_005));
    assert_eq!(call("/v3/lock/lock", &lock), (429, refusal));
}

#[test]
fn the_lab_takes_a_line_of_several_megabytes() {
    let live = Live::start(&["--nodes", "1"]);
    let (output, exit) = live.lab(&format!("echo {}", "a".repeat(3_000_000)));
    assert_eq!((output.len(), exit), (3_000_001, 0));
}
