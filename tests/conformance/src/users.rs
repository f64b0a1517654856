//! Programs with users, roles and permissions.
//!
//! These cases are left out because of special cases of the real etcd:
//! - ranges that end before they begin, for which etcd's response depends on the shape of its
//!   permission tree (`pkg/adt/interval_tree.go`).
//! - tokens with an index in the future, for which the member waits until the timeout
//!   (`auth/simple_token.go`, `isValidSimpleToken`).

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use glassraft_tests::recordings::Random;
use serde_json::{Value, json};

use crate::program::{Request, Step, base64, delete, everything, key, maybe, range_end, step, txn};

/// The number of clients. The first has no token, the last has an invalid one, and the others can
/// authenticate.
pub(crate) const CLIENTS: usize = 6;

/// The token of the last client.
pub(crate) const INVALID_TOKEN: &str = "nonsense";

const USERS: [&str; 4] = ["root", "alice", "bob", "carol"];
const ROLES: [&str; 4] = ["root", "reader", "writer", "both"];

/// All passwords.
pub(crate) const PASSWORDS: [&str; 3] = ["one", "two", ""];

/// The path of watchers. Only their first response is compared.
pub(crate) const WATCH: &str = "/v3/watch";

pub(crate) const AUTHENTICATE: &str = "/v3/auth/authenticate";

fn one(random: &mut Random, list: &[&'static str]) -> &'static str {
    list[random.index(list.len())]
}

/// Adds requests that create users and roles, and then random requests.
pub(crate) fn extend(steps: &mut Vec<Step>, random: &mut Random, requests: usize) {
    let mut setup = vec![
        user_add("root", "one"),
        request_step(
            "/v3/auth/user/grant",
            json!({"user": "root", "role": "root"}),
        ),
    ];
    for (user, role) in [("alice", "reader"), ("bob", "writer"), ("carol", "both")] {
        setup.push(user_add(user, "two"));
        setup.push(request_step("/v3/auth/role/add", json!({ "name": role })));
        for _ in 0..=random.below(3) {
            let granted = permission(random);
            setup.push(grant(role, &granted));
        }
        setup.push(request_step(
            "/v3/auth/user/grant",
            json!({"user": user, "role": role}),
        ));
    }
    setup.push(request_step("/v3/auth/enable", json!({})));
    for (client, user) in USERS.iter().enumerate() {
        let password = if *user == "root" { "one" } else { "two" };
        setup.push(authenticate(1 + client, user, password));
    }
    // A few are left out, to get errors, too.
    setup.retain(|_| !random.chance(2));
    steps.extend(setup);
    steps.extend((0..requests).map(|_| random_step(random)));
}

/// A random request of any client.
fn random_step(random: &mut Random) -> Step {
    let mut step = match random.below(100) {
        0..=29 => auth_step(random),
        30..=37 => {
            let user = one(random, &USERS);
            let password = one(random, &PASSWORDS);
            authenticate(1 + random.index(CLIENTS - 2), user, password)
        }
        38..=43 => {
            let mut create = json!({ "key": key(random) });
            range_end(random, &mut create);
            request_step(WATCH, json!({ "create_request": create }))
        }
        44..=50 => request_step(
            one(
                random,
                &[
                    "/v3/maintenance/hash",
                    "/v3/maintenance/defragment",
                    "/v3/kv/deleterange",
                    "/v3/kv/range",
                    "/v3/cluster/member/remove",
                    "/v3/cluster/member/promote",
                ],
            ),
            if random.chance(50) {
                everything()
            } else {
                delete(random)
            },
        ),
        51..=65 => request_step("/v3/kv/txn", random_txn(random)),
        _ => step(random),
    };
    let client = client(random);
    if let Step::Request(request) = &mut step {
        remove_inverted_ranges(&mut request.body);
        if request.path != AUTHENTICATE {
            request.client = client;
        }
    }
    step
}

/// A random client, often the one that is usually authenticated as `root`.
fn client(random: &mut Random) -> usize {
    match random.below(20) {
        0 => 0,
        1 => CLIENTS - 1,
        2..=9 => 1,
        _ => 1 + random.index(CLIENTS - 2),
    }
}

fn random_txn(random: &mut Random) -> Value {
    let mut txn = txn(random, 0);
    crate::program::avoid_panic(&mut txn);
    txn
}

fn request_step(path: &'static str, body: Value) -> Step {
    Step::request(path, body)
}

fn user_add(name: &str, password: &str) -> Step {
    let body = json!({"name": name, "password": password});
    request_step("/v3/auth/user/add", body)
}

fn authenticate(client: usize, name: &str, password: &str) -> Step {
    Step::Request(Request {
        client,
        path: AUTHENTICATE,
        body: json!({"name": name, "password": password}),
    })
}

fn grant(role: &str, permission: &Value) -> Step {
    request_step(
        "/v3/auth/role/grant",
        json!({"name": role, "perm": permission}),
    )
}

fn permission(random: &mut Random) -> Value {
    let mut permission = json!({ "key": key(random) });
    let kind = one(random, &["READ", "WRITE", "READWRITE"]);
    maybe(random, 95, &mut permission, "permType", json!(kind));
    range_end(random, &mut permission);
    remove_inverted_ranges(&mut permission);
    permission
}

/// A random request about users, roles, or enabling auth.
fn auth_step(random: &mut Random) -> Step {
    let user = random_name(random, &USERS);
    let role = random_name(random, &ROLES);
    let password = one(random, &PASSWORDS);
    match random.below(24) {
        0 | 1 => user_add(user, password),
        2 => request_step(
            "/v3/auth/user/add",
            json!({"name": user, "options": {"no_password": true}}),
        ),
        3 => request_step("/v3/auth/user/delete", json!({ "name": user })),
        4 | 5 => request_step("/v3/auth/user/get", json!({ "name": user })),
        6 => request_step("/v3/auth/user/list", json!({})),
        7 => request_step(
            "/v3/auth/user/changepw",
            json!({"name": user, "password": password}),
        ),
        8..=10 => request_step("/v3/auth/user/grant", json!({"user": user, "role": role})),
        11 | 12 => request_step("/v3/auth/user/revoke", json!({"name": user, "role": role})),
        13 | 14 => request_step("/v3/auth/role/add", json!({ "name": role })),
        15 => request_step("/v3/auth/role/delete", json!({ "role": role })),
        16 | 17 => request_step("/v3/auth/role/get", json!({ "role": role })),
        18 => request_step("/v3/auth/role/list", json!({})),
        19 | 20 => {
            let permission = permission(random);
            grant(role, &permission)
        }
        21 => {
            let mut body = json!({"role": role, "key": key(random)});
            range_end(random, &mut body);
            request_step("/v3/auth/role/revoke", body)
        }
        22 => request_step("/v3/auth/enable", json!({})),
        _ if random.chance(80) => request_step("/v3/auth/enable", json!({})),
        _ => request_step("/v3/auth/disable", json!({})),
    }
}

/// A name from the list, sometimes an unknown or an empty one.
fn random_name(random: &mut Random, list: &[&'static str]) -> &'static str {
    match random.below(30) {
        0 => "nobody",
        1 => "",
        _ => one(random, list),
    }
}

/// Removes the ends of ranges that end before they begin.
fn remove_inverted_ranges(value: &mut Value) {
    let bytes = |field: &Value| {
        let text = field.as_str().unwrap_or_default();
        STANDARD.decode(text).unwrap_or_default()
    };
    match value {
        Value::Object(fields) => {
            if let (Some(key), Some(end)) = (fields.get("key"), fields.get("range_end")) {
                let is_open = *end == base64("\u{0}");
                if !is_open && bytes(end) <= bytes(key) {
                    fields.remove("range_end");
                }
            }
            fields.values_mut().for_each(remove_inverted_ranges);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_inverted_ranges),
        _ => {}
    }
}
