//! A class with 300 phones that vote at once: the time from the last tap to the count on the projector, and what the
//! process needs. `cargo xtask bench class` runs it.

use std::error::Error;
use std::net::TcpStream;
use std::sync::{Arc, Barrier};
use std::thread;
use std::time::{Duration, Instant};

use glassraft_class_protocol::{
    ClassOrder, ClassReport, PhoneQuestion, PhoneScreen, PhoneTexts, Vote,
};
use glassraft_tests::class_process::ClassProcess;
use serde::de::DeserializeOwned;
use serde_json::Value;
use tungstenite::{Message, WebSocket};

const PHONES: usize = 300;

/// How often the phones vote.
const VOTES: usize = 20;

/// The usual size of a picture in SVG.
const PICTURE_BYTES: usize = 60_000;

type Result<T> = std::result::Result<T, Box<dyn Error + Send + Sync>>;

fn open(address: &str, path: &str) -> Result<WebSocket<TcpStream>> {
    let url = address.trim_start_matches("http://");
    let host = url.split('/').next().unwrap_or(url);
    let stream = TcpStream::connect(host)?;
    stream.set_nodelay(true)?;
    stream.set_read_timeout(Some(Duration::from_secs(20)))?;
    let opened = tungstenite::client(format!("ws://{host}/{path}"), stream);
    Ok(opened.map_err(|error| error.to_string())?.0)
}

fn until<T: DeserializeOwned>(
    socket: &mut WebSocket<TcpStream>,
    condition: impl Fn(&T) -> bool,
) -> Result<T> {
    loop {
        if let Message::Text(text) = socket.read()? {
            let message = serde_json::from_str(&text)?;
            if condition(&message) {
                return Ok(message);
            }
        }
    }
}

/// A phone that votes on each question as soon as all others are ready, and returns when it has tapped.
fn vote(address: &str, number: usize, start: &Barrier) -> Result<Vec<Instant>> {
    let mut phone = open(address, &format!("vote?{number:x}"))?;
    let mut seen = Value::Null;
    let mut taps = Vec::new();
    for _ in 0..VOTES {
        let is_new = |view: &Value| view["open"] == 0 && view["ballot"] != seen;
        let view = until(&mut phone, is_new)?;
        seen = view["ballot"].clone();
        start.wait();
        taps.push(Instant::now());
        let vote = Vote {
            ballot: seen.as_u64().ok_or("the ballot has no number")?,
            vote: 0,
            answer: number % 3,
        };
        phone.send(Message::text(serde_json::to_string(&vote)?))?;
    }
    Ok(taps)
}

/// The processor time so far in seconds, and the resident memory in MB.
fn usage(process: u32) -> Result<(f64, f64)> {
    let status = std::fs::read_to_string(format!("/proc/{process}/status"))?;
    let memory: f64 = status
        .lines()
        .find_map(|line| line.strip_prefix("VmRSS:"))
        .and_then(|text| text.split_whitespace().next())
        .ok_or("there is no VmRSS")?
        .parse()?;
    let times = std::fs::read_to_string(format!("/proc/{process}/schedstat"))?;
    // Only the first thread, which does all the work.
    let nanoseconds: f64 = times.split(' ').next().unwrap_or("0").parse()?;
    Ok((nanoseconds / 1e9, memory / 1024.0))
}

fn main() -> Result<()> {
    let class = ClassProcess::start(env!("CARGO_BIN_EXE_glassraft"), &[])?;
    let mut projector = open(&class.screen, "class")?;
    let start = Arc::new(Barrier::new(PHONES));
    let phones: Vec<_> = (0..PHONES)
        .map(|number| {
            let address = class.phones.clone();
            let start = Arc::clone(&start);
            thread::spawn(move || vote(&address, number, &start))
        })
        .collect();
    until(&mut projector, |report: &ClassReport| {
        report.phones == PHONES
    })?;
    let before = usage(class.id())?.0;
    let began = Instant::now();
    let mut counted = Vec::new();
    for question in 0..VOTES {
        let name = question.to_string();
        let order: ClassOrder = ClassOrder::Show(Box::new(PhoneScreen {
            lesson: "a lesson".to_owned(),
            texts: PhoneTexts {
                question: vec![("Who?".to_owned(), String::new())],
                ..PhoneTexts::default()
            },
            picture: "x".repeat(PICTURE_BYTES),
            question: Some(PhoneQuestion {
                name: name.clone(),
                answers: 3,
            }),
            result: None,
            translations: Vec::new(),
        }));
        projector.send(Message::text(serde_json::to_string(&order)?))?;
        until(&mut projector, |report: &ClassReport| {
            report.question.as_ref() == Some(&name) && report.answered == PHONES
        })?;
        counted.push(Instant::now());
    }
    let (seconds, memory) = usage(class.id())?;
    let taps = phones
        .into_iter()
        .map(|phone| phone.join().expect("a phone does not panic"))
        .collect::<Result<Vec<_>>>()?;
    let mut delays: Vec<Duration> = counted
        .iter()
        .enumerate()
        .map(|(vote, counted)| {
            let last = taps.iter().map(|taps| taps[vote]).max();
            last.map_or(Duration::ZERO, |last| counted.duration_since(last))
        })
        .collect();
    delays.sort();
    println!("{PHONES} phones vote {VOTES} times, all at once:");
    println!(
        "  last tap to the count on the projector: median {:.0?}, longest {:.0?}",
        delays[VOTES / 2],
        delays[VOTES - 1]
    );
    let share = 100.0 * (seconds - before) / began.elapsed().as_secs_f64();
    println!("  processor: {share:.0} % of a core; memory: {memory:.0} MB");
    Ok(())
}
