//! The JSON of etcd's gateway. Recorded messages are decoded and encoded again, byte for byte.

use glassraft_base::etcd_api::gateway::{self, MessageSchema, error_json, http_status};
use glassraft_base::etcd_api::{Error, Request};
use glassraft_tests::calls::any_call;
use glassraft_tests::recorded::{self, Call};
use glassraft_tests::recordings::Random;
use serde_json::{Value, json};

#[test]
fn recorded_responses_are_reencoded_byte_for_byte() {
    let mut count = 0;
    for call in recorded::calls() {
        let message = match (&*call.path, gateway::call_for_path(&call.path)) {
            (gateway::WATCH_PATH, _) => None,
            (_, Some(number)) => MessageSchema::of_response(number),
            _ => continue,
        };
        for response in call
            .responses
            .iter()
            .filter(|text| is_complete_response(text))
        {
            let name = &call.name;
            let result = response.strip_prefix("{\"result\":");
            let text = result.map_or(&response[..], |rest| &rest[..rest.len() - 1]);
            let message = message.unwrap_or_else(MessageSchema::of_watch_response);
            let bytes = message.proto_from_json(text).expect(name);
            assert_eq!(message.json_from_proto(&bytes), text, "{name}");
            count += 1;
        }
    }
    assert!(count > 250, "{count}");
}

/// Whether a response is a message, and no error.
fn is_complete_response(text: &str) -> bool {
    text.ends_with('}') && !is_error(text)
}

/// Whether a response is an error, on a stream or elsewhere.
fn is_error(text: &str) -> bool {
    text.starts_with("{\"error\"") || text.starts_with("{\"code\"")
}

#[test]
fn recorded_requests_can_be_reencoded() {
    let mut count = 0;
    let calls = recorded::calls().into_iter();
    for call in calls.filter(|call| gateway::call_for_path(&call.path).is_some()) {
        let Ok(request) = gateway::request_for_path(&call.path, &call.request) else {
            let refused = ["bad-json", "bad-base64", "enum-bad"];
            assert!(refused.contains(&&*call.name), "{}", call.name);
            continue;
        };
        let again = gateway::parse_request(request.number(), &gateway::request_json(&request));
        assert_eq!(again, Ok(request), "{}", call.name);
        count += 1;
    }
    for call in recorded::calls()
        .iter()
        .filter(|call| call.path == "/v3/watch")
    {
        for message in call.stream.iter().filter(|message| **message != "{oops") {
            let request = gateway::parse_watch_request(message).expect(&call.name);
            let again = gateway::parse_watch_request(&gateway::stream_request_json(&request));
            assert_eq!(again, Ok(request), "{}", call.name);
            count += 1;
        }
    }
    assert!(count > 300, "{count}");
}

#[test]
fn random_requests_can_be_reencoded() {
    let mut random = Random::new(4);
    for _ in 0..2_000 {
        let request = any_call(&mut random);
        let text = gateway::request_json(&request);
        let again = gateway::parse_request(request.number(), &text);
        assert_eq!(again, Ok(request), "{text}");
    }
}

#[test]
fn parse_errors_have_a_message_and_a_path() {
    let cases = [
        (
            "kv/put",
            r#"{"key":"%%%"}"#,
            "key: illegal base64 data at input byte 0",
        ),
        (
            "kv/put",
            r#"{"key":"_-8="}"#,
            "key: illegal base64 data at input byte 0",
        ),
        (
            "kv/put",
            r#"{"key":"YQ"}"#,
            "key: illegal base64 data at input byte 0",
        ),
        (
            "kv/put",
            r#"{"key":"Y Q=="}"#,
            "key: illegal base64 data at input byte 1",
        ),
        (
            "kv/put",
            r#"{"key":5}"#,
            "key: json: cannot unmarshal number into Go value of type []uint8",
        ),
        (
            "kv/put",
            r#"{"lease":1.5}"#,
            "lease: json: cannot unmarshal number 1.5 into Go value of type int64",
        ),
        (
            "kv/put",
            r#"{"lease":true}"#,
            "lease: json: cannot unmarshal bool into Go value of type int64",
        ),
        (
            "kv/put",
            r#"{"lease":"99999999999999999999"}"#,
            "lease: json: cannot unmarshal number 99999999999999999999 into Go value of type int64",
        ),
        (
            "kv/put",
            r#"{"prev_kv":"true"}"#,
            "prev_kv: json: cannot unmarshal string into Go value of type bool",
        ),
        (
            "kv/put",
            "[]",
            "json: cannot unmarshal array into Go value of type map[string]json.RawMessage",
        ),
        (
            "kv/range",
            r#"{"sortOrder":2.5}"#,
            "sort_order: json: cannot unmarshal number 2.5 into Go value of type \
             etcdserverpb.RangeRequest_SortOrder",
        ),
        (
            "kv/txn",
            r#"{"success":{}}"#,
            "success: json: cannot unmarshal object into Go value of type []json.RawMessage",
        ),
        (
            "kv/txn",
            r#"{"success":[{},{"requestPut":{"key":7}}]}"#,
            "success[1].request_put.key: json: cannot unmarshal number into Go value of type []uint8",
        ),
        ("kv/nope", "{}", "Not Found"),
        ("kv/put", "{bad", "key must be a string at line 1 column 2"),
    ];
    for (path, text, wanted) in cases {
        let error = gateway::request_for_path(&format!("/v3/{path}"), text).expect_err(text);
        assert_eq!(error.to_string(), wanted, "{text}");
    }
}

#[test]
fn unusual_but_valid_json_is_accepted() {
    let same = |path: &str, one: &str, other: &str| {
        let read = |text| gateway::request_for_path(&format!("/v3/{path}"), text).expect(text);
        assert_eq!(read(one), read(other), "{one}");
    };
    for (one, other) in [
        ("", "{}"),
        ("null", "{}"),
        (r#"{"key":null,"prev_kv":null,"lease":null}"#, "{}"),
        (r#"{"nope":[1,{"key":2}]}"#, "{}"),
        (r#"{"key":"YQ==","key":"Yg=="}"#, r#"{"key":"Yg=="}"#),
        (r#"{"key":"YR=="}"#, r#"{"key":"YQ=="}"#),
        (r#"{"key":"Y\nQ==\n"}"#, r#"{"key":"YQ=="}"#),
        (
            r#"{"lease":"7","prevKv":true}"#,
            r#"{"lease":7,"prev_kv":true}"#,
        ),
        (
            r#"{"lease":"-9223372036854775808"}"#,
            r#"{"lease":-9223372036854775808}"#,
        ),
    ] {
        same("kv/put", one, other);
    }
    same(
        "kv/range",
        r#"{"sort_order":2}"#,
        r#"{"sort_order":"DESCEND"}"#,
    );
    same("kv/range", r#"{"sort_order":7}"#, r#"{"sortOrder":7}"#);
    same("kv/range", r#"{"sort_order":"UP"}"#, "{}");
    same("kv/txn", r#"{"success":null}"#, "{}");
    same(
        "kv/txn",
        r#"{"success":[{"request_put":null}]}"#,
        r#"{"success":[{}]}"#,
    );
    // An empty alternative of a `oneof` is preserved.
    let compare = r#"{"compare":[{"version":"0"}]}"#;
    let request = gateway::request_for_path("/v3/kv/txn", compare).expect("it is right");
    assert_eq!(gateway::request_json(&request), compare);
}

#[test]
fn paths_of_older_api_versions_are_accepted() {
    for (path, number) in Request::PATHS {
        assert_eq!(gateway::call_for_path(path), Some(*number));
        assert_eq!(
            gateway::call_for_path(&path.replace("/v3/", "/v3beta/")),
            Some(*number)
        );
    }
    assert_eq!(
        gateway::call_for_path("/v3/kv/lease/revoke"),
        gateway::call_for_path("/v3/lease/revoke")
    );
    for path in [
        "/v3/kv/nope",
        "/v3alpha/kv/range",
        "/v3",
        "",
        "/v3/kv/lease/grant",
    ] {
        assert_eq!(gateway::call_for_path(path), None, "{path}");
    }
}

/// Errors that no member here returns: there is one version of etcd, and no proxy.
const UNUSED: [&str; 9] = [
    "etcdserver: invalid client api version",
    "etcdserver: cluster ID mismatch",
    "etcdserver: wrong downgrade target version format",
    "etcdserver: invalid downgrade target version",
    "etcdserver: cluster version not found during downgrade",
    "etcdserver: cluster has a downgrade job in progress",
    "etcdserver: no inflight downgrade job",
    // Etcd itself sends the texts of Go's errors.
    "etcdserver: request canceled",
    "etcdserver: context deadline exceeded",
];

#[test]
fn errors_have_etcds_codes_and_messages() {
    let recorded: Vec<Value> =
        serde_json::from_str(include_str!("recordings/errors.json")).expect("it is JSON");
    assert!(recorded.len() > 60);
    for entry in recorded {
        let text = entry["text"].as_str().expect("an error has a text");
        let error = Error::ALL.iter().find(|error| error.message() == text);
        // A server loses the code of this one.
        let is_known = error.is_some_and(|error| {
            error.code().name() == entry["grpc"] || *error == Error::NotEnoughStarted
        });
        assert!(is_known || UNUSED.contains(&text), "{entry}");
    }
}

#[test]
fn recorded_errors_are_reencoded_byte_for_byte() {
    let mut seen = 0;
    for Call {
        name,
        responses,
        status,
        ..
    } in recorded::calls()
    {
        for response in responses.iter().filter(|text| is_error(text)) {
            let body: Value = serde_json::from_str(response).expect(&name);
            let is_line = body["error"].is_object();
            let reported = if is_line { &body["error"] } else { &body };
            let code = &reported["code"];
            let message = &reported["message"];
            let same = |error: &&Error| {
                json!(error.message()) == *message && json!(error.code() as u8) == *code
            };
            let Some(error) = Error::ALL.iter().find(same) else {
                continue;
            };
            let written = if is_line {
                gateway::stream_error_json(error)
            } else {
                error_json(error)
            };
            assert_eq!(written, *response, "{name}");
            if status != 0 {
                assert_eq!(u64::from(http_status(error.code())), status, "{name}");
            }
            seen += 1;
        }
    }
    assert!(seen > 60, "{seen}");
}
