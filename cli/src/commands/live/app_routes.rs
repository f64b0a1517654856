//! Serves the app, and the routes through which the app and test programs act on the cluster.

use std::fmt::Write as _;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{HttpBody as _, to_bytes};
use axum::extract::ws::{Message, WebSocket, WebSocketUpgrade};
use axum::extract::{FromRequest, Path, Request, State};
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse as _, Response};
use axum::routing::{get, post};
use glassraft_base::NodeId;
use glassraft_base::stdio::MAX_LINE_BYTES;
use glassraft_console::EntryId;
use glassraft_hosting::files::INDEX;
use glassraft_share::{PackedLog, run_log};
use serde_json::json;

use crate::app_files;
use crate::output::Output;
use crate::server::{foreign, is_foreign};

use super::cluster::{Cluster, LineResult};
use super::feed::{Feed, Position};

/// What the app follows.
#[derive(Clone, Copy, Debug)]
pub(super) enum Followed<'a> {
    Cluster,
    /// A real cluster.
    RealCluster,
    /// A cluster with this program on its nodes.
    Program(&'a str),
    /// A run that has ended.
    SavedRun,
}

impl Followed<'_> {
    /// Whether only holders of the token may see it, because its data was not made for an audience.
    fn is_private(self) -> bool {
        matches!(self, Self::RealCluster | Self::SavedRun)
    }

    /// The tag in the HTML head that tells the app what it follows.
    fn mark(self) -> Arc<str> {
        let (program, attributes) = match self {
            Self::Cluster => ("live", ""),
            Self::RealCluster => ("live", " data-private"),
            Self::Program(program) => (program, ""),
            Self::SavedRun => ("live", " data-private data-saved"),
        };
        let escaped = program.replace('&', "&amp;").replace('"', "&quot;");
        format!("<meta name=\"glassraft-live\" content=\"{escaped}\"{attributes}>").into()
    }
}

/// The shortest time between two messages to a tab of the app.
const MESSAGE_INTERVAL: Duration = Duration::from_millis(40);

/// The simulated cluster that the app shows.
#[derive(Clone, Debug)]
pub(super) struct Page {
    pub(super) cluster: Cluster,
    /// The token that callers need to act on the cluster.
    pub(super) token: Arc<str>,
}

/// The stream from which the app learns of the cluster.
#[derive(Clone, Debug)]
struct Stream {
    feed: Feed,
    token: Arc<str>,
    /// Whether readers need the token.
    is_private: bool,
}

/// The app, and the stream from which it learns of the cluster.
pub(super) fn files(feed: Feed, token: &str, followed: Followed<'_>) -> Router {
    let stream = Stream {
        feed,
        token: token.into(),
        is_private: followed.is_private(),
    };
    let token = token.to_owned();
    let mark = followed.mark();
    let mark_of_index = Arc::clone(&mark);
    Router::new()
        .route(
            "/",
            get(async move |uri: Uri, wishes| index(&uri, &token, &mark_of_index, &wishes)),
        )
        .route(
            "/{name}",
            get(async move |Path(name): Path<String>, wishes| {
                app_files::response(&name, &mark, &wishes)
            }),
        )
        .route("/live", get(follow))
        .with_state(stream)
        .merge(app_files::former_pages())
        .merge(app_files::manual())
}

/// The ways to act on a simulated cluster, and its run.
pub(super) fn lab(page: Page) -> Router {
    Router::new()
        .route("/lab", post(act))
        .route("/link", get(run_link))
        .route("/run.json", get(run_file))
        .route("/state.json", get(state))
        .with_state(page)
}

/// Serves the app, unless its address has a wrong token.
fn index(uri: &Uri, token: &str, mark: &str, wishes: &HeaderMap) -> Response {
    let shown = uri.query().and_then(|query| query.strip_prefix("token="));
    if shown.is_none_or(|shown| shown == token) {
        return app_files::response(INDEX, mark, wishes);
    }
    let text = "The token in this URL does not match the one that `glassraft live' printed.\n\
                To watch a simulated cluster without controlling it, remove the token from the URL.\n";
    (StatusCode::FORBIDDEN, text).into_response()
}

/// Sends the run to a tab of the app, for as long as the tab is open.
async fn follow(
    State(stream): State<Stream>,
    headers: HeaderMap,
    uri: Uri,
    upgrade: WebSocketUpgrade,
) -> Response {
    if is_foreign(&headers) {
        return foreign();
    }
    // A browser cannot send a header of its own with a WebSocket.
    let has_token = parameters(&uri).any(|parameter| parameter == ("token", &stream.token));
    if stream.is_private && !has_token {
        let text = "this request needs the token that `glassraft' printed\n";
        return (StatusCode::UNAUTHORIZED, text).into_response();
    }
    upgrade.on_upgrade(async move |mut socket| send_run(&stream.feed, has_token, &mut socket).await)
}

async fn send_run(feed: &Feed, has_token: bool, socket: &mut WebSocket) {
    let mut changes = feed.changes();
    let mut position = Position::default();
    loop {
        // Any line of the console can contain a password.
        let text = feed.read(&mut position, has_token);
        if !text.is_empty() && socket.send(Message::text(text)).await.is_err() {
            return;
        }
        if feed.has_more(position) {
            continue;
        }
        tokio::select! {
            changed = changes.changed() => match changed {
                Ok(()) => tokio::time::sleep(MESSAGE_INTERVAL).await,
                Err(_) => return,
            },
            // The app sends nothing, but closes the connection.
            message = socket.recv() => if !matches!(message, Some(Ok(_))) {
                return;
            },
        }
    }
}

/// Why a caller may not act. Only holders of the token may do so.
pub(super) fn refusal(headers: &HeaderMap, token: &str) -> Option<Response> {
    if is_foreign(headers) {
        return Some(foreign());
    }
    let shown = headers
        .get(header::AUTHORIZATION)
        .and_then(|value| value.to_str().ok()?.split_once(' '));
    if shown.is_some_and(|(kind, shown)| kind.eq_ignore_ascii_case("bearer") && shown == token) {
        return None;
    }
    let text = "this request needs the header `Authorization: Bearer TOKEN', with the token that `glassraft live' \
                printed\n";
    Some((StatusCode::UNAUTHORIZED, text).into_response())
}

/// The parameters of an address, such as `node=n2&strict=yes`.
fn parameters(uri: &Uri) -> impl Iterator<Item = (&str, &str)> {
    let query = uri.query().unwrap_or_default();
    query.split('&').filter_map(|text| text.split_once('='))
}

/// What a request to `/lab` asks for.
#[derive(Clone, Copy, Debug)]
pub(super) enum Purpose {
    /// Runs a console line at the prompt of a node. The response has its output.
    Run(Option<NodeId>),
    /// Starts a line that was typed in the app. The output goes to the app's stream, because a browser has few connections.
    Start(Option<NodeId>),
    /// Interrupts the command of this console entry.
    Stop(EntryId),
}

impl Purpose {
    pub(super) fn of(uri: &Uri) -> Self {
        let mut parameters = parameters(uri).filter(|(name, _)| *name != "strict");
        let (name, value) = parameters.next().unwrap_or_default();
        let node = || NodeId::new(value.strip_prefix('n')?.parse().ok()?);
        match name {
            "stop" => Self::Stop(EntryId(value.parse().unwrap_or(u64::MAX))),
            "typed" => Self::Start(node()),
            _ => Self::Run(node()),
        }
    }
}

/// The text of a request to `/lab`, which may be as long as a line of the console.
pub(super) struct Posted(pub(super) String);

impl<S: Sync> FromRequest<S> for Posted {
    type Rejection = (StatusCode, String);

    async fn from_request(request: Request, _: &S) -> Result<Self, Self::Rejection> {
        let too_long = || {
            let text =
                format!("the request contains more than the limit of {MAX_LINE_BYTES} bytes\n");
            (StatusCode::PAYLOAD_TOO_LARGE, text)
        };
        let body = request.into_body();
        if body.size_hint().lower() > MAX_LINE_BYTES as u64 {
            return Err(too_long());
        }
        let bytes = to_bytes(body, MAX_LINE_BYTES)
            .await
            .map_err(|_| too_long())?;
        String::from_utf8(bytes.into()).map(Self).map_err(|error| {
            (
                StatusCode::BAD_REQUEST,
                format!("the request is not UTF-8: {error}\n"),
            )
        })
    }
}

/// Runs a console line, or takes the actions that the app has sent.
async fn act(
    State(page): State<Page>,
    headers: HeaderMap,
    uri: Uri,
    Posted(body): Posted,
) -> Response {
    if let Some(refusal) = refusal(&headers, &page.token) {
        return refusal;
    }
    let content = headers.get(header::CONTENT_TYPE);
    if content.is_some_and(|content| content.as_bytes().starts_with(b"application/json")) {
        return act_directly(&page, &body).await;
    }
    match Purpose::of(&uri) {
        Purpose::Stop(entry) => {
            page.cluster.stop_line(entry);
            StatusCode::OK.into_response()
        }
        Purpose::Start(node) => {
            page.cluster.start_line(node, body);
            StatusCode::OK.into_response()
        }
        Purpose::Run(node) => {
            let result = page.cluster.run_line(node, body).await;
            result.map_or_else(stopped, |result| printed(&uri, result))
        }
    }
}

/// Whether the query sets the parameter `strict`.
fn is_strict(uri: &Uri) -> bool {
    let mut parameters = uri.query().unwrap_or_default().split('&');
    parameters.any(|parameter| {
        let value = parameter.strip_prefix("strict");
        value.is_some_and(|value| matches!(value, "" | "=yes" | "=true" | "=1" | "=on"))
    })
}

/// The response to lines that have ended. With `strict=yes` in the query, it is an HTTP error if one of them has
/// failed.
pub(super) fn printed(uri: &Uri, result: LineResult) -> Response {
    let status = if is_strict(uri) && result.has_failed {
        StatusCode::UNPROCESSABLE_ENTITY
    } else {
        StatusCode::OK
    };
    let exit = [("x-exit-status", result.exit.to_string())];
    (status, exit, result.output).into_response()
}

async fn act_directly(page: &Page, body: &str) -> Response {
    let actions = match run_log::read_actions(body) {
        Ok(actions) => actions,
        Err(error) => return (StatusCode::BAD_REQUEST, format!("{error}\n")).into_response(),
    };
    match page.cluster.act(actions).await {
        Some(Ok(())) => StatusCode::OK.into_response(),
        Some(Err(error)) => (StatusCode::CONFLICT, format!("{error}\n")).into_response(),
        None => stopped(),
    }
}

pub(super) fn stopped() -> Response {
    (StatusCode::SERVICE_UNAVAILABLE, "the cluster has stopped\n").into_response()
}

/// The run so far, written by `write`. That may take long, so the thread of the cluster does not do it.
async fn written<T: Send + 'static>(
    page: &Page,
    write: impl FnOnce(PackedLog) -> T + Send + 'static,
) -> Option<T> {
    let log = page.cluster.log().await?;
    tokio::task::spawn_blocking(|| write(log)).await.ok()
}

/// The run so far as a link: the part of the app's address after `#`.
async fn run_link(State(page): State<Page>) -> Response {
    match written(&page, |log| log.to_link()).await {
        Some(Ok(link)) => format!("{link}\n").into_response(),
        Some(Err(error)) => {
            let text =
                format!("{error}\nUse GET /run.json to download the run as a file instead.\n");
            (StatusCode::CONFLICT, text).into_response()
        }
        None => stopped(),
    }
}

/// How the cluster is now, for programs.
async fn state(State(page): State<Page>) -> Response {
    let state = page.cluster.query(|run| {
        let frame = run.frame();
        let leader = frame.followed_leader();
        let nodes = frame.nodes.iter().map(|node| {
            json!({
                "name": node.node.to_string(),
                "state": node.state.name(),
                "term": node.term,
                "leader": node.leader.map(|id| id.to_string()),
                "commit": node.commit,
                "applied": node.applied,
                "revision": node.revision,
            })
        });
        json!({
            "leader": leader.map(|leader| leader.node.to_string()),
            "term": leader.map(|leader| leader.term),
            "nodes": nodes.collect::<Vec<_>>(),
        })
    });
    match state.await {
        Some(state) => {
            let kind = [(header::CONTENT_TYPE, "application/json")];
            (kind, format!("{state}\n")).into_response()
        }
        None => stopped(),
    }
}

/// The run so far as a scenario file.
async fn run_file(State(page): State<Page>) -> Response {
    match written(&page, |log| log.to_scenario("glassraft live")).await {
        Some(text) => ([(header::CONTENT_TYPE, "application/json")], text).into_response(),
        None => stopped(),
    }
}

/// Prints a text, and after it the addresses of the app.
pub(super) fn print_addresses(
    mut text: String,
    page: SocketAddr,
    token: &str,
    followed: Followed<'_>,
) -> anyhow::Result<()> {
    let mut output = Output::new();
    if !followed.is_private() {
        writeln!(text, "watch http://{page}/")?;
    }
    writeln!(text, "act   http://{page}/?token={token}")?;
    output.write_str(&text)?;
    output.flush()?;
    Ok(())
}
