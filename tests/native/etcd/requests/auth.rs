//! Authentication and permissions of requests.

use glassraft_base::etcd_api::{
    AuthDisableRequest, AuthEnableRequest, AuthRoleAddRequest, AuthRoleGrantPermissionRequest,
    AuthRoleListRequest, AuthRoleRevokePermissionRequest, AuthUserAddRequest,
    AuthUserChangePasswordRequest, AuthUserDeleteRequest, AuthUserGetRequest,
    AuthUserGrantRoleRequest, AuthUserListRequest, AuthenticateRequest, DefragmentRequest, Error,
    HashRequest, LeaseGrantRequest, MemberListRequest, Permission, PermissionType, Request,
    Response, StatusRequest, StreamRequest, StreamResponse, WatchCreateRequest, WatchRequest,
    WatchRequestUnion,
};
use glassraft_base::{NodeId, RequestId};
use glassraft_tests::{CLIENT_TIMEOUT_US, Lab, add, get, n, put};
use glassraft_world::{Action, ActionError, EventId, EventKind, StreamEvent};

use super::{SECOND, compact, put_op, range_op, txn};

fn with_token(node: NodeId, token: &str, request: Request) -> Action {
    Action::WithToken {
        token: token.to_owned(),
        action: Box::new(Action::Request {
            node,
            request,
            timeout_us: CLIENT_TIMEOUT_US,
        }),
    }
}

fn send_with_token(lab: &mut Lab, node: NodeId, token: &str, request: Request) -> RequestId {
    let id = lab.act(with_token(node, token, request));
    id.expect("a request has an ID")
}

fn call_with_token(
    lab: &mut Lab,
    node: NodeId,
    token: &str,
    request: Request,
) -> Result<Response, Error> {
    let id = send_with_token(lab, node, token, request);
    (*lab.outcome(id)).clone()
}

fn add_user(name: &str, password: &str) -> Request {
    Request::UserAdd(AuthUserAddRequest {
        name: name.to_owned(),
        password: password.to_owned(),
        ..AuthUserAddRequest::default()
    })
}

fn add_role(name: &str) -> Request {
    Request::RoleAdd(AuthRoleAddRequest {
        name: name.to_owned(),
    })
}

fn grant_role(user: &str, role: &str) -> Request {
    Request::UserGrantRole(AuthUserGrantRoleRequest {
        user: user.to_owned(),
        role: role.to_owned(),
    })
}

fn grant_permission(role: &str, kind: PermissionType, key: &str, range_end: &str) -> Request {
    Request::RoleGrantPermission(AuthRoleGrantPermissionRequest {
        name: role.to_owned(),
        perm: Some(Permission {
            perm_type: kind.into(),
            key: key.to_owned().into(),
            range_end: range_end.to_owned().into(),
        }),
    })
}

fn enable_auth() -> Request {
    Request::AuthEnable(AuthEnableRequest {})
}

fn authenticate(lab: &mut Lab, node: NodeId, name: &str, password: &str) -> Result<String, Error> {
    let request = Request::Authenticate(AuthenticateRequest {
        name: name.to_owned(),
        password: password.to_owned(),
    });
    match lab.call(node, request)? {
        Response::Authenticate(response) => Ok(response.token),
        other => panic!("a proof answered {other:?}"),
    }
}

/// A cluster with auth enabled. The user alice can read and write `/a/…`, and read `/b`.
fn lab_with_auth(seed: u64) -> Lab {
    let mut lab = Lab::with_leader(3, seed);
    let node = lab.follower();
    for request in [
        add_user("root", "secret"),
        add_role("root"),
        grant_role("root", "root"),
        add_user("alice", "pw"),
        add_role("reader"),
        grant_permission("reader", PermissionType::ReadWrite, "/a/", "/a0"),
        grant_permission("reader", PermissionType::Read, "/b", ""),
        grant_role("alice", "reader"),
        enable_auth(),
    ] {
        lab.call(node, request).unwrap();
    }
    lab.run_for(SECOND);
    lab
}

#[test]
fn auth_requires_a_root_user_and_can_be_disabled_by_root() {
    let mut lab = Lab::with_leader(3, 1);
    let node = lab.follower();
    assert_eq!(lab.call(node, enable_auth()), Err(Error::RootUserNotExist));
    assert_eq!(
        authenticate(&mut lab, node, "root", "x"),
        Err(Error::AuthNotEnabled)
    );
    lab.call(node, add_user("root", "secret")).unwrap();
    assert_eq!(lab.call(node, enable_auth()), Err(Error::RootRoleNotExist));
    assert_eq!(
        lab.call(node, add_user("root", "again")),
        Err(Error::UserAlreadyExists)
    );
    lab.call(node, add_role("root")).unwrap();
    lab.call(node, grant_role("root", "root")).unwrap();
    lab.call(node, enable_auth()).unwrap();
    assert_eq!(lab.call(node, enable_auth()), Err(Error::UserEmpty));
    let token = authenticate(&mut lab, node, "root", "secret").unwrap();
    let (letters, index) = token.split_once('.').unwrap();
    assert_eq!(letters.len(), 16);
    assert!(index.parse::<u64>().unwrap() > 5);
    let delete = Request::UserDelete(AuthUserDeleteRequest {
        name: "root".to_owned(),
    });
    assert_eq!(
        call_with_token(&mut lab, node, &token, delete),
        Err(Error::InvalidAuthManagement)
    );
    let disable = Request::AuthDisable(AuthDisableRequest {});
    call_with_token(&mut lab, node, &token, disable).unwrap();
    lab.run_for(SECOND);
    for number in 1..=3 {
        lab.call(n(number), put("/x", "1")).unwrap();
    }
}

#[test]
fn requests_are_allowed_by_the_users_roles() {
    let mut lab = lab_with_auth(2);
    let leader = lab.leader();
    let follower = lab.follower();
    for wrong in [("alice", "nope"), ("zed", "pw")] {
        let result = authenticate(&mut lab, follower, wrong.0, wrong.1);
        assert_eq!(result, Err(Error::AuthFailed));
    }
    let alice = authenticate(&mut lab, follower, "alice", "pw").unwrap();
    lab.run_for(SECOND);
    // Every member knows alice's token.
    for node in [leader, follower] {
        for allowed in [
            put("/a/1", "1"),
            get("/a/1"),
            get("/b"),
            Request::LeaseGrant(LeaseGrantRequest { ttl: 60, id: 0 }),
            Request::UserGet(AuthUserGetRequest {
                name: "alice".to_owned(),
            }),
            Request::Status(StatusRequest {}),
            Request::MemberList(MemberListRequest::default()),
        ] {
            call_with_token(&mut lab, node, &alice, allowed).unwrap();
        }
        let other_branch = txn(vec![], vec![range_op("/b", true)], vec![put_op("/c", "1")]);
        for denied in [
            put("/b", "1"),
            get("/c"),
            other_branch,
            txn(vec![], vec![range_op("/c", true)], vec![]),
            add_user("bob", "x"),
            add(4, true),
            Request::UserList(AuthUserListRequest {}),
            Request::RoleList(AuthRoleListRequest {}),
        ] {
            let response = call_with_token(&mut lab, node, &alice, denied);
            assert_eq!(response, Err(Error::PermissionDenied));
        }
        for admin_request in [
            Request::Defragment(DefragmentRequest {}),
            Request::Hash(HashRequest {}),
        ] {
            let response = call_with_token(&mut lab, node, &alice, admin_request);
            assert_eq!(response, Err(Error::PermissionDenied));
        }
        for without_token in [
            get("/a/1"),
            put("/a/1", "1"),
            enable_auth(),
            Request::MemberList(MemberListRequest::default()),
        ] {
            assert_eq!(lab.call(node, without_token), Err(Error::UserEmpty));
        }
        let result = call_with_token(&mut lab, node, "junk.1", get("/a/1"));
        assert_eq!(result, Err(Error::InvalidAuthToken));
    }
    let root = authenticate(&mut lab, leader, "root", "secret").unwrap();
    call_with_token(&mut lab, leader, &root, put("/c", "1")).unwrap();
    lab.assert_frame_and_leaders("with auth enabled");
}

/// A change of a role's permissions does not invalidate tokens.
#[test]
fn tokens_expire_and_are_invalidated_by_password_changes_and_restarts() {
    let mut lab = lab_with_auth(3);
    let leader = lab.leader();
    let follower = lab.follower();
    let mut alice = authenticate(&mut lab, follower, "alice", "pw").unwrap();
    let root = authenticate(&mut lab, leader, "root", "secret").unwrap();
    call_with_token(&mut lab, follower, &alice, get("/b")).unwrap();
    let revoke = Request::RoleRevokePermission(AuthRoleRevokePermissionRequest {
        role: "reader".to_owned(),
        key: "/b".into(),
        range_end: Vec::new().into(),
    });
    call_with_token(&mut lab, leader, &root, revoke).unwrap();
    lab.run_for(SECOND);
    call_with_token(&mut lab, follower, &alice, put("/a/1", "1")).unwrap();
    let read = call_with_token(&mut lab, follower, &alice, get("/b"));
    assert_eq!(read, Err(Error::PermissionDenied));
    let change = Request::UserChangePassword(AuthUserChangePasswordRequest {
        name: "alice".to_owned(),
        password: "new".to_owned(),
        ..AuthUserChangePasswordRequest::default()
    });
    call_with_token(&mut lab, leader, &root, change).unwrap();
    lab.run_for(SECOND);
    let old = call_with_token(&mut lab, follower, &alice, get("/a/1"));
    assert_eq!(old, Err(Error::InvalidAuthToken));
    alice = authenticate(&mut lab, follower, "alice", "new").unwrap();
    lab.crash(follower);
    lab.restart(follower);
    lab.run_for(2 * SECOND);
    let forgotten = call_with_token(&mut lab, follower, &alice, get("/a/1"));
    assert_eq!(forgotten, Err(Error::InvalidAuthToken));
    call_with_token(&mut lab, leader, &alice, get("/a/1")).unwrap();
    // An unused token expires after five minutes.
    lab.run_for(301 * SECOND);
    let expired = call_with_token(&mut lab, leader, &alice, get("/a/1"));
    assert_eq!(expired, Err(Error::InvalidAuthToken));
}

#[test]
fn an_invalid_token_is_ignored_while_auth_is_disabled() {
    let mut lab = Lab::with_leader(3, 9);
    let node = lab.follower();
    for request in [
        put("/a", "1"),
        get("/a"),
        add_role("x"),
        Request::Defragment(DefragmentRequest {}),
    ] {
        call_with_token(&mut lab, node, "junk.1", request).unwrap();
    }
}

#[test]
fn tokens_are_ignored_after_auth_is_disabled() {
    let mut lab = lab_with_auth(10);
    let node = lab.follower();
    let root = authenticate(&mut lab, node, "root", "secret").unwrap();
    let disable = Request::AuthDisable(AuthDisableRequest {});
    call_with_token(&mut lab, node, &root, disable).unwrap();
    call_with_token(&mut lab, node, &root, put("/c", "1")).unwrap();
    lab.call(node, put("/c", "1")).unwrap();
}

/// An authenticate request needs no token, and etcd ignores an invalid one.
#[test]
fn a_token_does_not_matter_for_the_authentication() {
    let mut lab = lab_with_auth(11);
    let node = lab.follower();
    let mut authenticate_with_token = |password: &str| {
        let request = Request::Authenticate(AuthenticateRequest {
            name: "alice".to_owned(),
            password: password.to_owned(),
        });
        call_with_token(&mut lab, node, "junk.1", request)
    };
    authenticate_with_token("pw").unwrap();
    assert_eq!(authenticate_with_token("nope"), Err(Error::AuthFailed));
}

#[test]
fn a_member_waits_for_the_entry_that_creates_a_token() {
    let mut lab = lab_with_auth(4);
    let leader = lab.leader();
    let others: Vec<NodeId> = (1..=3).map(n).filter(|node| *node != leader).collect();
    let groups = vec![vec![leader, others[0]], vec![others[1]]];
    lab.act(Action::Partition { groups });
    let alice = authenticate(&mut lab, leader, "alice", "pw").unwrap();
    call_with_token(&mut lab, leader, &alice, put("/a/1", "1")).unwrap();
    let id = send_with_token(&mut lab, others[1], &alice, get("/a/1"));
    lab.run_for(500_000);
    assert!(lab.run.take_result(id).is_none());
    lab.act(Action::Heal);
    assert!(lab.outcome(id).is_ok());
}

/// The write is proposed under the old auth revision. The client has to send it again.
#[test]
fn a_write_fails_after_a_concurrent_role_change() {
    let mut lab = lab_with_auth(5);
    let leader = lab.leader();
    let follower = lab.follower();
    let alice = authenticate(&mut lab, follower, "alice", "pw").unwrap();
    let root = authenticate(&mut lab, leader, "root", "secret").unwrap();
    lab.run_for(SECOND);
    let change = send_with_token(&mut lab, leader, &root, add_role("another"));
    let put = send_with_token(&mut lab, follower, &alice, put("/a/1", "1"));
    let compaction = send_with_token(&mut lab, leader, &alice, compact(1));
    let put_again = glassraft_tests::put("/a/1", "1");
    assert!(lab.outcome(change).is_ok());
    assert_eq!(*lab.outcome(put), Err(Error::AuthOldRevision));
    assert_eq!(*lab.outcome(compaction), Err(Error::PermissionDenied));
    call_with_token(&mut lab, follower, &alice, put_again).unwrap();
}

#[test]
fn leases_expire_while_auth_is_enabled() {
    let mut lab = lab_with_auth(6);
    let leader = lab.leader();
    let alice = authenticate(&mut lab, leader, "alice", "pw").unwrap();
    let grant = Request::LeaseGrant(LeaseGrantRequest { ttl: 2, id: 7 });
    call_with_token(&mut lab, leader, &alice, grant).unwrap();
    let mut leased_put = put("/a/1", "1");
    if let Request::Put(put) = &mut leased_put {
        put.lease = 7;
    }
    call_with_token(&mut lab, leader, &alice, leased_put).unwrap();
    lab.run_for(4 * SECOND);
    let keyspace = &lab.run.frame().node(leader).unwrap().keyspace;
    assert!(keyspace.is_empty());
}

#[test]
fn a_watcher_needs_read_permission() {
    let mut lab = lab_with_auth(7);
    let follower = lab.follower();
    let alice = authenticate(&mut lab, follower, "alice", "pw").unwrap();
    let open = |key: &str| Action::WithToken {
        token: alice.clone(),
        action: Box::new(Action::OpenStream {
            node: follower,
            request: StreamRequest::Watch(WatchRequest {
                request: Some(WatchRequestUnion::Create(WatchCreateRequest {
                    key: key.to_owned().into(),
                    ..WatchCreateRequest::default()
                })),
            }),
        }),
    };
    let denied = lab.act(open("/c")).unwrap();
    let allowed = lab.act(open("/a/1")).unwrap();
    call_with_token(&mut lab, follower, &alice, put("/a/1", "1")).unwrap();
    let responses = |of: RequestId| {
        let events = lab.run.trace().since(EventId(0));
        let responses = events.filter_map(|(_, event)| match &event.kind {
            EventKind::Stream {
                id,
                event: StreamEvent::Received(response),
                ..
            } if *id == of => match &**response {
                StreamResponse::Watch(response) => Some(response.clone()),
                StreamResponse::LeaseKeepAlive(_) => None,
            },
            _ => None,
        });
        responses.collect::<Vec<_>>()
    };
    let denial = &responses(denied)[0];
    assert!(denial.created && denial.canceled && denial.watch_id == -1);
    let reason = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";
    assert_eq!(denial.cancel_reason, reason);
    assert_eq!(responses(denied).len(), 1);
    assert_eq!(responses(allowed)[1].events.len(), 1);
}

#[test]
fn only_requests_without_a_token_can_get_one() {
    let mut lab = Lab::with_leader(1, 8);
    let mut refused = |action, token: &str| {
        let action = Action::WithToken {
            token: token.to_owned(),
            action: Box::new(action),
        };
        matches!(lab.run.act(action), Err(ActionError::OutOfBounds { .. }))
    };
    assert!(refused(Action::Heal, "a.1"));
    assert!(refused(with_token(n(1), "a.1", get("/a")), "a.1"));
    let Action::WithToken { action, .. } = with_token(n(1), "", get("/a")) else {
        return;
    };
    assert!(refused((*action).clone(), &"a".repeat(101)));
    assert!(!refused(*action, "a.1"));
}
