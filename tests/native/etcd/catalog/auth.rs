//! Users, roles and permissions. The expected results are those of etcd.

use glassraft_base::etcd_api::{
    AuthDisableRequest, AuthEnableRequest, AuthRoleAddRequest, AuthRoleDeleteRequest,
    AuthRoleGetRequest, AuthRoleGrantPermissionRequest, AuthRoleListRequest,
    AuthRoleRevokePermissionRequest, AuthUserAddRequest, AuthUserChangePasswordRequest,
    AuthUserDeleteRequest, AuthUserGetRequest, AuthUserGrantRoleRequest, AuthUserListRequest,
    AuthUserRevokeRoleRequest, Compare, DefragmentRequest, Error, LeaseRevokeRequest,
    MemberAddRequest, MemberListRequest, Operation, Permission, PermissionType, Request,
    TxnRequest, UserAddOptions, WatchCreateRequest,
};
use glassraft_catalog::{AuthInfo, Catalog};

use super::{delete, op, put, range, txn};

/// A catalog, and the index of the last applied entry.
struct AuthFixture {
    catalog: Catalog,
    index: u64,
}

const READ: PermissionType = PermissionType::Read;
const WRITE: PermissionType = PermissionType::Write;
const BOTH: PermissionType = PermissionType::ReadWrite;

impl AuthFixture {
    fn new() -> Self {
        Self {
            catalog: Catalog::new(),
            index: 0,
        }
    }

    fn apply(&mut self, operation: &Operation) -> Result<(), Error> {
        self.index += 1;
        let before = self.catalog.clone();
        let result = self
            .catalog
            .apply_auth(operation, self.index)
            .expect("it is an auth operation");
        assert!(result.is_ok() || self.catalog == before, "{operation:?}");
        let image = self.catalog.encode();
        assert_eq!(Catalog::decode(&image), Some(self.catalog.clone()));
        result
    }

    fn add_user(&mut self, name: &str, password: &str) -> Result<(), Error> {
        self.apply(&Operation::UserAdd(AuthUserAddRequest {
            name: name.to_owned(),
            password: password.to_owned(),
            ..AuthUserAddRequest::default()
        }))
    }

    fn add_role(&mut self, name: &str) -> Result<(), Error> {
        self.apply(&Operation::RoleAdd(AuthRoleAddRequest {
            name: name.to_owned(),
        }))
    }

    fn grant(&mut self, user: &str, role: &str) -> Result<(), Error> {
        self.apply(&Operation::UserGrantRole(AuthUserGrantRoleRequest {
            user: user.to_owned(),
            role: role.to_owned(),
        }))
    }

    fn grant_permission(
        &mut self,
        role: &str,
        key: &str,
        end: &str,
        kind: PermissionType,
    ) -> Result<(), Error> {
        let perm = Permission {
            perm_type: kind as i32,
            key: key.to_owned().into(),
            range_end: end.to_owned().into(),
        };
        let name = role.to_owned();
        let grant = AuthRoleGrantPermissionRequest {
            name,
            perm: Some(perm),
        };
        self.apply(&Operation::RoleGrantPermission(grant))
    }

    fn enable(&mut self) -> Result<(), Error> {
        self.apply(&Operation::AuthEnable(AuthEnableRequest {}))
    }

    fn permissions(&self, role: &str) -> Vec<(String, String, i32)> {
        let request = AuthRoleGetRequest {
            role: role.to_owned(),
        };
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let permissions = self.catalog.role(&request).expect("the role exists").perm;
        let found = permissions
            .iter()
            .map(|p| (text(&p.key), text(&p.range_end), p.perm_type));
        found.collect()
    }

    fn roles_of(&self, user: &str) -> Result<Vec<String>, Error> {
        let request = AuthUserGetRequest {
            name: user.to_owned(),
        };
        Ok(self.catalog.user(&request)?.roles)
    }

    fn check(&self, username: &str, request: &Request) -> Result<(), Error> {
        let user = self.auth_info(username);
        self.catalog.check_permission(user, request)?;
        match Operation::of(request.clone()) {
            Some(write) if !is_read(request) => self.catalog.check_write_permission(user, &write),
            _ => Ok(()),
        }
    }

    fn auth_info<'a>(&self, username: &'a str) -> AuthInfo<'a> {
        match username {
            "" => AuthInfo::default(),
            username => AuthInfo {
                username,
                revision: self.catalog.auth_revision(),
            },
        }
    }

    fn can_read(&self, key: &str, end: &str) -> bool {
        self.check("al", &Request::Range(range(key, end, 0)))
            .is_ok()
    }
}

/// Whether the member executes the request without a proposal.
fn is_read(request: &Request) -> bool {
    matches!(request, Request::Txn(txn) if txn.is_read_only())
}

fn with_root() -> AuthFixture {
    let mut auth = AuthFixture::new();
    auth.add_user("root", "r").expect("it does not exist yet");
    auth.grant("root", "root").expect("both exist");
    auth
}

/// The users and permissions of the recorded etcd.
fn with_user_al() -> AuthFixture {
    let mut auth = with_root();
    auth.add_user("al", "p").expect("it does not exist yet");
    for role in ["r1", "r2", "empty"] {
        auth.add_role(role).expect("it does not exist yet");
        auth.grant("al", role).expect("both exist");
    }
    for (role, key, end, kind) in [
        ("r1", "a", "", BOTH),
        ("r1", "b", "f", BOTH),
        ("r2", "f", "k", READ),
        ("r2", "m", "\0", READ),
        ("r1", "b", "d", READ),
        ("r1", "b", "f", WRITE),
        ("r1", "b", "f", READ),
        ("r1", "b", "f", BOTH),
    ] {
        auth.grant_permission(role, key, end, kind)
            .expect("the role exists");
    }
    // These ranges have no keys.
    for (key, end) in [("z", "b"), ("", "\0"), ("", "")] {
        let granted = auth.grant_permission("r1", key, end, BOTH);
        assert_eq!(granted, Err(Error::InvalidAuthManagement), "{key:?}");
    }
    auth.enable().expect("root exists");
    auth
}

#[test]
fn users_and_roles_are_added_as_in_etcd() {
    let mut auth = AuthFixture::new();
    assert_eq!(auth.catalog.auth_revision(), 1);
    assert_eq!(auth.enable(), Err(Error::RootUserNotExist));
    assert_eq!(
        auth.catalog.check_password("root", "x"),
        Err(Error::AuthNotEnabled)
    );
    assert_eq!(auth.add_user("root", "rootpw"), Ok(()));
    assert_eq!(auth.enable(), Err(Error::RootRoleNotExist));
    assert_eq!(auth.add_user("", "x"), Err(Error::UserEmpty));
    assert_eq!(auth.add_user("root", "x"), Err(Error::UserAlreadyExists));
    assert_eq!(auth.add_role("root"), Ok(()));
    assert_eq!(auth.add_role(""), Err(Error::RoleEmpty));
    assert_eq!(auth.add_role("root"), Err(Error::RoleAlreadyExists));
    assert_eq!(auth.grant("root", "root"), Ok(()));
    assert_eq!(auth.grant("root", "zip"), Err(Error::RoleNotFound));
    assert_eq!(auth.grant("zip", "root"), Err(Error::UserNotFound));
    assert_eq!(auth.add_user("alice", "pw"), Ok(()));
    assert_eq!(auth.add_role("r1"), Ok(()));
    assert_eq!(auth.grant_permission("r1", "conf", "", READ), Ok(()));
    assert_eq!(auth.grant_permission("r1", "app/", "app0", BOTH), Ok(()));
    assert_eq!(
        auth.grant_permission("nor", "conf", "", READ),
        Err(Error::RoleNotFound)
    );
    let expected = [
        ("app/".into(), "app0".into(), 2),
        ("conf".into(), String::new(), 0),
    ];
    assert_eq!(auth.permissions("r1"), expected);
    assert_eq!(auth.catalog.roles().roles, ["r1", "root"]);
    let before = auth.catalog.auth_revision();
    assert_eq!(
        (auth.grant("alice", "r1"), auth.grant("alice", "r1")),
        (Ok(()), Ok(()))
    );
    assert_eq!(
        auth.catalog.auth_revision(),
        before + 1,
        "granting a role twice changes nothing"
    );
    assert_eq!(auth.roles_of("alice"), Ok(vec!["r1".to_owned()]));
    assert_eq!(auth.roles_of("zip"), Err(Error::UserNotFound));
    assert_eq!(auth.catalog.users().users, ["alice", "root"]);
}

#[test]
fn users_and_roles_are_removed_as_in_etcd() {
    let mut auth = with_root();
    auth.add_user("alice", "pw").expect("it does not exist yet");
    auth.add_role("r1").expect("it does not exist yet");
    auth.grant("alice", "r1").expect("both exist");
    auth.grant_permission("r1", "conf", "", READ)
        .expect("the role exists");
    let revoke = |role: &str, key: &str| {
        Operation::RoleRevokePermission(AuthRoleRevokePermissionRequest {
            role: role.to_owned(),
            key: key.to_owned().into(),
            ..AuthRoleRevokePermissionRequest::default()
        })
    };
    assert_eq!(
        auth.apply(&revoke("r1", "zzz")),
        Err(Error::PermissionNotGranted)
    );
    assert_eq!(auth.apply(&revoke("nor", "zzz")), Err(Error::RoleNotFound));
    assert_eq!(auth.apply(&revoke("r1", "conf")), Ok(()));
    let role_of = |name: &str, role: &str| {
        Operation::UserRevokeRole(AuthUserRevokeRoleRequest {
            name: name.to_owned(),
            role: role.to_owned(),
        })
    };
    assert_eq!(
        auth.apply(&role_of("alice", "root")),
        Err(Error::RoleNotGranted)
    );
    let delete_role = |role: &str| {
        Operation::RoleDelete(AuthRoleDeleteRequest {
            role: role.to_owned(),
        })
    };
    assert_eq!(auth.enable(), Ok(()));
    assert_eq!(
        auth.apply(&role_of("root", "root")),
        Err(Error::InvalidAuthManagement)
    );
    assert_eq!(
        auth.apply(&delete_role("root")),
        Err(Error::InvalidAuthManagement)
    );
    assert_eq!(auth.apply(&delete_role("r1")), Ok(()));
    assert_eq!(auth.roles_of("alice"), Ok(Vec::new()));
    let delete_user = |name: &str| {
        Operation::UserDelete(AuthUserDeleteRequest {
            name: name.to_owned(),
        })
    };
    assert_eq!(
        auth.apply(&delete_user("root")),
        Err(Error::InvalidAuthManagement)
    );
    assert_eq!(auth.apply(&delete_user("alice")), Ok(()));
    assert_eq!(auth.apply(&delete_user("alice")), Err(Error::UserNotFound));
    let before = auth.catalog.auth_revision();
    for revision in [before + 1, before + 1] {
        auth.apply(&Operation::AuthDisable(AuthDisableRequest {}))
            .expect("auth can always be disabled");
        assert_eq!(auth.catalog.auth_revision(), revision);
    }
    assert_eq!(auth.apply(&delete_user("root")), Ok(()));
}

#[test]
fn passwords_are_checked() {
    let check = |auth: &AuthFixture, name: &str, password: &str| {
        auth.catalog.check_password(name, password)
    };
    let mut auth = with_root();
    let none = UserAddOptions { no_password: true };
    let add = AuthUserAddRequest {
        name: "none".to_owned(),
        options: Some(none),
        ..AuthUserAddRequest::default()
    };
    auth.apply(&Operation::UserAdd(add))
        .expect("it does not exist yet");
    auth.add_user("empty", "").expect("it does not exist yet");
    auth.enable().expect("root exists");
    let revision = auth.catalog.auth_revision();
    assert_eq!(check(&auth, "root", "r"), Ok(revision));
    assert_eq!(check(&auth, "empty", ""), Ok(revision));
    for (name, password) in [
        ("root", ""),
        ("root", "R"),
        ("zip", "r"),
        ("none", ""),
        ("empty", "r"),
    ] {
        assert_eq!(
            check(&auth, name, password),
            Err(match name {
                "none" => Error::NoPasswordUser,
                _ => Error::AuthFailed,
            }),
            "{name} {password}"
        );
    }
    let change = |name: &str, password: &str| {
        Operation::UserChangePassword(AuthUserChangePasswordRequest {
            name: name.to_owned(),
            password: password.to_owned(),
            ..AuthUserChangePasswordRequest::default()
        })
    };
    let long = "a password that is longer than a block of sixty-four bytes, as some are";
    assert_eq!(auth.apply(&change("root", long)), Ok(()));
    assert_eq!(auth.apply(&change("zip", long)), Err(Error::UserNotFound));
    assert_eq!(check(&auth, "root", "r"), Err(Error::AuthFailed));
    assert_eq!(check(&auth, "root", long), Ok(revision + 1));
    // The encoded catalog does not contain the password.
    let image = auth.catalog.encode();
    assert!(
        !image
            .windows(long.len())
            .any(|part| part == long.as_bytes())
    );
    // Every member computes the same hash, because the salt depends on the index of the entry only.
    let mut other = with_root();
    other.index += 2;
    assert_eq!(other.apply(&change("root", long)), Ok(()));
    assert_ne!(other.catalog.hash(), with_root().catalog.hash());
    assert_eq!(with_root().catalog.hash(), with_root().catalog.hash());
}

#[test]
fn permissions_of_all_roles_are_combined() {
    let auth = with_user_al();
    let expected = [("a", "", 2), ("b", "f", 2), ("b", "d", 0)]
        .map(|(key, end, kind)| (key.to_owned(), end.to_owned(), kind));
    assert_eq!(auth.permissions("r1"), expected);
    for (key, end, allowed) in [
        ("a", "", true),
        ("a", "a\0", true),
        ("b", "f", true),
        ("b", "k", true),
        ("b", "l", false),
        ("a", "f", false),
        ("m", "\0", true),
        ("n", "z", true),
        ("k", "", false),
        ("l", "\0", false),
        // etcd's interval tree accepts a range that ends before it begins.
        ("f", "c", true),
    ] {
        assert_eq!(auth.can_read(key, end), allowed, "{key}..{end}");
    }
    let can_write = |key| auth.check("al", &Request::Put(put(key, ""))).is_ok();
    assert_eq!(
        [
            can_write("a"),
            can_write("e"),
            can_write("f"),
            can_write("m")
        ],
        [true, true, false, false]
    );
}

#[test]
fn requests_are_checked_as_in_etcd() {
    let mut auth = with_user_al();
    auth.catalog
        .grant_lease(5, 100, 2)
        .expect("it does not exist yet");
    let mut leased = put("secret", "x");
    leased.lease = 5;
    let mut write = auth.catalog.write();
    write.put(&leased).expect("the lease exists");
    assert_eq!(write.end().len(), 1);
    let denied = Err(Error::PermissionDenied);
    let mut with_lease = put("b", "");
    with_lease.lease = 5;
    let txn_of = |request: TxnRequest| Request::Txn(request);
    let compare = Compare {
        key: "l".into(),
        ..Compare::default()
    };
    let secret = || op(put("secret", ""));
    let mut prev = delete("b", "");
    prev.prev_kv = true;
    let name = |name: &str| AuthUserGetRequest {
        name: name.to_owned(),
    };
    let role = |role: &str| AuthRoleGetRequest {
        role: role.to_owned(),
    };
    for (request, al) in [
        (Request::UserList(AuthUserListRequest {}), &denied),
        (Request::RoleList(AuthRoleListRequest {}), &denied),
        (Request::UserGet(name("al")), &Ok(())),
        (Request::UserGet(name("root")), &denied),
        (Request::RoleGet(role("r1")), &Ok(())),
        (Request::RoleGet(role("root")), &denied),
        (Request::LeaseRevoke(LeaseRevokeRequest { id: 5 }), &denied),
        (Request::MemberAdd(MemberAddRequest::default()), &denied),
        (Request::Defragment(DefragmentRequest {}), &denied),
        (Request::Compaction(Default::default()), &denied),
        (
            // The user can read the only key with a lease.
            Request::LeaseLeases(Default::default()),
            &Ok(()),
        ),
        (Request::Alarm(Default::default()), &Ok(())),
        (Request::MemberList(MemberListRequest::default()), &Ok(())),
        (Request::LeaseGrant(Default::default()), &Ok(())),
        (Request::Put(put("b", "")), &Ok(())),
        (Request::Put(with_lease.clone()), &denied),
        (Request::DeleteRange(prev), &Ok(())),
        (Request::DeleteRange(delete("f", "")), &denied),
        (txn_of(txn([compare], [], [])), &denied),
        (txn_of(txn([], [], [secret()])), &denied),
        (txn_of(txn([], [op(txn([], [secret()], []))], [])), &denied),
        (txn_of(txn([], [op(with_lease)], [])), &denied),
    ] {
        assert_eq!(
            auth.check("", &request),
            Err(Error::UserEmpty),
            "{request:?}"
        );
        assert_eq!(auth.check("al", &request), *al, "{request:?}");
        assert_eq!(auth.check("root", &request), Ok(()), "{request:?}");
    }
    assert_eq!(auth.check("", &txn_of(txn([], [], []))), Ok(()));
}

#[test]
fn outdated_and_unknown_users_are_refused_while_auth_is_enabled() {
    let mut auth = with_user_al();
    let old = AuthInfo {
        username: "al",
        revision: auth.catalog.auth_revision() - 1,
    };
    let read = Request::Range(range("a", "", 0));
    assert_eq!(
        auth.catalog.check_permission(old, &read),
        Err(Error::AuthOldRevision)
    );
    assert_eq!(auth.check("zip", &read), Err(Error::PermissionDenied));
    assert_eq!(
        auth.check("zip", &Request::UserList(AuthUserListRequest {})),
        Err(Error::UserNotFound)
    );
    auth.apply(&Operation::AuthDisable(AuthDisableRequest {}))
        .expect("auth can always be disabled");
    assert_eq!(auth.check("", &read), Ok(()));
}

#[test]
fn watches_are_checked_as_in_etcd() {
    let auth = with_user_al();
    let watch = |username, key: &str, end: &str| {
        let create = WatchCreateRequest {
            key: key.to_owned().into(),
            range_end: end.to_owned().into(),
            ..WatchCreateRequest::default()
        };
        auth.catalog
            .check_watch_permission(auth.auth_info(username), &create)
            .is_ok()
    };
    assert!(watch("al", "a", "") && watch("al", "b", "k"));
    assert!(!watch("al", "a", "\0"), "the whole range is checked");
    assert!(!watch("al", "a", "c") && !watch("al", "", "") && !watch("", "a", ""));
    assert!(watch("root", "", "\0"));
}
