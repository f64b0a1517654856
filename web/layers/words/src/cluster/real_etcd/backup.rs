//! Sentences about a backup of a real etcd.

use glassraft_share::backup::{Backup, Fit};

use crate::shared::user_text::{readable, size};
use crate::texts::numbers::grouped;
use crate::texts::{Phrase, Piece, backup, common, phrase};

/// The longest name of a file.
const MAX_CHARS: usize = 40;

/// Old revisions and free pages are mentioned if they fill at least a tenth of the file, and this many bytes.
const NOTABLE_BYTES: u64 = 64 << 10;

pub fn title(shown: &Backup) -> Phrase {
    let file = Piece::Strong(readable(shown.name.as_bytes(), MAX_CHARS));
    phrase!(
        backup::Title,
        file,
        revision = grouped(shown.outline.revision.unsigned_abs()),
        keys = shown.outline.usage.keys
    )
}

/// The notes on a backup: its sizes, and how the simulated cluster differs from it.
pub fn notes(shown: &Backup) -> String {
    let outline = &shown.outline;
    let fit = shown.fit;
    let compaction = match outline.compacted {
        Some(revision) => backup::compacted(grouped(revision.unsigned_abs())).text(),
        None => backup::never_compacted().to_owned(),
    };
    let file = size(outline.file_bytes);
    let data = size(outline.usage.bytes);
    let mut all = vec![phrase!(backup::Sizes, file, data).text(), compaction];
    for alarm in &outline.alarms {
        all.push(backup::alarm(alarm).text());
    }
    all.extend(file_notes(shown).into_iter().flatten());
    let differences = [
        (fit == Fit::default()).then(|| backup::whole().to_owned()),
        fit.lost_history.then(|| backup::lost_history().to_owned()),
        (fit.emptied > 0).then(|| backup::emptied(fit.emptied).text()),
        (fit.left_out > 0).then(|| backup::left_out(fit.left_out).text()),
        fit.lost_passwords
            .then(|| backup::lost_passwords().to_owned()),
    ];
    all.extend(differences.into_iter().flatten());
    all.join(common::sentence_gap())
}

/// Why the file is larger than its keys, and why etcd would refuse to restore it.
fn file_notes(shown: &Backup) -> [Option<String>; 6] {
    let outline = &shown.outline;
    let storage = shown.storage();
    let notable =
        |bytes| (bytes >= NOTABLE_BYTES.max(outline.file_bytes / 10)).then(|| size(bytes));
    [
        notable(storage.old_bytes).map(|old| backup::old_revisions(old).text()),
        notable(storage.free_bytes).map(|free| backup::free_pages(free).text()),
        outline.is_changed.then(|| backup::changed().to_owned()),
        storage.lacks_hash.then(|| backup::no_hash().to_owned()),
        storage.is_damaged.then(|| backup::damaged().to_owned()),
        storage
            .is_big_endian
            .then(|| backup::big_endian().to_owned()),
    ]
}
