//! Clients that send random requests of every kind: auth, watch streams and lease keep-alives, in
//! addition to those of [`crate::chaos`].

use glassraft_base::etcd_api::{
    AuthDisableRequest, AuthEnableRequest, AuthRoleAddRequest, AuthRoleGetRequest,
    AuthRoleGrantPermissionRequest, AuthRoleRevokePermissionRequest, AuthUserAddRequest,
    AuthUserChangePasswordRequest, AuthUserDeleteRequest, AuthUserGrantRoleRequest,
    AuthUserListRequest, AuthenticateRequest, LeaseKeepAliveRequest, Permission, PermissionType,
    Request, Response, StreamRequest, WatchCancelRequest, WatchCreateRequest, WatchProgressRequest,
    WatchRequest, WatchRequestUnion,
};
use glassraft_base::{NodeId, RequestId};
use glassraft_run::Run;
use glassraft_world::Action;

use crate::chaos::{self, Dice};
use crate::{create_watch, n};

/// The number of tokens, and of streams, that the clients keep.
const MAX_HELD: usize = 6;

/// Random clients with their tokens and open streams.
#[derive(Debug, Default)]
pub struct RandomClients {
    /// The pending authenticate requests.
    pending_authentications: Vec<RequestId>,
    tokens: Vec<String>,
    streams: Vec<RequestId>,
}

impl RandomClients {
    /// Runs until `events` events are recorded. At random times, clients send requests and faults
    /// occur.
    pub fn disturb(&mut self, run: &mut Run, dice: &mut Dice, events: u64) {
        while run.trace().len() < events {
            run.advance(run.now() + dice.roll(100_000));
            self.collect_tokens(run);
            let node = n(u8::try_from(1 + dice.roll(5)).unwrap_or(1));
            let action = match dice.roll(20) {
                0 => chaos::random_action(dice.draw(), run.frame()),
                1..=6 => chaos::random_request(dice.draw(), run.frame()),
                7..=10 => random_auth_request(dice, node),
                11 | 12 => random_stream(dice, node),
                13 | 14 => self.random_stream_action(dice),
                _ => continue,
            };
            let authenticates = matches!(
                &action,
                Action::Request {
                    request: Request::Authenticate(_),
                    ..
                }
            );
            let opens = matches!(action, Action::OpenStream { .. });
            // An action that is impossible at this moment is refused.
            let Ok(Some(id)) = run.act(self.with_random_token(dice, action)) else {
                continue;
            };
            if authenticates {
                self.pending_authentications.push(id);
            } else if opens {
                self.streams.push(id);
                if self.streams.len() > MAX_HELD {
                    self.streams.remove(0);
                }
            }
        }
    }

    /// Collects the tokens of finished authenticate requests.
    fn collect_tokens(&mut self, run: &mut Run) {
        let tokens = &mut self.tokens;
        self.pending_authentications.retain(|id| {
            let result = run.take_result(*id);
            if let Some(Ok(Response::Authenticate(answer))) = result.as_deref() {
                tokens.push(answer.token.clone());
                if tokens.len() > MAX_HELD {
                    tokens.remove(0);
                }
            }
            result.is_none()
        });
    }

    /// Adds a token to most of the clients' requests.
    fn with_random_token(&self, dice: &mut Dice, action: Action) -> Action {
        let is_client_request =
            matches!(action, Action::Request { .. } | Action::OpenStream { .. });
        let has_token = is_client_request && dice.roll(5) > 0;
        let index = dice.roll(self.tokens.len().max(1) as u64);
        match self.tokens.get(usize::try_from(index).unwrap_or(0)) {
            Some(token) if has_token => Action::WithToken {
                token: token.clone(),
                action: Box::new(action),
            },
            _ => action,
        }
    }

    /// A random message on one of the open streams, or its end.
    fn random_stream_action(&self, dice: &mut Dice) -> Action {
        let index = usize::try_from(dice.roll(MAX_HELD as u64)).unwrap_or(0);
        let Some(&stream) = self.streams.get(index) else {
            return Action::Heal;
        };
        let watch_id = i64::try_from(dice.roll(3)).unwrap_or(0);
        let union = match dice.roll(5) {
            0 => return Action::CloseStream { stream },
            1 => WatchRequestUnion::Cancel(WatchCancelRequest { watch_id }),
            2 => WatchRequestUnion::Progress(WatchProgressRequest {}),
            _ => WatchRequestUnion::Create(random_watcher(dice)),
        };
        let request = Some(union);
        Action::SendOnStream {
            stream,
            request: StreamRequest::Watch(WatchRequest { request }),
        }
    }
}

/// A watcher of some keys, from now or from an earlier revision.
fn random_watcher(dice: &mut Dice) -> WatchCreateRequest {
    WatchCreateRequest {
        key: format!("k{}", dice.roll(5)).into(),
        range_end: "k9".into(),
        start_revision: i64::try_from(dice.roll(4) * dice.roll(8)).unwrap_or(0),
        prev_kv: dice.roll(2) == 0,
        ..WatchCreateRequest::default()
    }
}

fn random_stream(dice: &mut Dice, node: NodeId) -> Action {
    let id = i64::try_from(1 + dice.roll(4)).unwrap_or(1);
    let request = match dice.roll(3) {
        0 => StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id }),
        _ => create_watch(random_watcher(dice)),
    };
    Action::OpenStream { node, request }
}

/// A random request about users and roles. Permissions are granted more often than revoked, so that
/// some requests succeed.
fn random_auth_request(dice: &mut Dice, node: NodeId) -> Action {
    let name = if dice.roll(2) == 0 { "root" } else { "alice" }.to_owned();
    let role = if name == "root" { "root" } else { "some" }.to_owned();
    let password = "pw".to_owned();
    let key = format!("k{}", dice.roll(5));
    let request = match dice.roll(24) {
        0..=3 => Request::UserAdd(AuthUserAddRequest {
            name,
            password,
            ..AuthUserAddRequest::default()
        }),
        4..=6 => Request::RoleAdd(AuthRoleAddRequest { name: role }),
        7..=9 => Request::RoleGrantPermission(AuthRoleGrantPermissionRequest {
            name: role,
            perm: Some(Permission {
                perm_type: PermissionType::ReadWrite.into(),
                key: key.into(),
                range_end: "k9".into(),
            }),
        }),
        10..=13 => Request::UserGrantRole(AuthUserGrantRoleRequest { user: name, role }),
        14 => Request::AuthEnable(AuthEnableRequest {}),
        15..=19 => Request::Authenticate(AuthenticateRequest { name, password }),
        20 if dice.roll(3) == 0 => Request::AuthDisable(AuthDisableRequest {}),
        20 => Request::UserDelete(AuthUserDeleteRequest { name }),
        21 => Request::UserChangePassword(AuthUserChangePasswordRequest {
            name,
            password,
            ..AuthUserChangePasswordRequest::default()
        }),
        22 => Request::RoleRevokePermission(AuthRoleRevokePermissionRequest {
            role,
            key: key.into(),
            range_end: "k9".into(),
        }),
        _ if dice.roll(2) == 0 => Request::RoleGet(AuthRoleGetRequest { role }),
        _ => Request::UserList(AuthUserListRequest {}),
    };
    Action::Request {
        node,
        request,
        timeout_us: 5_000_000,
    }
}
