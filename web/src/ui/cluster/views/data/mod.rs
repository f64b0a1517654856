//! The logs and catalogs of the nodes, as both the Cluster view and the Logs view read them.

mod fingerprint;
mod services;
mod values;

pub(super) use fingerprint::Fingerprint;
pub(super) use services::{Instance, instances};
pub(super) use values::{Freshness, KeyValues, ShownValue, Source, more_keys};
