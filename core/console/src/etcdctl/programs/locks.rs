//! `lock` and `elect` (`lock_command.go`, `elect_command.go`, `client/v3/concurrency/session.go`).

use std::ops::ControlFlow::{self, Break, Continue};

use bytes::Bytes;

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, bad_args};
use crate::etcdctl::exit::ERROR;
use crate::etcdctl::print::ResponseText;
use crate::etcdctl::program::{Program, ProgramResult};
use glassraft_base::etcd_api::{
    Event, EventType, KeyValue, LeaseGrantRequest, LeaseKeepAliveRequest, QueueKey, RangeResponse,
    Request, Response, ResponseHeader, StreamRequest, StreamResponse, WatchResponse,
    prefix_range_end, watch_from,
};

/// The TTL of a candidate's lease in s (`defaultSessionTTL`).
const SESSION_TTL: i64 = 60;

pub(crate) fn lock(command: &ParsedCommand<'_>) -> ProgramResult {
    let [name, nested @ ..] = command.arguments() else {
        return Err(bad_args(
            "lock takes a lock name argument and an optional command to execute",
        ));
    };
    let ttl = command.flags.int_or("ttl", 10);
    let ttl = if ttl > 0 { ttl } else { SESSION_TTL };
    let mut owner = Owner::new(name, Bytes::new(), ttl);
    owner.command = nested.to_vec();
    owner.is_lock = true;
    Ok(Box::new(owner))
}

pub(crate) fn elect(command: &ParsedCommand<'_>) -> ProgramResult {
    let listen = command.flags.is_set("listen");
    match command.arguments() {
        [_, _] if listen => Err(bad_args("proposal given but -l is set")),
        [name] if listen => Ok(Box::new(Observer {
            name: name.clone(),
            stream: None,
            has_leader: false,
        })),
        [_] => Err(bad_args("no proposal argument but -l not set")),
        [name, proposal] => {
            let proposal = Bytes::from(proposal.clone());
            Ok(Box::new(Owner::new(name, proposal, SESSION_TTL)))
        }
        _ => Err(bad_args(
            "elect takes one election name argument and an optional proposal argument",
        )),
    }
}

/// The step that an [`Owner`] waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    GrantLease,
    CreateKey,
    GetPredecessor,
    /// The predecessor is watched on this stream.
    WatchPredecessor(usize),
    /// Checks that the lease has not expired in the meantime.
    CheckKey,
    /// Gets the key in order to print it.
    PrintKey,
    /// Owns the lock or the leadership until a signal arrives or the lease expires.
    Own,
    /// Owns the lock while a command runs.
    RunCommand,
    /// Releases the lock or the leadership, and exits with this status.
    Release(i32),
}

/// Acquires a lock or a leadership, and keeps it.
#[derive(Debug)]
struct Owner {
    name: String,
    /// The proposal of a candidate.
    value: Bytes,
    ttl: i64,
    is_lock: bool,
    /// The command to run with the lock. Empty for none.
    command: Vec<String>,
    /// The client's key in the queue, once its lease has been granted.
    key: Option<QueueKey>,
    /// The stream that keeps the lease alive.
    session: Option<usize>,
    step: Step,
}

impl Owner {
    fn new(name: &str, value: Bytes, ttl: i64) -> Self {
        Self {
            name: name.to_owned(),
            value,
            ttl,
            is_lock: false,
            command: Vec::new(),
            key: None,
            session: None,
            step: Step::GrantLease,
        }
    }

    /// Sends a request of the key, and waits for the response.
    fn send(
        &mut self,
        step: Step,
        request: fn(&QueueKey) -> Request,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        self.step = step;
        match &self.key {
            Some(key) => client.send(request(key)),
            None => Break(ERROR),
        }
    }

    fn release(&mut self, status: i32, client: &mut Client<'_>) -> ControlFlow<i32> {
        let request = if self.is_lock {
            QueueKey::unlock_request
        } else {
            QueueKey::resign_request
        };
        self.send(Step::Release(status), request, client)
    }

    fn handle_response(
        &mut self,
        response: &Response,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        match (self.step, response) {
            (Step::GrantLease, Response::LeaseGrant(lease)) => {
                let keep_alive = LeaseKeepAliveRequest { id: lease.id };
                let session = client.open_stream(StreamRequest::LeaseKeepAlive(keep_alive))?;
                self.session = Some(session);
                self.key = Some(QueueKey::new(
                    self.name.as_bytes(),
                    lease.id,
                    self.value.clone(),
                ));
                self.send(Step::CreateKey, QueueKey::create_request, client)
            }
            (Step::CreateKey, Response::Txn(created)) => {
                if let Some(key) = &mut self.key {
                    key.set_created(created);
                }
                self.send(Step::GetPredecessor, QueueKey::predecessor_request, client)
            }
            (Step::GetPredecessor, Response::Range(predecessor)) => {
                let Some(watch) = QueueKey::predecessor_watch(predecessor) else {
                    let step = if self.is_lock {
                        Step::CheckKey
                    } else {
                        Step::PrintKey
                    };
                    return self.send(step, QueueKey::get_request, client);
                };
                let stream = client.open_stream(StreamRequest::Watch(watch))?;
                self.step = Step::WatchPredecessor(stream);
                Continue(())
            }
            (Step::CheckKey, Response::Range(own)) if own.kvs.is_empty() => {
                client.fail("mutex: session is expired", ERROR)
            }
            (Step::CheckKey, _) if self.command.is_empty() => {
                self.send(Step::PrintKey, QueueKey::get_request, client)
            }
            (Step::CheckKey, _) => {
                self.step = Step::RunCommand;
                client.run_command(&self.command)
            }
            (Step::PrintKey, Response::Range(own)) if own.kvs.is_empty() && self.is_lock => {
                client.fail("lock lost on init", ERROR)
            }
            (Step::PrintKey, _) => {
                self.step = Step::Own;
                client.print_response(response, &ResponseText::Response)
            }
            (Step::Release(status), _) => Break(status),
            _ => Continue(()),
        }
    }

    fn lease_expired(&mut self, client: &mut Client<'_>) -> ControlFlow<i32> {
        self.session = None;
        match self.step {
            Step::Own if self.is_lock => client.fail("session expired", ERROR),
            Step::Own => client.fail("elect: session expired", ERROR),
            _ => Continue(()),
        }
    }

    fn interrupted(&mut self, client: &mut Client<'_>) -> ControlFlow<i32> {
        match self.step {
            Step::Own => self.release(0, client),
            // A real command would get the signal, too. Here it runs to its end.
            Step::RunCommand | Step::Release(_) => Continue(()),
            Step::GrantLease => client.fail("context canceled", ERROR),
            _ => {
                if let Step::WatchPredecessor(stream) = self.step {
                    client.close_stream(stream);
                }
                client.print_error("Error: context canceled");
                self.release(ERROR, client)
            }
        }
    }
}

impl Program for Owner {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        match event {
            ClientEvent::Started => {
                client.disable_timeout();
                let ttl = self.ttl;
                client.send(Request::LeaseGrant(LeaseGrantRequest { ttl, id: 0 }))
            }
            ClientEvent::Response(result, _) => match (&*result, self.step) {
                (Ok(response), _) => self.handle_response(response, client),
                (Err(_), Step::Release(status)) if status != 0 => Break(status),
                (Err(error), _) => client.fail(error, ERROR),
            },
            ClientEvent::StreamResponse(stream, response) => match &*response {
                StreamResponse::Watch(watch) if self.step == Step::WatchPredecessor(stream) => {
                    if !watch.canceled && !watch.events.iter().any(is_deletion) {
                        return Continue(());
                    }
                    client.close_stream(stream);
                    // An older key can still exist.
                    self.send(Step::GetPredecessor, QueueKey::predecessor_request, client)
                }
                StreamResponse::LeaseKeepAlive(lease) if lease.ttl <= 0 => {
                    self.lease_expired(client)
                }
                _ => Continue(()),
            },
            ClientEvent::StreamClosed(stream, _) if self.session == Some(stream) => {
                self.lease_expired(client)
            }
            ClientEvent::StreamClosed(stream, error)
                if self.step == Step::WatchPredecessor(stream) =>
            {
                let error = error.map_or("context canceled".to_owned(), |error| error.to_string());
                client.print_error(&format!("Error: {error}"));
                self.release(ERROR, client)
            }
            ClientEvent::CommandExited(0) => self.release(0, client),
            ClientEvent::CommandExited(status) => {
                client.print_error(&format!("Error: exit status {status}"));
                self.release(status, client)
            }
            ClientEvent::Interrupted => self.interrupted(client),
            _ => Continue(()),
        }
    }

    fn needs_cleanup(&self) -> bool {
        true
    }
}

fn is_deletion(event: &Event) -> bool {
    event.r#type == EventType::Delete as i32
}

/// `elect -l`: prints each leader and its proposals (`election.go`, `observe`).
#[derive(Debug)]
struct Observer {
    name: String,
    /// The stream that watches the key of the leader, or all keys while there is no leader.
    stream: Option<usize>,
    has_leader: bool,
}

impl Observer {
    /// Prints the leader and watches its key.
    fn found_leader(
        &mut self,
        header: &ResponseHeader,
        kv: &KeyValue,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        print_key(header, kv, client)?;
        self.has_leader = true;
        self.watch(&kv.key, &Bytes::new(), header.revision + 1, client)
    }

    fn watch(
        &mut self,
        key: &Bytes,
        range_end: &Bytes,
        revision: i64,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        if let Some(previous) = self.stream.take() {
            client.close_stream(previous);
        }
        let watch = watch_from(key, range_end, revision);
        self.stream = Some(client.open_stream(StreamRequest::Watch(watch))?);
        Continue(())
    }

    fn handle_owner(
        &mut self,
        response: &RangeResponse,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        let header = response.header.clone().unwrap_or_default();
        if let Some(kv) = response.kvs.first() {
            return self.found_leader(&header, kv, client);
        }
        self.has_leader = false;
        let prefix = format!("{}/", self.name);
        let end = prefix_range_end(prefix.as_bytes());
        self.watch(&prefix.into(), &end, header.revision, client)
    }

    fn handle_events(
        &mut self,
        watch: &WatchResponse,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        let header = watch.header.clone().unwrap_or_default();
        for event in &watch.events {
            let kv = event.kv.clone().unwrap_or_default();
            match (is_deletion(event), self.has_leader) {
                (true, true) => return client.send(QueueKey::owner_request(self.name.as_bytes())),
                (true, false) => {}
                (false, false) => {
                    let revision = kv.mod_revision;
                    let header = ResponseHeader { revision, ..header };
                    return self.found_leader(&header, &kv, client);
                }
                (false, true) => print_key(&header, &kv, client)?,
            }
        }
        Continue(())
    }
}

/// Prints a key and its value as `get` does.
fn print_key(header: &ResponseHeader, kv: &KeyValue, client: &mut Client<'_>) -> ControlFlow<i32> {
    let response = Response::Range(RangeResponse {
        header: Some(header.clone()),
        kvs: vec![kv.clone()],
        ..RangeResponse::default()
    });
    client.print_response(&response, &ResponseText::Response)
}

impl Program for Observer {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        match event {
            ClientEvent::Started => {
                client.disable_timeout();
                client.send(QueueKey::owner_request(self.name.as_bytes()))
            }
            ClientEvent::Response(result, _) => match client.response(&result)? {
                Response::Range(response) => self.handle_owner(response, client),
                _ => Continue(()),
            },
            ClientEvent::StreamResponse(stream, response) if self.stream == Some(stream) => {
                match &*response {
                    StreamResponse::Watch(watch) => self.handle_events(watch, client),
                    StreamResponse::LeaseKeepAlive(_) => Continue(()),
                }
            }
            ClientEvent::StreamClosed(..) => client.fail("elect: observer lost", ERROR),
            ClientEvent::Interrupted => Break(0),
            _ => Continue(()),
        }
    }

    fn needs_cleanup(&self) -> bool {
        true
    }
}
