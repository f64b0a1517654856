//! Places for what a browser writes.

use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, process};

/// A path in the system's temporary folder that no other running browser uses.
pub(crate) fn temporary_path(purpose: &str) -> PathBuf {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    let number = NEXT.fetch_add(1, Ordering::Relaxed);
    env::temp_dir().join(format!("glassraft-{purpose}-{}-{number}", process::id()))
}
