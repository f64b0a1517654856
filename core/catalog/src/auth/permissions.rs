//! The keys that a user may read or write: the union of the permissions of all the user's roles
//! (`auth/range_perm_cache.go`, `pkg/adt/interval_tree.go`).

use std::cmp::Ordering;

use glassraft_base::etcd_api::{Permission, PermissionType};

use super::{AuthStore, User};

/// A half-open range of keys. An empty key stands for the end of all keys, as `begin` too: a
/// permission that begins with the empty key covers nothing.
#[derive(Debug)]
struct Interval {
    begin: Vec<u8>,
    end: Vec<u8>,
}

/// Compares the bounds of intervals: the empty one is the highest.
fn compare(a: &[u8], b: &[u8]) -> Ordering {
    match (a.is_empty(), b.is_empty()) {
        (false, false) => a.cmp(b),
        (a_is_last, b_is_last) => a_is_last.cmp(&b_is_last),
    }
}

impl Interval {
    /// Creates the interval of a request's or a permission's `key` and `range_end`.
    fn new(key: &[u8], range_end: &[u8]) -> Self {
        let end = match range_end {
            b"" => [key, b"\0"].concat(),
            b"\0" => Vec::new(),
            end => end.to_vec(),
        };
        Self {
            begin: key.to_vec(),
            end,
        }
    }

    /// Compares as etcd's interval tree does. This matters only for requests whose end is before
    /// their start; for some of those, etcd's result depends on the shape of its tree.
    fn overlaps(&self, other: &Self) -> bool {
        let is_left =
            compare(&self.begin, &other.begin).is_lt() && compare(&self.end, &other.begin).is_le();
        let is_right = compare(&self.begin, &other.end).is_ge();
        !is_left && !is_right
    }
}

impl AuthStore {
    /// Whether a user may read or write all keys of a range.
    pub(crate) fn is_permitted(
        &self,
        user: &User,
        key: &[u8],
        range_end: &[u8],
        kind: PermissionType,
    ) -> bool {
        let requested = Interval::new(key, range_end);
        let roles = user.roles.iter().filter_map(|role| self.role(role));
        let permissions = roles.flat_map(|role| &role.permissions);
        let mut granted: Vec<Interval> = permissions
            .filter(|permission| allows(permission, kind))
            .map(|permission| Interval::new(&permission.key, &permission.range_end))
            .filter(|interval| requested.overlaps(interval))
            .collect();
        if range_end.is_empty() {
            return !granted.is_empty();
        }
        granted.sort_by(|a, b| compare(&a.begin, &b.begin));
        covers(&granted, &requested)
    }
}

fn allows(permission: &Permission, kind: PermissionType) -> bool {
    let allowed = PermissionType::from_i32(permission.perm_type);
    [Some(kind), Some(PermissionType::ReadWrite)].contains(&allowed)
}

/// Whether the union of intervals covers another. They must ascend by `begin`.
fn covers(granted: &[Interval], requested: &Interval) -> bool {
    let Some((first, others)) = granted.split_first() else {
        return false;
    };
    let mut end = &first.end;
    for next in others {
        if compare(end, &next.begin).is_lt() {
            return false;
        }
        if compare(&next.end, end).is_gt() {
            end = &next.end;
        }
    }
    compare(&first.begin, &requested.begin).is_le() && compare(end, &requested.end).is_ge()
}
