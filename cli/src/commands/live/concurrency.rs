//! etcd's services for locks and elections (`etcdserver/api/v3lock`, `etcdserver/api/v3election`).
//!
//! The node serves them with requests to itself, as etcd does. So the app shows these requests.

use bytes::Bytes;
use glassraft_base::etcd_api::{
    CampaignRequest, CampaignResponse, Code, DeleteRangeRequest, EmptyResponse, Error, EventType,
    KeyValue, LeaderKey, LeaderRequest, LeaderResponse, LeaseGrantRequest, LockRequest,
    LockResponse, ProclaimRequest, QueueKey, RangeResponse, Request, ResignRequest, Response,
    ResponseHeader, StreamRequest, StreamResponse, TxnResponse, UnlockRequest, prefix_range_end,
    watch_from,
};
use prost::Message;
use tokio::sync::mpsc;
use tonic::Status;

use super::cluster::{Caller, Refusal};
use super::endpoint::Node;

/// The time to live of a lease for a client that brings none (`client/v3/concurrency/session.go`).
const SESSION_TTL_S: i64 = 60;

/// A method with one request and one response.
#[derive(Clone, Copy, Debug)]
pub(super) enum Method {
    Lock,
    Unlock,
    Campaign,
    Proclaim,
    Leader,
    Resign,
}

const METHODS: [(&str, &str, Method); 6] = [
    ("v3lockpb.Lock/Lock", "/v3/lock/lock", Method::Lock),
    ("v3lockpb.Lock/Unlock", "/v3/lock/unlock", Method::Unlock),
    (
        "v3electionpb.Election/Campaign",
        "/v3/election/campaign",
        Method::Campaign,
    ),
    (
        "v3electionpb.Election/Proclaim",
        "/v3/election/proclaim",
        Method::Proclaim,
    ),
    (
        "v3electionpb.Election/Leader",
        "/v3/election/leader",
        Method::Leader,
    ),
    (
        "v3electionpb.Election/Resign",
        "/v3/election/resign",
        Method::Resign,
    ),
];

impl Method {
    /// The method with this name in gRPC, or with this path in the JSON gateway.
    pub(super) fn named(name: &str) -> Option<Self> {
        let mut methods = METHODS.iter();
        let method = methods.find(|(grpc, json, _)| *grpc == name || *json == name);
        method.map(|(_, _, method)| *method)
    }

    /// Handles an encoded request. An error has no code, because the node's own client drops it.
    pub(super) async fn call(
        self,
        node: &Node,
        caller: &Caller,
        message: &Bytes,
    ) -> Result<Vec<u8>, Refusal> {
        let response = self.respond(node, caller, message).await;
        response.map_err(|refusal| Refusal {
            code: Code::Unknown,
            ..refusal
        })
    }

    async fn respond(
        self,
        node: &Node,
        caller: &Caller,
        message: &Bytes,
    ) -> Result<Vec<u8>, Refusal> {
        let client = Client { node, caller };
        Ok(match self {
            Self::Lock => client.lock(decode(message)?).await?.encode_to_vec(),
            Self::Unlock => client.unlock(decode(message)?).await?.encode_to_vec(),
            Self::Campaign => client.campaign(decode(message)?).await?.encode_to_vec(),
            Self::Proclaim => client.proclaim(decode(message)?).await?.encode_to_vec(),
            Self::Leader => client.leader(&decode(message)?).await?.encode_to_vec(),
            Self::Resign => client.resign(decode(message)?).await?.encode_to_vec(),
        })
    }
}

fn decode<T: Message + Default>(message: &Bytes) -> Result<T, Refusal> {
    T::decode(message.clone()).map_err(|error| Refusal {
        code: Code::InvalidArgument,
        message: error.to_string(),
    })
}

/// A client of the node itself.
#[derive(Clone, Copy)]
struct Client<'a> {
    node: &'a Node,
    caller: &'a Caller,
}

/// Deletes the key of a client that gives up while it waits.
struct Withdrawal {
    node: Node,
    caller: Caller,
    unlock: Option<Request>,
}

impl Drop for Withdrawal {
    fn drop(&mut self) {
        if let Some(unlock) = self.unlock.take() {
            let cluster = self.node.cluster.clone();
            let caller = self.caller.clone();
            tokio::spawn(async move { cluster.request(caller, unlock, None).await });
        }
    }
}

impl Client<'_> {
    async fn send(&self, request: Request) -> Result<Response, Refusal> {
        let cluster = &self.node.cluster;
        cluster.request(self.caller.clone(), request, None).await
    }

    async fn range(&self, request: Request) -> Result<RangeResponse, Refusal> {
        match self.send(request).await? {
            Response::Range(response) => Ok(response),
            _ => Err(Error::Stopped.into()),
        }
    }

    async fn txn(&self, request: Request) -> Result<TxnResponse, Refusal> {
        match self.send(request).await? {
            Response::Txn(response) => Ok(response),
            _ => Err(Error::Stopped.into()),
        }
    }

    /// The client's lease, or a new one.
    async fn lease(&self, lease: i64) -> Result<i64, Refusal> {
        if lease != 0 {
            return Ok(lease);
        }
        let grant = LeaseGrantRequest {
            ttl: SESSION_TTL_S,
            id: 0,
        };
        match self.send(Request::LeaseGrant(grant)).await? {
            Response::LeaseGrant(response) => Ok(response.id),
            _ => Err(Error::Stopped.into()),
        }
    }

    /// Waits until the key is the oldest in its queue.
    async fn wait_in_queue(&self, key: &mut QueueKey) -> Result<Option<ResponseHeader>, Refusal> {
        let created = self.txn(key.create_request()).await?;
        if let Some(update) = key.set_created(&created) {
            self.txn(update).await?;
        }
        let mut withdrawal = Withdrawal {
            node: self.node.clone(),
            caller: self.caller.clone(),
            unlock: Some(key.unlock_request()),
        };
        let mut header = created.header;
        loop {
            let predecessor = self.range(key.predecessor_request()).await?;
            let Some(watch) = QueueKey::predecessor_watch(&predecessor) else {
                break;
            };
            self.wait_for_deletion(StreamRequest::Watch(watch)).await?;
            let own = self.range(key.get_request()).await?;
            if own.kvs.is_empty() {
                withdrawal.unlock = None;
                return Err(Refusal {
                    code: Code::Unknown,
                    message: "mutex: session is expired".to_owned(),
                });
            }
            header = own.header;
        }
        withdrawal.unlock = None;
        Ok(header)
    }

    async fn wait_for_deletion(&self, watch: StreamRequest) -> Result<(), Refusal> {
        let cluster = &self.node.cluster;
        let (_stream, mut responses) = cluster.open_stream(self.caller.clone(), watch);
        while let Some(response) = responses.recv().await {
            if let StreamResponse::Watch(response) = response? {
                if response.canceled {
                    break;
                }
                let mut events = response.events.iter();
                if events.any(|event| event.r#type == i32::from(EventType::Delete)) {
                    return Ok(());
                }
            }
        }
        Err(Error::WatchCanceled.into())
    }

    async fn lock(&self, request: LockRequest) -> Result<LockResponse, Refusal> {
        let lease = self.lease(request.lease).await?;
        let mut key = QueueKey::new(&request.name, lease, Bytes::new());
        let header = self.wait_in_queue(&mut key).await?;
        Ok(LockResponse {
            header,
            key: key.key().clone(),
        })
    }

    async fn unlock(&self, request: UnlockRequest) -> Result<EmptyResponse, Refusal> {
        let delete = DeleteRangeRequest {
            key: request.key,
            ..DeleteRangeRequest::default()
        };
        let response = self.send(Request::DeleteRange(delete)).await?;
        Ok(EmptyResponse {
            header: response.header().cloned(),
        })
    }

    async fn campaign(&self, request: CampaignRequest) -> Result<CampaignResponse, Refusal> {
        let lease = self.lease(request.lease).await?;
        let mut key = QueueKey::new(&request.name, lease, request.value);
        let header = self.wait_in_queue(&mut key).await?;
        Ok(CampaignResponse {
            header,
            leader: Some(LeaderKey {
                name: request.name,
                key: key.key().clone(),
                rev: key.create_revision(),
                lease,
            }),
        })
    }

    async fn proclaim(&self, request: ProclaimRequest) -> Result<EmptyResponse, Refusal> {
        let key = QueueKey::of_leader(&request.leader.unwrap_or_default());
        let response = self.txn(key.proclaim_request(request.value)).await?;
        if !response.succeeded {
            return Err(Error::ElectionNotLeader.into());
        }
        Ok(EmptyResponse {
            header: response.header,
        })
    }

    async fn leader(&self, request: &LeaderRequest) -> Result<LeaderResponse, Refusal> {
        let found = self.range(QueueKey::owner_request(&request.name)).await?;
        let kv = found.kvs.into_iter().next();
        Ok(LeaderResponse {
            header: found.header,
            kv: Some(kv.ok_or(Error::ElectionNoLeader)?),
        })
    }

    async fn resign(&self, request: ResignRequest) -> Result<EmptyResponse, Refusal> {
        let key = QueueKey::of_leader(&request.leader.unwrap_or_default());
        let response = self.txn(key.resign_request()).await?;
        Ok(EmptyResponse {
            header: response.header,
        })
    }
}

/// Sends the leader of an election, and each change of it.
pub(super) async fn observe(
    node: &Node,
    caller: &Caller,
    message: &Bytes,
    client: &mpsc::Sender<Result<Bytes, Status>>,
) -> Result<(), Status> {
    let request: LeaderRequest = decode(message)?;
    let own = Client { node, caller };
    let prefix = Bytes::from([&request.name[..], b"/"].concat());
    let mut last: Option<KeyValue> = None;
    loop {
        let found = own.range(QueueKey::owner_request(&request.name)).await?;
        let revision = found.header.as_ref().map_or(0, |header| header.revision);
        let leader = found.kvs.into_iter().next();
        if leader.is_some() && leader != last {
            let response = LeaderResponse {
                header: found.header,
                kv: leader.clone(),
            };
            let sent = client.send(Ok(response.encode_to_vec().into())).await;
            if sent.is_err() {
                return Ok(());
            }
        }
        last = leader;
        // Any change in the queue can change the leader or its value.
        let watch = watch_from(&prefix, &prefix_range_end(&prefix), revision + 1);
        let watch = StreamRequest::Watch(watch);
        let (_stream, mut responses) = node.cluster.open_stream(caller.clone(), watch);
        loop {
            tokio::select! {
                response = responses.recv() => match response {
                    // A compaction can cancel the watcher. Then the next one starts later.
                    Some(Ok(StreamResponse::Watch(response)))
                        if response.events.is_empty() && !response.canceled => {}
                    Some(Ok(_)) => break,
                    Some(Err(refusal)) => return Err(refusal.into()),
                    None => return Ok(()),
                },
                () = client.closed() => return Ok(()),
            }
        }
    }
}
