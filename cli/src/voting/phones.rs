//! What phones get: a small page, its connection, the view as a picture, and after a vote the whole app with the
//! run so far.

use std::net::SocketAddr;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::ws::{CloseFrame, Message, WebSocket, WebSocketUpgrade, close_code};
use axum::extract::{Path, RawQuery, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use axum::middleware::map_response;
use axum::response::{IntoResponse as _, Response};
use axum::routing::get;
use glassraft_hosting::files::{INDEX, name_in};
use serde_json::{Map, Value};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::time::sleep_until;

use crate::app_files;
use crate::embedded::Embedded;
use crate::server::{accept, foreign, is_foreign};

use super::compressed_file::Compressed;
use super::room::{MAX_PHONES, PhoneId, Room};
use super::state::Class;

/// The page of a phone, in one file, so that it is there after one request.
static PAGE: LazyLock<Compressed> = LazyLock::new(|| {
    let page = include_str!("phone/index.html")
        .replace("/*style*/", include_str!("phone/style.css"))
        .replace("/*script*/", include_str!("phone/script.js"))
        .replace("{/*words*/}", Embedded::get().phone_words);
    Compressed::new("text/html; charset=utf-8", page.as_bytes())
});

/// The tags of the languages of the phones' page.
static LANGUAGES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let words: Map<String, Value> =
        serde_json::from_str(Embedded::get().phone_words).expect("the build has made it");
    words.into_iter().map(|(tag, _)| tag).collect()
});

/// The language with this tag, if there is one. A phone without one gets that of the projector.
fn language(tag: Option<&str>) -> Option<&'static str> {
    let mut known = LANGUAGES.iter().map(String::as_str);
    known.find(|known| Some(*known) == tag)
}

/// The longest message of a phone, in bytes.
const MAX_MESSAGE_BYTES: usize = 200;

/// The maximum number of messages from a phone in a second. A student taps less often.
const MAX_MESSAGES: u32 = 20;

/// The code with which the script of a phone says that its page is being closed. The standard code for "going away"
/// would not do, because Chromium also sends that for a page that only sleeps.
const PAGE_CLOSED: u16 = 4000;

/// The shortest time between two messages to a phone about the others. It learns of its own vote at once.
const MESSAGE_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Clone)]
struct Phones {
    class: Class,
    /// A channel that is closed when the class has ended.
    ended: watch::Receiver<()>,
}

/// Lets phones connect to a class. Returns their address.
///
/// # Errors
/// No port is free, or this machine has no such address.
pub(crate) fn admit_phones(class: &Class) -> anyhow::Result<SocketAddr> {
    class.open(|listener, ended| tokio::spawn(serve(class.clone(), listener, ended)).abort_handle())
}

/// Serves phones until this is dropped.
async fn serve(class: Class, listener: TcpListener, ended: watch::Receiver<()>) {
    let phones = Router::new()
        .route("/", get(async || PAGE.clone()))
        .route("/vote", get(connect))
        .route("/picture/{screen}", get(picture))
        .route(
            "/run",
            get(async |state| explore(state, Path(INDEX.to_owned())).await),
        )
        .route("/{name}", get(explore))
        .merge(app_files::manual_through(get(async |state, uri: Uri| {
            explore(state, Path(name_in(uri.path()))).await
        })))
        .layer(map_response(without_keep_alive))
        .with_state(Phones { class, ended });
    accept(&listener, |_| phones.clone()).await;
}

/// Idle connections would count against the server's limit, and a phone that leaves the network never closes them.
async fn without_keep_alive(mut response: Response) -> Response {
    let connection = response.headers_mut().entry(header::CONNECTION);
    connection.or_insert(HeaderValue::from_static("close"));
    response
}

async fn picture(
    State(phones): State<Phones>,
    Path(screen): Path<u64>,
    RawQuery(tag): RawQuery,
) -> Response {
    let wanted = language(tag.as_deref());
    match phones.class.read(|room| room.picture(screen, wanted)) {
        Some(picture) => picture.into_response(),
        None => (
            StatusCode::NOT_FOUND,
            "this picture is no longer being shown\n",
        )
            .into_response(),
    }
}

/// A file of the whole app, with which students step through the run. They get none while a vote is open: the app
/// has the answers to all built-in lessons.
async fn explore(State(phones): State<Phones>, Path(name): Path<String>) -> Response {
    if !phones.class.read(Room::may_explore) {
        return (
            StatusCode::FORBIDDEN,
            "the run cannot be explored until the answer has been revealed\n",
        )
            .into_response();
    }
    // Many phones share one Wi-Fi, and none may make the program unpack the app for it.
    let wishes =
        HeaderMap::from_iter([(header::ACCEPT_ENCODING, HeaderValue::from_static("gzip"))]);
    let mut file = app_files::response(&name, "", &wishes);
    let exactly = HeaderValue::from_static("nosniff");
    file.headers_mut()
        .insert(header::X_CONTENT_TYPE_OPTIONS, exactly);
    file
}

async fn connect(
    State(phones): State<Phones>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
    upgrade: WebSocketUpgrade,
) -> Response {
    if is_foreign(&headers) {
        return foreign();
    }
    let mut parts = query.as_deref().unwrap_or_default().split('&');
    let Some(id) = parts.next().and_then(PhoneId::parse) else {
        return (
            StatusCode::BAD_REQUEST,
            "the request has no valid phone ID\n",
        )
            .into_response();
    };
    let wanted = language(parts.next());
    let Phones { class, mut ended } = phones;
    upgrade
        .max_message_size(MAX_MESSAGE_BYTES)
        .max_frame_size(MAX_MESSAGE_BYTES)
        .on_upgrade(async move |mut socket| {
            if !class.change(|room| room.enter(id)) {
                let reason = format!("the class is full ({MAX_PHONES} phones)");
                close(&mut socket, close_code::AGAIN, &reason).await;
                return;
            }
            class.change(|room| room.languages.extend(wanted));
            let present = Present { class: &class, id };
            let end = tokio::select! {
                end = follow(&class, id, wanted, &mut socket) => end.map_err(|why| (close_code::POLICY, why)),
                _ = ended.changed() => Err((close_code::AWAY, "the class has ended")),
            };
            drop(present);
            match end {
                Ok(Departure::Lost) => {}
                Ok(Departure::ClosedPage) => class.change(|room| room.quit(id)),
                Err((code, reason)) => close(&mut socket, code, reason).await,
            }
        })
}

/// Closes a connection with a code, which the phone looks up to show the reason in its own language.
async fn close(socket: &mut WebSocket, code: u16, reason: &str) {
    let frame = CloseFrame {
        code,
        reason: reason.into(),
    };
    let _phone_left = socket.send(Message::Close(Some(frame))).await;
}

/// A phone whose page is open.
struct Present<'a> {
    class: &'a Class,
    id: PhoneId,
}

impl Drop for Present<'_> {
    fn drop(&mut self) {
        self.class.change(|room| room.leave(self.id));
    }
}

/// How a phone has left.
enum Departure {
    /// The phone has said that its page is being closed.
    ClosedPage,
    /// Only the connection has ended, so the phone may be asleep.
    Lost,
}

/// Takes the votes of a phone, and tells it about the class, until it leaves.
///
/// # Errors
/// The reason for which the phone is not served any longer.
async fn follow(
    class: &Class,
    id: PhoneId,
    language: Option<&str>,
    socket: &mut WebSocket,
) -> Result<Departure, &'static str> {
    let mut changes = class.changes.subscribe();
    let mut seen = 0;
    let mut last = String::new();
    let mut allowance = Allowance::new();
    let mut told_at = tokio::time::Instant::now();
    let mut is_late = false;
    loop {
        let mut view = class.read(|room| room.view(id, language, &mut seen));
        view.late = is_late;
        let json = serde_json::to_string(&view).expect("a view is plain data");
        if json != last && socket.send(Message::text(&json)).await.is_err() {
            return Ok(Departure::Lost);
        }
        last = json;
        let next = async {
            // Without this wait, each vote would be told to each phone.
            sleep_until(told_at + MESSAGE_INTERVAL).await;
            changes.changed().await
        };
        tokio::select! {
            changed = next => {
                if changed.is_err() {
                    return Ok(Departure::Lost);
                }
                is_late = false;
                told_at = tokio::time::Instant::now();
            }
            message = socket.recv() => match message {
                Some(Ok(Message::Text(text))) => {
                    allowance.take()?;
                    let vote = serde_json::from_str(&text).map_err(|_| "the message is not a valid vote")?;
                    is_late = !class.change(|room| room.vote(id, &vote));
                    // The phone waits for a reply, even if nothing is new.
                    last.clear();
                }
                Some(Ok(Message::Ping(_) | Message::Pong(_))) => allowance.take()?,
                Some(Ok(Message::Close(Some(frame)))) if frame.code == PAGE_CLOSED => {
                    return Ok(Departure::ClosedPage);
                }
                Some(Err(error)) if error.to_string().contains("too long") => return Err("the message is too long"),
                Some(Ok(Message::Binary(_)) | Err(_)) => return Err("the message is not a valid vote"),
                _ => return Ok(Departure::Lost),
            },
        }
    }
}

/// How many messages a phone may still send in this second.
struct Allowance {
    since: Instant,
    left: u32,
}

impl Allowance {
    fn new() -> Self {
        Self {
            since: Instant::now(),
            left: MAX_MESSAGES,
        }
    }

    fn take(&mut self) -> Result<(), &'static str> {
        if self.since.elapsed() > Duration::from_secs(1) {
            *self = Self::new();
        }
        self.left = self.left.checked_sub(1).ok_or("too many messages")?;
        Ok(())
    }
}
