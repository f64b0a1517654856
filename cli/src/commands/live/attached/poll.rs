//! Asks the members of a real cluster periodically, and reports their answers to the app.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use glassraft_base::NodeId;
use glassraft_base::etcd_api::StatusResponse;
use glassraft_run::{Catalogs, ClusterReport, MemberCatalog, MemberReport};
use tokio::task::JoinSet;
use tokio::time::{MissedTickBehavior, interval, sleep, timeout};

use crate::commands::live::feed::Board;

use super::client::Client;
use super::clusters::{self, Endpoint};
use super::keys::first_keys;
use super::latencies::Latencies;
use super::roster;

/// The time between two questions for the status and the members, and between two for metrics.
const INTERVAL: Duration = Duration::from_secs(1);
const LONG_INTERVAL: Duration = Duration::from_secs(5);

/// The pause after reading a member's keys, as a multiple of the time that the read took. The member may be overloaded.
const PAUSE_PER_READ: u32 = 20;

/// The longest pause after a read of the keys has failed.
const MAX_RETRY_PAUSE: Duration = Duration::from_secs(20);

/// What the members have answered.
pub(super) struct Watcher {
    board: Arc<Board>,
    clients: Vec<Client>,
    state: Mutex<State>,
}

struct State {
    /// What each client's endpoint has answered. `catalogs` and `answered` have the same indexes.
    endpoints: Vec<Endpoint>,
    catalogs: Vec<MemberCatalog>,
    /// When each endpoint last answered, or else when it was first asked.
    answered: Vec<Instant>,
    /// The places of the clients that are waiting for a status.
    waiting: BTreeSet<usize>,
    /// The last report to the app, and the place of the client behind each of its polled members.
    report: ClusterReport,
    shown: Vec<usize>,
    /// Whether the catalogs have changed since they were last sent to the app.
    has_new_keys: bool,
    /// The last leader with its term, and when it was seen first.
    leader: Option<((u64, u64), Instant)>,
}

impl Watcher {
    /// Waits for one status request to each member, so that the app starts with data. Background tasks then poll the members.
    pub(super) async fn start(
        clients: Vec<Client>,
        hides_values: bool,
        board: Arc<Board>,
    ) -> Arc<Self> {
        let endpoints = clients.iter().map(|client| Endpoint {
            report: MemberReport {
                url: client.connection().route.address.to_string(),
                ..MemberReport::default()
            },
            ..Endpoint::default()
        });
        let places = 0..clients.len();
        let state = Mutex::new(State {
            endpoints: endpoints.collect(),
            catalogs: vec![MemberCatalog::default(); clients.len()],
            answered: vec![Instant::now(); clients.len()],
            waiting: BTreeSet::new(),
            report: ClusterReport {
                hides_values,
                ..ClusterReport::default()
            },
            shown: Vec::new(),
            has_new_keys: false,
            leader: None,
        });
        let watcher = Arc::new(Self {
            board,
            clients,
            state,
        });
        watcher.ask_all().join_all().await;
        watcher.publish();
        watcher.state().print_problems();
        for place in places {
            tokio::spawn(Arc::clone(&watcher).follow_keys(place));
            tokio::spawn(Arc::clone(&watcher).follow_metrics(place));
        }
        tokio::spawn(Arc::clone(&watcher).follow_statuses());
        watcher
    }

    /// The endpoint of the member that the app shows as a node.
    pub(super) fn url_of(&self, node: NodeId) -> Option<String> {
        let url = self.state().report.members.get(node.index())?.url.clone();
        (!url.is_empty()).then_some(url)
    }

    /// Locks the state. Nothing panics while it holds the lock.
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn follow_statuses(self: Arc<Self>) {
        let mut ticks = interval(INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            ticks.tick().await;
            // A slow member does not hold up the others. Its answer appears in a later report.
            let _late = timeout(INTERVAL, tokio::spawn(self.ask_all().join_all())).await;
            self.publish();
        }
    }

    /// Asks all endpoints at once, so that their indexes can be compared.
    fn ask_all(self: &Arc<Self>) -> JoinSet<()> {
        let idle = (0..self.clients.len()).filter(|place| self.state().waiting.insert(*place));
        idle.map(|place| Arc::clone(self).ask_status(place))
            .collect()
    }

    async fn ask_status(self: Arc<Self>, place: usize) {
        let before = self.state().endpoints.clone();
        let start = Instant::now();
        // An outdated list beside a new status would make a change of members look like a second cluster.
        let client = &self.clients[place];
        let (answer, members) = tokio::join!(client.status(), client.members());
        let mut state = self.state();
        if let Ok(status) = &answer {
            let others = (0..before.len()).filter(|other| *other != place);
            let twins = others.filter(|other| before[*other].contradicts(status));
            state.endpoints[place].strangers.extend(twins);
        }
        if let Ok(listed) = members {
            state.endpoints[place].listed = listed;
        }
        state.note_status(place, answer, start.elapsed());
    }

    fn publish(&self) {
        let mut state = self.state();
        state.note_overdue();
        clusters::compare(&mut state.endpoints);
        let (mut members, shown) = roster::members(&state.endpoints);
        for (member, place) in members.iter_mut().zip(&shown) {
            member.silent_s = state.answered[*place].elapsed().as_secs();
        }
        if std::mem::take(&mut state.has_new_keys) || shown != state.shown {
            let catalogs = shown.iter().map(|place| state.catalogs[*place].clone());
            self.board.show_catalogs(&Catalogs {
                members: catalogs.collect(),
            });
        }
        let was_watching = state
            .report
            .members
            .iter()
            .any(|member| member.status.is_some());
        state.report.members = members;
        state.shown = shown;
        state.note_leader(was_watching);
        self.board.show_members(&state.report);
    }

    /// Reads the keys of a member whenever its revision has changed.
    async fn follow_keys(self: Arc<Self>, place: usize) {
        let keys_only = self.state().report.hides_values;
        let mut rested = Instant::now();
        loop {
            let start = Instant::now();
            if self.state().endpoints[place].report.status.is_none() {
                // The last read was slow because of this outage, so the member needs no pause after it.
                rested = start;
            } else if start >= rested && self.state().lacks_keys(place) {
                let answer = first_keys(&self.clients[place], keys_only).await;
                let pause = start.elapsed() * PAUSE_PER_READ;
                rested = Instant::now()
                    + answer
                        .as_ref()
                        .map_or(pause.min(MAX_RETRY_PAUSE), |_| pause);
                let mut state = self.state();
                let catalog = &mut state.catalogs[place];
                catalog.error = answer.as_ref().err().cloned().unwrap_or_default();
                catalog.keys = answer.ok().or(catalog.keys.take());
                state.has_new_keys = true;
            }
            sleep(INTERVAL).await;
        }
    }

    async fn follow_metrics(self: Arc<Self>, place: usize) {
        let mut latencies = Latencies::default();
        loop {
            let text = self.clients[place].connection().metrics().await;
            let metrics = text.map(|it| latencies.add(Instant::now(), &it));
            self.state().endpoints[place].report.metrics = metrics;
            sleep(LONG_INTERVAL).await;
        }
    }
}

impl State {
    fn lacks_keys(&self, place: usize) -> bool {
        let known = &self.catalogs[place];
        let is_stale = self.endpoints[place].report.revision() != known.revision();
        self.shown.contains(&place) && (is_stale || !known.error.is_empty())
    }

    fn note_status(
        &mut self,
        place: usize,
        answer: Result<StatusResponse, String>,
        took: Duration,
    ) {
        let Endpoint {
            report,
            cluster,
            progress,
            ..
        } = &mut self.endpoints[place];
        if let Ok(status) = &answer {
            (*cluster, report.id) = status
                .header
                .as_ref()
                .map_or((0, 0), |it| (it.cluster_id, it.member_id));
            *progress = (status.raft_term, status.raft_index);
            self.answered[place] = Instant::now();
        }
        report.error = answer.as_ref().err().cloned().unwrap_or_default();
        report.status = answer.ok();
        report.answer_us = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        self.waiting.remove(&place);
    }

    /// A member that has missed a round may be frozen or merely slow, so it keeps its status, but with a warning.
    fn note_overdue(&mut self) {
        for &place in &self.waiting {
            let report = &mut self.endpoints[place].report;
            if report.status.is_some() {
                let age_s = self.answered[place].elapsed().as_secs();
                report.error =
                    format!("its response is overdue, so the status shown is {age_s} s old");
            }
        }
    }

    /// Members do not report when their leader was elected, so its time in office counts from the first answer that named it. If
    /// we were not watching before that answer, the election can be older.
    fn note_leader(&mut self, was_watching: bool) {
        if self.report.is_mixed() {
            self.leader = None;
            self.report.saw_election = false;
        }
        let Some(named) = self.report.named_leader() else {
            return;
        };
        if self.leader.is_none_or(|(known, _)| known != named) {
            self.report.saw_election = was_watching && self.leader.is_some();
            self.leader = Some((named, Instant::now()));
        }
        self.report.leader_s = self
            .leader
            .map_or(0, |(_, since)| since.elapsed().as_secs());
    }

    fn print_problems(&self) {
        for member in self.report.members.iter().filter(|it| !it.error.is_empty()) {
            let what = if member.is_refusing() {
                "refuses to report its status"
            } else {
                "is not responding"
            };
            eprintln!(
                "glassraft: {} {what}: {}. Retrying every second",
                member.url, member.error
            );
        }
        if self.report.is_mixed() {
            eprintln!(
                "glassraft: the endpoints belong to {} different clusters",
                self.report.clusters().len()
            );
        }
    }
}
