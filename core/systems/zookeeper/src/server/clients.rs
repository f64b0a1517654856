//! The clients of a server: their sessions, requests and watches.

use crate::effects::Effects;
use crate::ids::{SessionId, Zxid};
use crate::message::{Body, Forwarded};
use crate::request::{
    ErrorCode, FromClient, Read, Request, Response, Socket, ToClient, WatchEvent, WatchList, Write,
};
use crate::tree::{Change, Fired, Operation, Path};
use crate::watches::Watches;
use glassraft_base::RequestId;

use super::packet_size::{exceeds_limit, request_bytes, response_bytes};
use super::state::{Connection, Phase, Server, TICK_MS, expiry_ms};

/// The bounds of a session's timeout, in ticks.
const MIN_TIMEOUT: u64 = 2;
const MAX_TIMEOUT: u64 = 20;

/// The number of the request that opens a session.
const CONNECT: u64 = 0;

impl Server {
    /// Handles what a client sends.
    pub(crate) fn on_client(
        &mut self,
        client: Socket,
        sent: FromClient,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        self.statistics.received += 1;
        match sent {
            FromClient::Connect {
                session,
                timeout_ms,
                seen,
            } => self.connect_client(client, session, timeout_ms, seen, now_ms, effects),
            FromClient::Disconnect => self.forget_client(client),
            FromClient::Word(word) => {
                let response = self.four_letter_word(&word, now_ms);
                effects.tell(client, ToClient::Text(response));
            }
            FromClient::Request { request, .. }
                if exceeds_limit(request_bytes(&request), self.behaviour) =>
            {
                self.close_client(client, effects);
            }
            FromClient::Ping | FromClient::Request { .. } | FromClient::SetWatches { .. } => {
                let Some(session) = self.connections.get(&client).map(|known| known.session) else {
                    effects.tell(client, ToClient::Closed);
                    return;
                };
                self.touch(session, now_ms);
                match sent {
                    FromClient::Request { xid, request } => {
                        self.execute(client, session, xid, request, now_ms, effects);
                    }
                    FromClient::SetWatches { watches, seen } => {
                        self.set_watches(client, session, &watches, seen, effects);
                    }
                    _ => self.tell(client, ToClient::Pong, effects),
                }
            }
        }
    }

    fn tell(&mut self, client: Socket, what: ToClient, effects: &mut Effects) {
        self.statistics.sent += 1;
        effects.tell(client, what);
    }

    /// Opens a session, or continues one.
    fn connect_client(
        &mut self,
        client: Socket,
        session: Option<SessionId>,
        timeout_ms: u64,
        seen: Zxid,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        if !self.is_serving() || seen > self.tree.zxid {
            // Otherwise, a client that has seen a newer change would read older data here.
            effects.tell(client, ToClient::Closed);
            return;
        }
        let timeout_ms = timeout_ms.clamp(MIN_TIMEOUT * TICK_MS, MAX_TIMEOUT * TICK_MS);
        let known = session.unwrap_or(self.next_session);
        let connection = Connection {
            session: known,
            timeout_ms,
            waits_for: Some(CONNECT),
        };
        self.connections.insert(client, connection);
        if session.is_none() {
            self.next_session.0 += 1;
            self.submit(
                known,
                CONNECT,
                client.client,
                Write::CreateSession(timeout_ms),
                now_ms,
                effects,
            );
            return;
        }
        if let Phase::Following(following) = &mut self.phase {
            effects.log(format!("Learner: Revalidating client: {known}"));
            following.revalidating.insert(known, client);
            let question = Body::Revalidate(known);
            effects.send(following.leader, following.connection, question);
        } else {
            let is_open = self.touch(known, now_ms);
            self.end_connecting(client, known, is_open, now_ms, effects);
        }
    }

    /// Tells a client whether its session is open.
    pub(super) fn end_connecting(
        &mut self,
        client: Socket,
        session: SessionId,
        is_open: bool,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let Some(connection) = self.connections.get_mut(&client) else {
            return;
        };
        connection.waits_for = None;
        let timeout_ms = connection.timeout_ms;
        if is_open {
            self.touch(session, now_ms);
            let connected = ToClient::Connected {
                session,
                timeout_ms,
            };
            self.tell(client, connected, effects);
        } else {
            self.connections.remove(&client);
            self.tell(client, ToClient::Expired, effects);
        }
    }

    /// Notes that a session was heard from. Returns whether it is open, as far as the server knows.
    pub(super) fn touch(&mut self, session: SessionId, now_ms: u64) -> bool {
        match &mut self.phase {
            Phase::Following(following) => {
                following.touched.insert(session);
                true
            }
            Phase::Leading(leading) => {
                let timeout_ms = leading.proposed.session(session);
                if let Some(timeout_ms) = timeout_ms
                    && leading.expiries.contains(&session)
                {
                    leading
                        .expiries
                        .insert(session, expiry_ms(now_ms, timeout_ms));
                    return true;
                }
                false
            }
            Phase::Starting { .. } | Phase::Looking(_) => false,
        }
    }

    /// Closes the connection of a client that has left. Its session stays open.
    fn forget_client(&mut self, client: Socket) {
        if let Some(connection) = self.connections.remove(&client) {
            let session = connection.session;
            let mut others = self.connections.values();
            if !others.any(|other| other.session == session) {
                self.watches.forget(session);
            }
        }
    }

    fn close_client(&mut self, client: Socket, effects: &mut Effects) {
        self.forget_client(client);
        effects.tell(client, ToClient::Closed);
    }

    /// Closes the connections of all clients.
    pub(super) fn close_clients(&mut self, effects: &mut Effects) {
        self.watches = Watches::default();
        for client in std::mem::take(&mut self.connections).into_keys() {
            effects.tell(client, ToClient::Closed);
        }
    }

    /// Passes a request to the leader.
    fn submit(
        &mut self,
        session: SessionId,
        xid: u64,
        client: RequestId,
        write: Write,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        if let Phase::Following(following) = &self.phase {
            let request = Forwarded {
                session,
                xid,
                client,
                write,
            };
            let request = Body::Request(Box::new(request));
            effects.send(following.leader, following.connection, request);
        } else {
            self.propose(session, xid, Some(client), &write, now_ms, effects);
        }
    }

    fn execute(
        &mut self,
        client: Socket,
        session: SessionId,
        xid: u64,
        request: Request,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let result = match request {
            Request::Write(_) | Request::Sync => {
                if let Some(connection) = self.connections.get_mut(&client) {
                    connection.waits_for = Some(xid);
                }
                if let Request::Write(write) = request {
                    self.submit(session, xid, client.client, write, now_ms, effects);
                } else if let Phase::Following(following) = &self.phase {
                    let question = Body::Sync { session, xid };
                    effects.send(following.leader, following.connection, question);
                } else {
                    self.on_sync(self.node, session, xid, effects);
                }
                return;
            }
            Request::Read(read, is_watched) => self.read(session, &read, is_watched),
            Request::AddWatch(path, mode) => {
                self.watches.add(&path, session, mode);
                Ok(Response::Done)
            }
            Request::RemoveWatches(path) => {
                if self.watches.remove(&path, session) {
                    Ok(Response::Done)
                } else {
                    Err(ErrorCode::NoWatcher)
                }
            }
        };
        self.respond(client, xid, result, effects);
    }

    fn respond(
        &mut self,
        client: Socket,
        xid: u64,
        result: Result<Response, ErrorCode>,
        effects: &mut Effects,
    ) {
        if let Ok(response) = &result
            && exceeds_limit(response_bytes(response), self.behaviour)
        {
            // In reality it is the client that closes the connection, with the same result.
            self.close_client(client, effects);
            return;
        }
        let zxid = self.tree.zxid;
        let response = ToClient::Response { xid, zxid, result };
        self.tell(client, response, effects);
    }

    /// Answers a read from the server's own copy.
    fn read(
        &mut self,
        session: SessionId,
        read: &Read,
        is_watched: bool,
    ) -> Result<Response, ErrorCode> {
        let path = match read {
            Read::Data(path) | Read::Exists(path) | Read::Children(path) => path,
            Read::Descendants(path) => return Ok(Response::Paths(self.tree.descendants(path))),
            Read::Ephemerals(prefix) => {
                let mut paths = self.tree.ephemerals_of(session);
                paths.retain(|path| path.starts_with(&**prefix));
                return Ok(Response::Paths(paths));
            }
        };
        let found = self.tree.get(path);
        let waits_for_node = matches!(read, Read::Exists(_));
        if is_watched && (found.is_some() || waits_for_node) {
            match read {
                Read::Children(_) => self.watches.watch_children(path, session),
                _ => self.watches.watch_data(path, session),
            }
        }
        let node = found.ok_or(ErrorCode::NoNode)?;
        Ok(match read {
            Read::Data(_) => Response::Data(node.data.clone(), node.stat()),
            Read::Children(_) => {
                let names = node.children.iter().map(Path::clone);
                Response::Children(names.collect(), node.stat())
            }
            _ => Response::Stat(node.stat()),
        })
    }

    /// Takes over the watches of a client that has changed its server, and reports the events that the client has missed.
    fn set_watches(
        &mut self,
        client: Socket,
        session: SessionId,
        watches: &WatchList,
        seen: Zxid,
        effects: &mut Effects,
    ) {
        let mut missed = Vec::new();
        for path in &watches.data {
            match self.tree.get(path) {
                None => missed.push((WatchEvent::NodeDeleted, path)),
                Some(node) if node.modified > seen => {
                    missed.push((WatchEvent::NodeDataChanged, path));
                }
                Some(_) => self.watches.watch_data(path, session),
            }
        }
        for path in &watches.exists {
            match self.tree.get(path) {
                Some(_) => missed.push((WatchEvent::NodeCreated, path)),
                None => self.watches.watch_data(path, session),
            }
        }
        for path in &watches.children {
            match self.tree.get(path) {
                None => missed.push((WatchEvent::NodeDeleted, path)),
                Some(node) if node.children_modified > seen => {
                    missed.push((WatchEvent::NodeChildrenChanged, path));
                }
                Some(_) => self.watches.watch_children(path, session),
            }
        }
        for (path, mode) in &watches.lasting {
            self.watches.add(path, session, *mode);
        }
        for (event, path) in missed {
            self.tell(client, ToClient::Event(event, Path::clone(path)), effects);
        }
    }

    /// Tells the clients whose watches have fired.
    pub(super) fn tell_watchers(&mut self, fired: &Fired, effects: &mut Effects) {
        for session in self.watches.fire(fired) {
            if let Some(client) = self.client_of(session) {
                let (event, path) = fired;
                self.tell(client, ToClient::Event(*event, Path::clone(path)), effects);
            }
        }
    }

    fn client_of(&self, session: SessionId) -> Option<Socket> {
        let mut connections = self.connections.iter().rev();
        let own = connections.find(|(_, connection)| connection.session == session);
        own.map(|(client, _)| *client)
    }

    /// Answers the client that has asked for a change, if it is connected here.
    pub(super) fn respond_to_change(
        &mut self,
        change: &Change,
        result: Result<Response, ErrorCode>,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let Some(client) = self.client_of(change.session) else {
            return;
        };
        let waits_for = self
            .connections
            .get(&client)
            .and_then(|known| known.waits_for);
        let is_waiting = waits_for == Some(change.xid);
        match &change.operation {
            Operation::CreateSession(_) => {
                self.end_connecting(client, change.session, true, now_ms, effects);
            }
            Operation::CloseSession => {
                if is_waiting {
                    self.respond(client, change.xid, result, effects);
                }
                self.close_client(client, effects);
            }
            _ if is_waiting => self.end_request(client, change.xid, result, effects),
            _ => {}
        }
    }

    fn end_request(
        &mut self,
        client: Socket,
        xid: u64,
        result: Result<Response, ErrorCode>,
        effects: &mut Effects,
    ) {
        if let Some(connection) = self.connections.get_mut(&client) {
            connection.waits_for = None;
        }
        self.respond(client, xid, result, effects);
    }

    /// Ends a `sync`: the server now has what the leader had proposed when the client asked.
    pub(super) fn on_synced_with_leader(
        &mut self,
        session: SessionId,
        xid: u64,
        effects: &mut Effects,
    ) {
        if let Some(client) = self.client_of(session) {
            self.end_request(client, xid, Ok(Response::Done), effects);
        }
    }
}
