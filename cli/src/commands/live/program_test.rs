//! The run of a program as a test, and its repetition with the program as it is now.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse as _, Response};
use axum::routing::{get, post};
use serde_json::json;
use tokio::sync::Mutex;

use super::app_routes::{refusal, stopped};
use super::cluster::Cluster;
use crate::programs::{TRIES, Trials};

/// The time limit for shortening a failing test line by line while a user waits in the app.
const LINES_LIMIT: Duration = Duration::from_secs(10);

/// The cluster of a program.
#[derive(Clone, Debug)]
pub(super) struct ProgramPage {
    pub(super) cluster: Cluster,
    pub(super) token: Arc<str>,
    /// The command line of the program. One caller at a time can start more clusters with it.
    pub(super) program: Arc<Mutex<String>>,
    /// Becomes true when this process is to end.
    pub(super) interrupted: Arc<AtomicBool>,
}

/// `/test.md` is the run as a lesson. `/repeat` plays it again, and looks for a shorter one.
pub(super) fn routes(page: ProgramPage) -> Router {
    Router::new()
        .route("/test.md", get(test))
        .route("/repeat", post(repeat))
        .with_state(page)
}

async fn test(State(page): State<ProgramPage>) -> Response {
    match page.cluster.test().await {
        Some(plan) => {
            let kind = [(header::CONTENT_TYPE, "text/markdown; charset=utf-8")];
            (kind, plan.to_string()).into_response()
        }
        None => stopped(),
    }
}

async fn repeat(State(page): State<ProgramPage>, headers: HeaderMap) -> Response {
    if let Some(refusal) = refusal(&headers, &page.token) {
        return refusal;
    }
    let Ok(program) = Arc::clone(&page.program).try_lock_owned() else {
        return (StatusCode::CONFLICT, "the run is already being repeated\n").into_response();
    };
    let Some(plan) = page.cluster.test().await else {
        return stopped();
    };
    let processes = page.cluster.programs.clone();
    let repeated = tokio::task::spawn_blocking(move || {
        let trials = Trials::new(&program, None, processes, page.interrupted)?;
        trials.shorten(plan, LINES_LIMIT, |_, _| {})
    });
    match repeated.await {
        Ok(Ok((test, broken))) => {
            let result = json!({"runs": TRIES, "broken": broken, "test": test.to_string()});
            let kind = [(header::CONTENT_TYPE, "application/json")];
            (kind, result.to_string()).into_response()
        }
        Ok(Err(error)) => (StatusCode::CONFLICT, format!("{error:#}\n")).into_response(),
        Err(_) => stopped(),
    }
}
