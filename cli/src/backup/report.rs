//! Prints what a backup contains, why its file has its size, and whether etcd would restore it.

use std::path::Path;

use anyhow::Context as _;
use glassraft_share::backup::{Backup, Fit, Outline, Usage};

use super::search::Found;
use crate::output::Output;

/// How many of the largest groups and keys are printed.
const PRINTED: usize = 10;

/// Reads the backup that was found at a path, and prints its report.
///
/// # Errors
/// The file is damaged.
pub(crate) fn describe(path: &Path, found: Found, keys_only: bool) -> anyhow::Result<Backup> {
    let file = path.file_name().filter(|name| *name != "-");
    let title = file.map_or(found.name.clone(), |name| name.display().to_string());
    let backup = Backup::read(&title, found.bytes.into(), keys_only).context(found.name)?;
    let mut output = Output::new();
    print_summary(&backup.outline, &mut output);
    print_obstacles(&backup, found.is_packed, &mut output);
    print_outline(&backup.outline, &mut output);
    print_storage(&backup, &mut output);
    print_fit(backup.fit, keys_only, &mut output);
    output.flush()?;
    Ok(backup)
}

fn print_summary(outline: &Outline, output: &mut Output) {
    let Outline {
        file_bytes,
        revision,
        leases,
        ..
    } = outline;
    let compacted = outline
        .compacted
        .map_or("never compacted".to_owned(), |at| {
            format!("compacted at {at}")
        });
    writeln!(
        output,
        "revision {revision}, {compacted}; leases: {leases}; the file has {file_bytes} bytes"
    );
}

/// Prints each reason for which `etcdutl snapshot restore` would refuse the file.
fn print_obstacles(backup: &Backup, is_packed: bool, output: &mut Output) {
    let storage = backup.storage();
    for (applies, text) in [
        (
            backup.outline.is_changed,
            "The file was modified after it was saved, so etcdutl will restore it only with --skip-hash-check.",
        ),
        (
            storage.lacks_hash,
            "The file does not end with a hash, so etcdutl will restore it only with --skip-hash-check. Either its end \
             is damaged, or it comes from a data directory and may lack writes that were only in the write-ahead log.",
        ),
        (
            storage.is_damaged,
            "Although the keys can be read, another part of the file is damaged, so restoring it is likely to fail.",
        ),
        (
            storage.is_big_endian,
            "The file was written on a big-endian machine, such as s390x, and can be restored only on such a machine.",
        ),
        (
            is_packed,
            "The backup must be unpacked before etcdutl can restore it.",
        ),
    ] {
        if applies {
            writeln!(output, "{text}");
        }
    }
}

fn print_storage(backup: &Backup, output: &mut Output) {
    let storage = backup.storage();
    let revision = backup.outline.revision;
    // The free pages of a damaged file cannot be counted.
    if storage.is_damaged {
        return;
    }
    let old = format!("old revisions, which `etcdctl compaction {revision}' turns into free pages");
    writeln!(output, "{:>12} {:>9}", "bytes", "of file");
    for (bytes, what) in [
        (storage.current_bytes, "current keys and values"),
        (storage.old_bytes, &old),
        (
            storage.free_bytes,
            "free pages, which stay in the file until you run `etcdctl defrag'",
        ),
        (
            storage.other_bytes,
            "metadata, and the room left in partly filled pages",
        ),
    ] {
        let percent = bytes as f64 * 100.0 / backup.outline.file_bytes as f64;
        writeln!(output, "{bytes:>12} {percent:>8.0}%  {what}");
    }
    writeln!(output);
}

fn print_outline(outline: &Outline, output: &mut Output) {
    for alarm in &outline.alarms {
        writeln!(output, "alarm: {alarm}");
    }
    writeln!(output, "\n{:>12} {:>9} {:>9}", "bytes", "keys", "versions");
    let mut row = |Usage {
                       keys,
                       versions,
                       bytes,
                   }: Usage,
                   what: &str| {
        writeln!(output, "{bytes:>12} {keys:>9} {versions:>9}  {what}");
    };
    row(outline.usage, "all");
    for group in outline.groups.iter().take(PRINTED) {
        row(
            group.usage,
            if group.prefix.is_empty() {
                "in no folder"
            } else {
                &group.prefix
            },
        );
    }
    writeln!(
        output,
        "\n{:>12} {:>9} {:>9}",
        "bytes", "revision", "versions"
    );
    for key in outline.rows.iter().take(PRINTED) {
        let Usage {
            versions, bytes, ..
        } = key.usage;
        let name = key.object.as_ref().unwrap_or(&key.key);
        writeln!(
            output,
            "{bytes:>12} {:>9} {versions:>9}  {name}",
            key.revision
        );
    }
    writeln!(output);
}

fn print_fit(fit: Fit, keys_only: bool, output: &mut Output) {
    if fit.lost_history {
        writeln!(
            output,
            "The simulated cluster keeps only the latest version of each key."
        );
    }
    if keys_only {
        writeln!(output, "All values are empty in the simulated cluster.");
    } else if fit.emptied > 0 {
        writeln!(
            output,
            "The backup is too large for the simulated cluster, so its largest values ({} in all) are left empty \
             there.",
            fit.emptied
        );
    }
    if fit.left_out > 0 {
        writeln!(
            output,
            "The last keys ({} in all) do not fit into the simulated cluster and are omitted.",
            fit.left_out
        );
    }
    if fit.lost_passwords {
        writeln!(
            output,
            "Authentication is disabled in the simulated cluster, because it cannot verify real passwords."
        );
    }
}
