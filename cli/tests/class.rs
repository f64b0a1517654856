//! `glassraft class`: what phones can do, and what they cannot.

use std::net::TcpStream;

use glassraft_tests::class_process::ClassProcess;
use serde_json::{Value, json};
use tungstenite::client::IntoClientRequest as _;
use tungstenite::handshake::client::Request;
use tungstenite::protocol::frame::{CloseFrame, coding::CloseCode};
use tungstenite::{Error, Message, WebSocket};

const PROGRAM: &str = env!("CARGO_BIN_EXE_glassraft");

struct Class {
    process: ClassProcess,
    projector: Socket,
}

/// A connection to a phone or to the projector.
struct Socket(WebSocket<TcpStream>);

impl Socket {
    fn open(address: &str, path: &str) -> Self {
        Self::try_open(address, path, None).expect("the process accepts the connection")
    }

    fn try_open(address: &str, path: &str, origin: Option<&str>) -> Result<Self, Error> {
        let host = host(address);
        let mut request: Request = format!("ws://{host}/{path}").into_client_request()?;
        if let Some(origin) = origin {
            let origin = origin.parse().expect("the header is valid");
            request.headers_mut().insert("Origin", origin);
        }
        let stream = TcpStream::connect(host)?;
        stream.set_read_timeout(Some(std::time::Duration::from_secs(20)))?;
        match tungstenite::client(request, stream) {
            Ok((socket, _)) => Ok(Self(socket)),
            Err(tungstenite::HandshakeError::Failure(error)) => Err(error),
            Err(interrupted) => panic!("{interrupted}"),
        }
    }

    fn send(&mut self, message: &Value) {
        let message = Message::text(message.to_string());
        self.0.send(message).expect("the process reads");
    }

    /// Reads until a message meets the condition. Also returns all texts on the way.
    fn until(&mut self, what: &str, condition: impl Fn(&Value) -> bool) -> (Value, String) {
        let mut all = String::new();
        loop {
            let received = self
                .0
                .read()
                .unwrap_or_else(|error| panic!("{what}: {error}; so far {all}"));
            let Message::Text(text) = received else {
                continue;
            };
            all.push_str(&text);
            let message = serde_json::from_str(&text).expect("the message is JSON");
            if condition(&message) {
                return (message, all);
            }
        }
    }

    /// Why the process closes the connection.
    fn closing_reason(mut self) -> String {
        loop {
            match self.0.read() {
                Ok(Message::Close(frame)) => {
                    return frame.map_or_else(String::new, |frame| frame.reason.to_string());
                }
                Ok(_) => {}
                Err(error) => return error.to_string(),
            }
        }
    }
}

fn host(address: &str) -> &str {
    let host = address.trim_start_matches("http://");
    host.split('/').next().unwrap_or(host)
}

fn question(result: &Value) -> Value {
    json!({ "show": {
        "lesson": "an election",
        "texts": { "question": [["Who?", ""]] },
        "picture": "<svg/>",
        "question": { "name": "1", "answers": 3 },
        "result": result,
    } })
}

/// A class whose projector shows a question.
fn class() -> Class {
    let process = ClassProcess::start(PROGRAM, &[]).expect("the program starts");
    let mut projector = Socket::open(&process.screen, "class");
    projector.send(&json!("start"));
    projector.send(&question(&Value::Null));
    projector.until("the question", |report| report["phase"] == "first");
    Class { process, projector }
}

impl Class {
    fn phone(&self, number: u32) -> Socket {
        Socket::open(&self.process.phones, &format!("vote?{number:032x}"))
    }

    fn get(&self, path: &str) -> u16 {
        let url = format!("{}{path}", self.process.phones);
        let agent: ureq::Agent = ureq::Agent::config_builder()
            .http_status_as_error(false)
            .proxy(None)
            .build()
            .into();
        let response = agent.get(url).call().expect("the process answers");
        response.status().as_u16()
    }
}

#[test]
fn phones_vote_and_learn_the_answer_when_it_is_shown() {
    let mut class = class();
    let mut phones: Vec<Socket> = (0..3).map(|number| class.phone(number)).collect();
    for (phone, answer) in phones.iter_mut().zip([0, 1, 1]) {
        let (asked, _) = phone.until("the question", |view| view["open"] == 0);
        phone.send(&json!({"ballot": asked["ballot"], "vote": 0, "answer": answer}));
        phone.until("the own answer", |view| view["yours"][0] == answer);
    }
    let (answered, _) = class
        .projector
        .until("all answers", |report| report["answered"] == 3);
    assert_eq!(
        answered["votes"],
        Value::Null,
        "the projector gives nothing away"
    );
    class.projector.send(&json!("close-vote"));
    let mut told = String::new();
    for phone in &mut phones {
        told += &phone.until("the second vote", |view| view["open"] == 1).1;
    }
    assert!(!told.contains("right"), "{told}");
    assert_eq!(
        class.get("run"),
        403,
        "the page has the answers to all lessons"
    );
    class.projector.send(&json!("close-vote"));
    class.projector.send(&question(&json!({"right": [1]})));
    for phone in &mut phones {
        phone.until("the result", |view| view["result"]["right"] == json!([1]));
    }
    let closed = |report: &Value| report["votes"] == json!([[1, 2, 0], [0, 0, 0]]);
    class.projector.until("the votes", closed);
}

#[test]
fn phones_that_have_left_do_not_count() {
    let mut class = class();
    let mut closing = class.phone(0);
    class
        .projector
        .until("a phone", |report| report["phones"] == 1);
    let frame = CloseFrame {
        code: CloseCode::Library(4000),
        reason: "".into(),
    };
    closing.0.close(Some(frame)).expect("the process reads");
    class
        .projector
        .until("no phone", |report| report["phones"] == 0);
    for number in 0..=1_000 {
        class
            .phone(number)
            .until("the question", |view| view["open"] == 0);
    }
}

#[cfg(unix)]
#[test]
fn a_class_can_have_more_phones_than_the_soft_limit_on_open_files() {
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", r#"ulimit -Sn 32 && exec "$0" "$@""#, PROGRAM]);
    let process = ClassProcess::start_command(shell, &[]).expect("the program starts");
    let mut phones = Vec::from_iter(
        (0..50).map(|number| Socket::open(&process.phones, &format!("vote?{number:x}"))),
    );
    phones[0].until("all phones", |view| view["of"] == 50);
}

#[test]
fn a_phone_counts_once() {
    let mut class = class();
    let mut pages = [class.phone(7), class.phone(7)];
    for (page, answer) in pages.iter_mut().zip([0, 2]) {
        let (asked, _) = page.until("the question", |view| view["open"] == 0);
        page.send(&json!({"ballot": asked["ballot"], "vote": 0, "answer": answer}));
        page.until("the own answer", |view| view["yours"][0] == answer);
    }
    let answered = |report: &Value| report["answered"] == 1 && report["phones"] == 1;
    class.projector.until("one answer", answered);
    class.projector.send(&json!("close-vote"));
    class.projector.send(&json!("close-vote"));
    let last = |report: &Value| report["votes"] == json!([[0, 0, 1], [0, 0, 0]]);
    class.projector.until("the last answer", last);
}

#[test]
fn a_vote_for_a_closed_question_is_late() {
    let mut class = class();
    let mut phone = class.phone(1);
    let (asked, _) = phone.until("the question", |view| view["open"] == 0);
    class.projector.send(&json!("close-vote"));
    phone.until("the end of the vote", |view| view["open"] == Value::Null);
    phone.send(&json!({"ballot": asked["ballot"], "vote": 0, "answer": 1}));
    let (view, _) = phone.until("a reply", |view| view["late"] == true);
    assert_eq!(view["yours"], json!([null, null]));
}

#[test]
fn phones_can_only_vote() {
    let class = class();
    let orders = [
        "\"close-vote\"",
        "nonsense",
        r#"{"ballot": -1, "vote": 0, "answer": 0}"#,
        r#"{"show": {}}"#,
    ];
    for (number, order) in (0..).zip(orders) {
        let mut phone = class.phone(number);
        phone
            .0
            .send(Message::text(order))
            .expect("the process reads");
        assert_eq!(
            phone.closing_reason(),
            "the message is not a valid vote",
            "{order}"
        );
    }
    let mut phone = class.phone(10);
    for _ in 0..30 {
        let vote = json!({"ballot": 1, "vote": 0, "answer": 99});
        // The process may have closed the connection already.
        let _closed = phone.0.send(Message::text(vote.to_string()));
    }
    assert_eq!(phone.closing_reason(), "too many messages");
    let mut other = class.phone(11);
    other
        .0
        .send(Message::text("x".repeat(201)))
        .expect("the process reads");
    assert_eq!(other.closing_reason(), "the message is too long");
    let address = &class.process.phones;
    // The projector's connection is at another address, for this machine only.
    assert!(Socket::try_open(address, "class", None).is_err());
    assert!(Socket::try_open(address, "vote?0", Some("http://example.com")).is_err());
    assert!(Socket::try_open(address, "vote?", None).is_err());
    assert!(Socket::try_open(&class.process.screen, "class", Some("http://example.com")).is_err());
    for path in ["lab", "live", "class", "run", "index.html", "picture/99999"] {
        assert!([403, 404].contains(&class.get(path)), "{path}");
    }
    assert_eq!(class.get("manual/raft.html"), 403);
    assert_eq!(class.get(""), 200);
}

/// The script of the phones reads these names, and no compiler checks it.
#[test]
fn the_messages_have_their_known_form() {
    let process = ClassProcess::start(PROGRAM, &[]).expect("the program starts");
    let mut phone = Socket::open(&process.phones, "vote?1");
    assert_eq!(
        phone.until("a blank screen", |_| true).1,
        r#"{"answered":0,"of":1,"screen":null,"picture":null,"late":false}"#
    );
    let texts = json!({
        "title": "An election", "step": "1 of 2", "dark": true,
        "sentence": [["n2", "node"]], "question": [["Who?", ""]], "answers": [[["n1", "code"]]],
    });
    let result = json!({"right": [0], "reason": [["It is first.", "strong"]], "run": "nodes=3"});
    let mut projector = Socket::open(&process.screen, "class");
    projector.send(&json!({"show": {
        "lesson": "an election", "texts": texts, "picture": "", "question": {"name": "1", "answers": 1},
        "result": result, "translations": [],
    }}));
    let (view, _) = phone.until("the screen", |view| view["screen"].is_object());
    let expected_view = json!({
        "answered": 0, "of": 1, "ballot": view["ballot"].as_u64(), "open": null, "closed": false,
        "yours": [null, null], "result": result, "screen": texts, "picture": null, "late": false,
    });
    assert_eq!(view, expected_view);
    let (report, _) = projector.until("the question", |report| report["question"] == "1");
    let expected_report = json!({
        "has_started": false, "phones": 1, "languages": [], "answered": 0, "question": "1", "phase": "done",
        "votes": [[0], [0]], "so_far": [[0], [0]], "agrees": true, "address": host(&process.phones), "error": null,
    });
    assert_eq!(report, expected_report);
}
