//! The connection to the app on the projector.

use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::extract::ws::{Message, WebSocket, WebSocketUpgrade};
use axum::http::HeaderMap;
use axum::response::Response;
use axum::routing::get;
use glassraft_class_protocol::{ClassOrder, ClassReport};
use tokio::time::sleep;

use crate::server::{foreign, is_foreign};

use super::phones::admit_phones;
use super::room::Room;
use super::state::Class;

/// Tells the app that a class can vote.
pub(crate) const HEAD: &str = "<meta name=\"glassraft-class\" content=\"class\">";

/// The shortest time between two reports.
const REPORT_INTERVAL: Duration = Duration::from_millis(30);

/// How often the address of this machine is read again. It changes with the network.
const ADDRESS_INTERVAL: Duration = Duration::from_secs(2);

/// The route for the app on the projector. It is served to this machine only.
pub(crate) fn routes(class: Class) -> Router {
    Router::new().route("/class", get(lead)).with_state(class)
}

async fn lead(
    State(class): State<Class>,
    headers: HeaderMap,
    upgrade: WebSocketUpgrade,
) -> Response {
    if is_foreign(&headers) {
        return foreign();
    }
    upgrade.on_upgrade(async move |socket| follow(class, socket).await)
}

/// Executes the orders of the app, and reports all changes to it.
async fn follow(class: Class, mut socket: WebSocket) {
    let mut changes = class.changes.subscribe();
    let mut error = None;
    let mut last = String::new();
    loop {
        let report = ClassReport {
            address: class.address().map(|address| address.to_string()),
            error: error.clone(),
            ..class.read(Room::report)
        };
        let json = serde_json::to_string(&report).expect("a report is plain data");
        if json != last && socket.send(Message::text(&json)).await.is_err() {
            return;
        }
        last = json;
        let next = async {
            // The class exists for as long as this connection.
            let _changed = changes.changed().await;
            sleep(REPORT_INTERVAL).await;
        };
        tokio::select! {
            () = next => {}
            () = sleep(ADDRESS_INTERVAL) => {}
            message = socket.recv() => match message {
                Some(Ok(Message::Text(text))) => {
                    error = serde_json::from_str(&text)
                        .map_err(anyhow::Error::from)
                        .and_then(|order| execute(&class, order))
                        .err()
                        .map(|why| format!("{why:#}"));
                }
                Some(Ok(_)) => {}
                _ => return,
            },
        }
    }
}

fn execute(class: &Class, order: ClassOrder) -> anyhow::Result<()> {
    match order {
        ClassOrder::Open => drop(admit_phones(class)?),
        ClassOrder::Start => class.change(|room| room.has_started = true),
        ClassOrder::Show(screen) => class.change(|room| room.show((*screen).into())),
        ClassOrder::CloseVote => class.change(Room::close_vote),
        ClassOrder::AskAgain => class.change(Room::ask_again),
        ClassOrder::Close => class.close(),
    }
    Ok(())
}
