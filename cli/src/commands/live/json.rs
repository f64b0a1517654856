//! Responses and errors in the form of etcd's JSON gateway.

use axum::http::{StatusCode, header};
use axum::response::{IntoResponse as _, Response as HttpResponse};
use glassraft_base::etcd_api::gateway::http_status;
use serde_json::json;

use super::cluster::Refusal;

pub(super) fn refused(refusal: &Refusal) -> HttpResponse {
    json_response(status_of(refusal), error_body(refusal))
}

fn error_body(refusal: &Refusal) -> String {
    let Refusal { code, message } = refusal;
    json!({"code": *code as u64, "message": message}).to_string()
}

pub(super) fn status_of(refusal: &Refusal) -> StatusCode {
    StatusCode::from_u16(http_status(refusal.code)).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}

pub(super) fn stream_error(refusal: &Refusal) -> String {
    format!("{{\"error\":{}}}", error_body(refusal))
}

pub(super) fn json_response(status: StatusCode, body: String) -> HttpResponse {
    (status, [(header::CONTENT_TYPE, "application/json")], body).into_response()
}
