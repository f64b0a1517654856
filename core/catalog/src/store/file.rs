//! A store in the buckets of etcd's database file (`server/storage/schema/`, `server/storage/mvcc/revision.go`).

use std::collections::{BTreeMap, BTreeSet};

use bytes::{Buf as _, Bytes};
use prost::Message;

use crate::bbolt::{self, Database, FileError, Pair};
use glassraft_base::etcd_api::{CLUSTER_VERSION, KeyValue, Permission, Revision};

use super::super::auth::{FIRST_REVISION, Role, User};
use super::snapshot::{CatalogSnapshot, LeaseRecord, MAX_REVISION, VersionRecord};
use super::{Catalog, NEVER_COMPACTED};

const KEYS: &str = "key";
const META: &str = "meta";
const LEASES: &str = "lease";
const ALARMS: &str = "alarm";
const AUTH: &str = "auth";
const USERS: &str = "authUsers";
const ROLES: &str = "authRoles";

/// The revisions at which a compaction has begun, and has ended.
const COMPACTIONS: [&str; 2] = ["scheduledCompactRev", "finishedCompactRev"];
const AUTH_ENABLED: &str = "authEnabled";
const AUTH_REVISION: &str = "authRevision";

/// The length of a version's key, which is its revision: 8 bytes, `_`, and 8 bytes. The key of a deletion has `TOMBSTONE` after that.
const REVISION_BYTES: usize = 17;
const TOMBSTONE: u8 = b't';

/// The prefix of a bcrypt hash.
const BCRYPT: &[u8] = b"$2";

/// `authpb.User`.
#[derive(Message)]
struct UserRecord {
    #[prost(bytes = "vec", tag = "1")]
    name: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    password: Vec<u8>,
    #[prost(bytes = "vec", repeated, tag = "3")]
    roles: Vec<Vec<u8>>,
    #[prost(message, optional, tag = "4")]
    options: Option<UserOptions>,
}

#[derive(Message)]
struct UserOptions {
    #[prost(bool, tag = "1")]
    no_password: bool,
}

/// `authpb.Role`.
#[derive(Message)]
struct RoleRecord {
    #[prost(bytes = "vec", tag = "1")]
    name: Vec<u8>,
    #[prost(message, repeated, tag = "2")]
    permissions: Vec<Permission>,
}

/// What a database file has.
#[derive(Clone, Debug)]
pub struct StoredCatalog {
    pub catalog: Catalog,
    /// Whether authentication was on, and is off now: the simulation cannot check the passwords of a real etcd.
    pub lost_passwords: bool,
    /// Whether the hash at the end of the file is wrong.
    pub is_changed: bool,
}

impl Catalog {
    /// The file that `etcdctl snapshot save` writes. It has no members, which `etcdutl snapshot restore` replaces anyway.
    #[must_use]
    pub fn to_file(&self) -> Vec<u8> {
        let image = self.image();
        let versions = image.changes.into_iter().filter_map(|change| {
            let kv = change.kv?;
            let mut key = revision_bytes(kv.mod_revision, change.sub);
            key.extend(change.deleted.then_some(TOMBSTONE));
            let mod_revision = if change.deleted { 0 } else { kv.mod_revision };
            Some(pair(key, &KeyValue { mod_revision, ..kv }))
        });
        let compactions = COMPACTIONS.into_iter().filter(|_| self.compacted > 0);
        let compacted =
            compactions.map(|name| (name.into(), revision_bytes(self.compacted, 0).into()));
        let meta = compacted.chain([("storageVersion".into(), CLUSTER_VERSION.into())]);
        let auth = vec![
            (
                AUTH_ENABLED.into(),
                vec![u8::from(image.auth_enabled)].into(),
            ),
            (
                AUTH_REVISION.into(),
                self.auth().revision.to_be_bytes().to_vec().into(),
            ),
        ];
        let users = image.users.into_iter().map(|user| {
            let record = UserRecord {
                name: user.name.into(),
                password: user
                    .password
                    .as_ref()
                    .map(Message::encode_to_vec)
                    .unwrap_or_default(),
                roles: user.roles.into_iter().map(Vec::from).collect(),
                options: Some(UserOptions {
                    no_password: user.no_password,
                }),
            };
            pair(record.name.clone(), &record)
        });
        let leases = image
            .leases
            .iter()
            .map(|lease| pair(lease.id.to_be_bytes().to_vec(), lease));
        let alarms = image
            .alarms
            .iter()
            .map(|alarm| (alarm.encode_to_vec().into(), Bytes::new()));
        let roles = image.roles.iter().map(|role| pair(role.name.clone(), role));
        bbolt::snapshot(vec![
            (KEYS, versions.collect()),
            (META, meta.collect()),
            (LEASES, leases.collect()),
            (ALARMS, alarms.collect()),
            (AUTH, auth),
            (USERS, users.collect()),
            (ROLES, roles.collect()),
            (
                "cluster",
                vec![("clusterVersion".into(), CLUSTER_VERSION.into())],
            ),
            ("members", Vec::new()),
            ("members_removed", Vec::new()),
        ])
    }

    /// Reads a snapshot of a real etcd, or what [`Self::encode`] has written.
    pub fn from_snapshot(file: &Bytes) -> Option<Self> {
        let real = Self::from_file(file.clone()).ok();
        real.map(|stored| stored.catalog)
            .or_else(|| Self::decode(file))
    }

    /// Reads a snapshot of a real etcd, or the database of a member.
    ///
    /// # Errors
    /// The file is damaged, or is not etcd's.
    pub fn from_file(file: Bytes) -> Result<StoredCatalog, FileError> {
        let database = Database::open(file)?;
        let pairs = |name| database.bucket(name).map(Option::unwrap_or_default);
        let meta = BTreeMap::from_iter(pairs(META)?);
        let compactions = COMPACTIONS
            .iter()
            .filter_map(|name| revision_of(meta.get(name.as_bytes())?));
        let compacted = compactions
            .map(|at| at.main)
            .max()
            .unwrap_or(NEVER_COMPACTED);
        let versions = database.bucket(KEYS)?.ok_or(FileError::Bucket(KEYS))?;
        let newest = versions.last().and_then(|(key, _)| revision_of(key));
        let mut leases: Vec<LeaseRecord> = records(LEASES, pairs(LEASES)?)?;
        leases.sort_by_key(|lease| lease.id);
        let alarms = pairs(ALARMS)?.into_iter().map(|(key, value)| (value, key));
        let auth = BTreeMap::from_iter(pairs(AUTH)?);
        let users = by_name(records(USERS, pairs(USERS)?)?, user, |it| &it.name);
        let had_auth = auth
            .get(AUTH_ENABLED.as_bytes())
            .is_some_and(|value| value[..] == [1]);
        let lost_passwords = had_auth && !users.iter().any(|user| user.password.is_some());
        let auth_revision = auth
            .get(AUTH_REVISION.as_bytes())
            .and_then(|value| value.first_chunk());
        let image = CatalogSnapshot {
            revision: newest.map_or(1, |last| last.main).max(compacted),
            after_compacted: compacted - NEVER_COMPACTED,
            changes: changes(versions, compacted, &leases).ok_or(FileError::Bucket(KEYS))?,
            leases,
            alarms: records(ALARMS, alarms.collect())?,
            auth_enabled: had_auth && !lost_passwords,
            auth_changes: auth_revision.map_or(0, |bytes| {
                u64::from_be_bytes(*bytes).saturating_sub(FIRST_REVISION)
            }),
            users,
            roles: by_name(records(ROLES, pairs(ROLES)?)?, role, |it| &it.name),
        };
        let catalog = Self::from_image(image).ok_or(FileError::Bucket(KEYS))?;
        Ok(StoredCatalog {
            catalog,
            lost_passwords,
            is_changed: database.is_changed(),
        })
    }
}

fn pair(key: impl Into<Bytes>, value: &impl Message) -> Pair {
    (key.into(), value.encode_to_vec().into())
}

/// The values of a bucket.
fn records<T: Message + Default>(
    name: &'static str,
    pairs: Vec<Pair>,
) -> Result<Vec<T>, FileError> {
    let decoded = pairs.into_iter().map(|(_, value)| T::decode(value));
    decoded
        .collect::<Result<_, _>>()
        .or(Err(FileError::Bucket(name)))
}

fn revision_bytes(main: i64, sub: i64) -> Vec<u8> {
    [&main.to_be_bytes()[..], b"_", &sub.to_be_bytes()].concat()
}

fn revision_of(key: &[u8]) -> Option<Revision> {
    let mut main = key;
    let mut sub = key.get(9..REVISION_BYTES)?;
    let revision = Revision {
        main: main.get_i64(),
        sub: sub.get_i64(),
    };
    (0..=MAX_REVISION)
        .contains(&revision.main)
        .then_some(revision)
}

/// The versions as etcd has them after its start: it finishes a compaction that has begun, and attaches no key to a
/// lease that is missing (`mvcc/kvstore.go`, `restore`).
fn changes(
    versions: Vec<Pair>,
    compacted: i64,
    leases: &[LeaseRecord],
) -> Option<Vec<VersionRecord>> {
    let mut kept = Vec::new();
    let mut replaced = BTreeSet::new();
    for (key, value) in versions.into_iter().rev() {
        let revision = revision_of(&key)?;
        let deleted = key.get(REVISION_BYTES) == Some(&TOMBSTONE);
        let mut kv = KeyValue::decode(value).ok()?;
        kv.mod_revision = revision.main;
        if leases
            .binary_search_by_key(&kv.lease, |lease| lease.id)
            .is_err()
        {
            kv.lease = 0;
        }
        let is_compacted = revision.main <= compacted
            && (!replaced.insert(kv.key.clone()) || deleted && revision.main < compacted);
        // `etcdutl snapshot restore --bump-revision` adds a version without a key.
        if !is_compacted && !kv.key.is_empty() {
            kept.push(VersionRecord {
                kv: Some(kv),
                sub: revision.sub,
                deleted,
            });
        }
    }
    kept.reverse();
    Some(kept)
}

/// Converts the record of a user. A real password hash is left out: the simulation cannot use it, and a shared run should not have it.
fn user(record: UserRecord) -> User {
    let own =
        Some(&record.password[..]).filter(|hash| !hash.is_empty() && !hash.starts_with(BCRYPT));
    User {
        password: own.and_then(|hash| Message::decode(hash).ok()),
        name: escaped(&record.name),
        roles: by_name(record.roles, |name| escaped(&name), |name| name),
        no_password: record.options.is_some_and(|options| options.no_password),
    }
}

fn role(record: RoleRecord) -> Role {
    Role {
        name: escaped(&record.name),
        permissions: record.permissions,
    }
}

/// Converts records, and sorts them again, because escaping a name can change its place.
fn by_name<R, T>(stored: Vec<R>, convert: fn(R) -> T, name: fn(&T) -> &String) -> Vec<T> {
    let mut sorted = BTreeMap::new();
    for item in stored.into_iter().map(convert) {
        sorted.insert(name(&item).clone(), item);
    }
    sorted.into_values().collect()
}

/// etcd 3.4 accepts names that are not UTF-8. Escapes such as `j\xf6rg` keep them distinct.
fn escaped(name: &[u8]) -> String {
    let mut text = String::new();
    for chunk in name.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().escape_ascii().map(char::from));
    }
    text
}
