//! The calls to one endpoint of a real cluster. None of them changes a key, a lease, a user or a member.

use std::sync::Arc;
use std::time::{Duration, Instant};

use glassraft_base::etcd_api::{
    AuthenticateRequest, MemberInfo, MemberListRequest, Request, Response, StatusRequest,
    StatusResponse,
};
use tokio::sync::{Mutex, watch};
use tonic::{Code, Status};

use super::access::Access;
use super::connection::{Connection, NOT_ETCD};
use super::transport::Routes;

/// What etcd answers to a wrong password.
pub(super) const WRONG_PASSWORD: &str = "authentication failed";

/// The time until a refused password is tried again. Checking it is expensive for the member.
const PASSWORD_PAUSE: Duration = Duration::from_secs(5);

/// The client of one endpoint. Its clones share the connection and the auth token.
#[derive(Clone)]
pub(super) struct Client {
    /// The connections to all endpoints, because a learner needs a token from a voter.
    connections: Arc<[Connection]>,
    /// The index of this client's own connection in `connections`.
    place: usize,
    user: Option<(String, String)>,
    token: watch::Sender<Option<String>>,
    /// The last login. It is locked during the next, so that concurrent calls share one.
    login: Arc<Mutex<Option<Login>>>,
}

struct Login {
    result: Result<(), String>,
    /// The result of the login also holds for other calls that began before this time.
    holds_until: Instant,
}

impl Client {
    /// A client for each endpoint.
    pub(super) fn all(access: &Access, routes: &mut Routes) -> anyhow::Result<Vec<Self>> {
        let addresses = access.addresses.iter().cloned();
        let opened = addresses.map(|address| Connection::new(routes.to(address, access)?, access));
        let connections: Arc<[_]> = opened.collect::<anyhow::Result<_>>()?;
        let clients = (0..connections.len()).map(|place| Self {
            connections: Arc::clone(&connections),
            place,
            user: access.user.clone(),
            token: watch::Sender::new(access.value("auth-jwt-token").map(str::to_owned)),
            login: Arc::default(),
        });
        Ok(clients.collect())
    }

    pub(super) fn connection(&self) -> &Connection {
        &self.connections[self.place]
    }

    /// Gets a token for a call that began at some time. etcd notes each login in its log, so this needs a leader.
    pub(super) async fn log_in(&self, began: Instant) -> Result<(), String> {
        let mut last = self.login.lock().await;
        if let Some(shared) = last.as_ref().filter(|login| began < login.holds_until) {
            return shared.result.clone();
        }
        let result = self.authenticate().await;
        let mut holds_until = Instant::now();
        if result
            .as_ref()
            .is_err_and(|error| error.contains(WRONG_PASSWORD))
        {
            holds_until += PASSWORD_PAUSE;
        }
        last.insert(Login {
            result,
            holds_until,
        })
        .result
        .clone()
    }

    async fn authenticate(&self) -> Result<(), String> {
        let Some((name, password)) = self.user.clone() else {
            return Ok(());
        };
        let request = Request::Authenticate(AuthenticateRequest { name, password });
        let mut answer = self.connection().call(&request, None).await;
        if answer
            .as_ref()
            .is_err_and(|status| status.message().contains("for learner"))
        {
            answer = Err(Status::unavailable(
                "a learner needs a token from a voter, and no attached voter issues one",
            ));
            for other in &*self.connections {
                if let Ok(response) = other.call(&request, None).await {
                    answer = Ok(response);
                    break;
                }
            }
        }
        self.token.send_replace(match answer {
            Ok(Response::Authenticate(granted)) => Some(granted.token),
            Err(status) if status.code() == Code::DeadlineExceeded => {
                return Err("the login has timed out, as it does without a leader".to_owned());
            }
            Err(status) if !status.message().contains("authentication is not enabled") => {
                return Err(status.message().to_owned());
            }
            _ => None,
        });
        Ok(())
    }

    pub(super) async fn status(&self) -> Result<StatusResponse, String> {
        match self.call(&Request::Status(StatusRequest {})).await {
            Ok(Response::Status(status)) => Ok(status),
            other => Err(failure(other)),
        }
    }

    /// The members as this endpoint knows them. The call needs no leader.
    pub(super) async fn members(&self) -> Result<Vec<MemberInfo>, String> {
        let request = Request::MemberList(MemberListRequest {
            linearizable: false,
        });
        match self.call(&request).await {
            Ok(Response::MemberList(list)) => Ok(list.members),
            other => Err(failure(other)),
        }
    }

    /// Sends a request. If the token has expired or the member has forgotten it, this logs in and tries again.
    pub(super) async fn call(&self, request: &Request) -> Result<Response, Status> {
        let began = Instant::now();
        let token = self.token.borrow().clone();
        let refusal = match self.connection().call(request, token.as_deref()).await {
            Err(status) if self.user.is_some() && wants_login(&status, token.is_some()) => status,
            other => return other,
        };
        if let Err(why) = self.log_in(began).await {
            // The hint after the semicolon would ask for --user, which was given.
            let error = refusal.message().split(';').next().unwrap_or_default();
            return Err(Status::unauthenticated(format!(
                "{error}; cannot authenticate: {why}"
            )));
        }
        let renewed = self.token.borrow().clone();
        self.connection().call(request, renewed.as_deref()).await
    }
}

fn wants_login(status: &Status, had_token: bool) -> bool {
    let says = |text| status.message().contains(text);
    // Without a token, etcd takes the name in the client's certificate for the user.
    let is_wrong_user = !had_token && (says("permission denied") || says("user name not found"));
    status.code() == Code::Unauthenticated
        || is_wrong_user
        || says("user name is empty")
        || says("revision of auth store is old")
}

/// Why a call has not returned the expected response.
pub(super) fn failure(answer: Result<Response, Status>) -> String {
    answer.map_or_else(
        |status| status.message().to_owned(),
        |_| NOT_ETCD.to_owned(),
    )
}
