//! Commands for every endpoint (`ep_command.go`, `defrag_command.go`).

use std::collections::{BTreeMap, VecDeque};
use std::ops::ControlFlow::{self, Break, Continue};

use crate::etcdctl::client::{Client, ClientEvent, SentTo};
use crate::etcdctl::command_line::ParsedCommand;
use crate::etcdctl::exit::{BAD_CONNECTION, ERROR};
use crate::etcdctl::go::time::format_duration;
use crate::etcdctl::options::Endpoint;
use crate::etcdctl::print::{EndpointHealth, EndpointResponse, alarm_name};
use crate::etcdctl::program::{Program, ProgramResult};
use crate::machines::client_urls;
use glassraft_base::NodeId;
use glassraft_base::etcd_api::{
    AlarmRequest, DefragmentRequest, Error, HashKvRequest, MemberListRequest, RangeRequest,
    Request, Response, StatusRequest,
};
use glassraft_run::Run;

/// The request that each endpoint gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Query {
    Status,
    /// The hash up to a revision.
    Hash(i64),
    Defragment,
}

pub(crate) fn status(command: &ParsedCommand<'_>) -> ProgramResult {
    Ok(Box::new(EachEndpoint::new(command, Query::Status)))
}

pub(crate) fn hash_kv(command: &ParsedCommand<'_>) -> ProgramResult {
    let query = Query::Hash(command.flags.int("rev"));
    Ok(Box::new(EachEndpoint::new(command, query)))
}

pub(crate) fn defrag(command: &ParsedCommand<'_>) -> ProgramResult {
    Ok(Box::new(EachEndpoint::new(command, Query::Defragment)))
}

pub(crate) fn health(command: &ParsedCommand<'_>) -> ProgramResult {
    Ok(Box::new(HealthCheck {
        source: EndpointSource::new(command),
        checked: BTreeMap::new(),
        results: Vec::new(),
        login_error: None,
    }))
}

/// Where the endpoints come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EndpointSource {
    Flags,
    /// `--cluster`: the member list is not requested or received yet.
    MemberList,
}

impl EndpointSource {
    fn new(command: &ParsedCommand<'_>) -> Self {
        if command.flags.is_set("cluster") {
            Self::MemberList
        } else {
            Self::Flags
        }
    }

    /// The exit status after a failed login. With `--cluster`, the login comes before the member list.
    fn login_failure(self) -> i32 {
        match self {
            Self::Flags => BAD_CONNECTION,
            Self::MemberList => ERROR,
        }
    }

    /// The endpoints of the flags or of the member list. Requests the list if necessary.
    fn endpoints(
        &mut self,
        event: &ClientEvent,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32, Option<Vec<Endpoint>>> {
        match (*self, event) {
            (Self::Flags, ClientEvent::Started) => Continue(Some(client.endpoints().to_vec())),
            (Self::MemberList, ClientEvent::Started) => {
                client.send(Request::MemberList(MemberListRequest {
                    linearizable: true,
                }))?;
                Continue(None)
            }
            (Self::MemberList, ClientEvent::Response(result, _)) => {
                *self = Self::Flags;
                match &**result {
                    Ok(response) => {
                        Continue(Some(endpoints_of_members(client.context.run, response)))
                    }
                    Err(error) => {
                        let what = "failed to fetch endpoints from etcd cluster member list";
                        client.fail(format_args!("{what}: {error}"), ERROR)
                    }
                }
            }
            _ => Continue(None),
        }
    }
}

fn endpoints_of_members(run: &Run, response: &Response) -> Vec<Endpoint> {
    let started = response
        .members()
        .iter()
        .filter_map(|member| NodeId::parse(&member.name));
    started
        .flat_map(|node| {
            client_urls(run, node)
                .into_iter()
                .map(move |text| Endpoint { text, node })
        })
        .collect()
}

/// Queries one endpoint after the other.
#[derive(Debug)]
struct EachEndpoint {
    query: Query,
    source: EndpointSource,
    /// The endpoints that are left. The first one is queried now.
    endpoints: VecDeque<Endpoint>,
    responses: Vec<EndpointResponse>,
    last_error: Option<Error>,
}

impl EachEndpoint {
    fn new(command: &ParsedCommand<'_>, query: Query) -> Self {
        Self {
            query,
            source: EndpointSource::new(command),
            endpoints: VecDeque::new(),
            responses: Vec::new(),
            last_error: None,
        }
    }

    /// Queries the next endpoint. Prints the responses after the last.
    fn query_next(&self, client: &mut Client<'_>) -> ControlFlow<i32> {
        if let Some(endpoint) = self.endpoints.front() {
            let request = match self.query {
                Query::Status => Request::Status(StatusRequest {}),
                Query::Hash(revision) => Request::HashKv(HashKvRequest { revision }),
                Query::Defragment => Request::Defragment(DefragmentRequest {}),
            };
            client.connect_and_send(endpoint.node, request)?;
            return Continue(());
        }
        let printer = client.printer();
        match self.query {
            Query::Status => client.print_result(printer.endpoint_status(&self.responses))?,
            Query::Hash(_) => client.print_result(printer.endpoint_hashes(&self.responses))?,
            Query::Defragment => {}
        }
        match (&self.last_error, self.query) {
            (None, _) => Break(0),
            (Some(error), Query::Hash(_)) => client.fail(error, ERROR),
            (Some(_), _) => Break(ERROR),
        }
    }

    fn handle_response(
        &mut self,
        result: &Result<Response, Error>,
        sent: SentTo,
        client: &mut Client<'_>,
    ) {
        let Some(Endpoint { text, .. }) = self.endpoints.pop_front() else {
            return;
        };
        let took = format_duration(client.now() - sent.at);
        let error = match result {
            Ok(_) if self.query == Query::Defragment => {
                client.print(&format!(
                    "Finished defragmenting etcd member[{text}]. took {took}"
                ));
                return;
            }
            Ok(response) => {
                self.responses.push(EndpointResponse {
                    endpoint: text,
                    response: response.clone(),
                });
                return;
            }
            Err(error) => error,
        };
        client.print_error(&match self.query {
            Query::Status => format!("Failed to get the status of endpoint {text} ({error})"),
            Query::Hash(_) => format!("Failed to get the hash of endpoint {text} ({error})"),
            Query::Defragment => {
                format!("Failed to defragment etcd member[{text}]. took {took}. ({error})")
            }
        });
        self.last_error = Some(error.clone());
    }
}

impl Program for EachEndpoint {
    fn login_failed(&mut self, error: &Error, client: &mut Client<'_>) -> ControlFlow<i32> {
        client.fail(error, self.source.login_failure())
    }

    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        if let Some(endpoints) = self.source.endpoints(&event, client)? {
            self.endpoints = endpoints.into();
        } else if let ClientEvent::LoginFailed(error, _) = &event {
            return self.login_failed(error, client);
        } else if let ClientEvent::Response(result, sent) = &event
            && !self.endpoints.is_empty()
        {
            self.handle_response(result, *sent, client);
        } else {
            return Continue(());
        }
        self.query_next(client)
    }
}

/// `endpoint health`: reads a key at all endpoints at once, and then the alarms.
#[derive(Debug)]
struct HealthCheck {
    source: EndpointSource,
    /// The endpoints that have not responded, by the number of the request. An endpoint whose read has succeeded is asked for its alarms
    /// next, and is stored with the latency of that read.
    checked: BTreeMap<usize, (Endpoint, Option<String>)>,
    results: Vec<EndpointHealth>,
    /// Set if the only login has failed, in a run without `Change::LoginAtEachEndpoint`. Then no endpoint is healthy.
    login_error: Option<Error>,
}

impl HealthCheck {
    fn send_all(&mut self, endpoints: Vec<Endpoint>, client: &mut Client<'_>) -> ControlFlow<i32> {
        for endpoint in endpoints {
            if let Some(error) = &self.login_error {
                self.results.push(without_login(endpoint, error));
                continue;
            }
            let read = RangeRequest {
                key: "health".into(),
                ..RangeRequest::default()
            };
            let number = client.connect_and_send(endpoint.node, Request::Range(read))?;
            self.checked.insert(number, (endpoint, None));
        }
        Continue(())
    }

    fn handle_response(
        &mut self,
        result: &Result<Response, Error>,
        sent: SentTo,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        let Some((endpoint, read)) = self.checked.remove(&sent.number) else {
            return Continue(());
        };
        let took = format_duration(client.now() - sent.at);
        let (took, error) = match (read, result) {
            // A denied read has gone through the cluster as well.
            (None, Ok(_) | Err(Error::PermissionDenied)) => {
                let alarms = Request::Alarm(AlarmRequest::default());
                let number = client.send_to(endpoint.node, alarms)?;
                self.checked.insert(number, (endpoint, Some(took)));
                return Continue(());
            }
            (None, Err(error)) => (took, error.to_string()),
            (Some(read_took), _) => (read_took, alarm_error(result)),
        };
        self.results.push(EndpointHealth {
            endpoint: endpoint.text,
            took,
            error,
        });
        Continue(())
    }

    fn print(&self, client: &mut Client<'_>) -> ControlFlow<i32> {
        let printer = client.printer();
        match printer.health(&self.results) {
            // `printer_simple.go` prints only the unhealthy ones to standard error.
            Ok(text) if printer.is_simple() => {
                for line in text.lines() {
                    if line.contains(" is healthy: ") {
                        client.print(line);
                    } else {
                        client.print_error(line);
                    }
                }
            }
            result => client.print_result(result)?,
        }
        if self.results.iter().all(|health| health.error.is_empty()) {
            Break(0)
        } else {
            client.fail("unhealthy cluster", ERROR)
        }
    }
}

/// The health of an endpoint at which the login has failed.
fn without_login(endpoint: Endpoint, error: &Error) -> EndpointHealth {
    EndpointHealth {
        endpoint: endpoint.text,
        took: String::new(),
        error: error.to_string(),
    }
}

/// What makes an endpoint with these alarms unhealthy. Empty if nothing does.
fn alarm_error(result: &Result<Response, Error>) -> String {
    match result {
        Ok(Response::Alarm(list)) if list.alarms.is_empty() => String::new(),
        Ok(Response::Alarm(list)) => {
            let names = list
                .alarms
                .iter()
                .map(|alarm| alarm_name(alarm.alarm))
                .map(|name| format!("{name} "));
            format!("Active Alarm(s): {}", names.collect::<String>())
        }
        _ => "Unable to fetch the alarm list".to_owned(),
    }
}

impl Program for HealthCheck {
    fn login_failed(&mut self, error: &Error, client: &mut Client<'_>) -> ControlFlow<i32> {
        if self.source == EndpointSource::MemberList {
            return client.fail(error, ERROR);
        }
        self.login_error = Some(error.clone());
        self.next(ClientEvent::Started, client)
    }

    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        if let Some(endpoints) = self.source.endpoints(&event, client)? {
            self.send_all(endpoints, client)?;
        } else if let ClientEvent::LoginFailed(error, sent) = &event
            && let Some((endpoint, _)) = self.checked.remove(&sent.number)
        {
            self.results.push(without_login(endpoint, error));
        } else if let ClientEvent::Response(result, sent) = event {
            self.handle_response(&result, sent, client)?;
        } else {
            return Continue(());
        }
        if self.checked.is_empty() {
            self.print(client)
        } else {
            Continue(())
        }
    }
}
