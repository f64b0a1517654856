//! The texts of the log entries, which have one size of letters throughout a picture.

use std::collections::BTreeMap;

use glassraft_explanation::narration::{Subject, writes_need_keys, writes_number};
use glassraft_run::Frame;
use glassraft_world::raft_log::LogEntry;

use crate::texts::graphemes;
use crate::ui::cluster::entry_texts::{EntryLabel, keyed_value, value};
use crate::ui::cluster::views::text_width::{fitting_font, text_em};
use crate::words::KnownKeys;

use super::rows::LogRow;

/// The most characters of a value that an entry shows.
const MAX_CHARS: usize = 16;

/// The fewest characters to which a value can be cut and still say something.
const MIN_CHARS: usize = 3;

/// So many letters of a value say more than its key.
const TELLING_CHARS: usize = 8;

/// The room that the term needs beyond the margin of an entry.
const TERM_EM: f64 = 1.5;

/// An entry shows its whole key or none of it, and no column has room for more characters than this.
const WHOLE_KEY_CHARS: usize = 80;

/// How far the letters may shrink to make room for the keys or for the term.
const MIN_SHRUNK: f64 = 0.8;

pub(super) struct Lettering {
    pub(super) known_keys: KnownKeys,
    width: f64,
    least: f64,
    /// A command shows its key if that has fewer bytes than this, so that keys of one length fare alike.
    too_long_key: usize,
    /// The size of the letters.
    size: f64,
}

impl Lettering {
    /// The lettering for entries of this width, whose letters are never smaller than `least`.
    pub(super) fn new(width: f64, least: f64, known_keys: KnownKeys) -> Self {
        Self {
            known_keys,
            width,
            least,
            too_long_key: 0,
            size: least,
        }
    }

    fn smallest(&self, usual: f64) -> f64 {
        (usual * 0.7).max(self.least)
    }

    fn font(&self, text: &str, sizes: (f64, f64)) -> Option<f64> {
        fitting_font(text_em(text) + 0.3, self.width, sizes)
    }

    /// Whether an entry has room for all of a value.
    pub(super) fn can_spell(&self, value: &str, usual: f64) -> bool {
        graphemes(value).count() <= MAX_CHARS
            && self.font(value, (self.smallest(usual), usual)).is_some()
    }

    /// Chooses the format and the size that suit all commands in these rows. The `spelled` values stay whole.
    pub(super) fn suit(&mut self, frame: &Frame, rows: &[LogRow], spelled: &[String]) {
        let usual = rows.iter().find_map(|row| row.font).unwrap_or(self.least);
        let single = rows
            .iter()
            .filter(|row| row.font.is_some() && row.indexes.start() == row.indexes.end());
        let entries = single.flat_map(|row| {
            frame
                .nodes
                .iter()
                .filter_map(|node| node.entry(*row.indexes.end()))
        });
        let mut commands =
            BTreeMap::from_iter(entries.map(|entry| ((entry.index(), entry.term()), entry)));
        commands.retain(|_, entry| match Subject::of_entry(entry) {
            Subject::Empty(_) => false,
            subject => !frame.is_background(&subject),
        });
        let telling = spelled
            .iter()
            .map(|value| graphemes(value).count())
            .fold(TELLING_CHARS, usize::max);
        let shrunk = (usual * MIN_SHRUNK).max(self.least);
        let width_em = |text: EntryLabel| text_em(&text.to_string()) + 0.3;
        let lacks_room = |entry: &&&LogEntry| {
            width_em(keyed_value(
                entry,
                &self.known_keys,
                WHOLE_KEY_CHARS,
                telling,
            )) * shrunk
                > self.width
        };
        self.too_long_key = if writes_need_keys(frame) {
            let lengths = commands
                .values()
                .filter(lacks_room)
                .filter_map(|entry| key_length(entry));
            lengths.min().unwrap_or(usize::MAX)
        } else {
            0
        };
        let widths = commands
            .values()
            .map(|entry| width_em(self.text(entry, MAX_CHARS)));
        let widest = widths.fold(1.0, f64::max);
        let beside_term = fitting_font(widest + TERM_EM, self.width, (shrunk, usual));
        self.size = beside_term
            .unwrap_or(self.width / widest)
            .min(usual)
            .max(self.smallest(usual));
    }

    /// The first of these texts that has room in a row, with the size of its letters.
    pub(super) fn description(&self, row: &LogRow, choices: &[&str]) -> Option<(EntryLabel, f64)> {
        let sizes = (self.smallest(row.font?), self.size);
        choices
            .iter()
            .find_map(|&text| Some((text.to_owned().into(), self.font(text, sizes)?)))
    }

    /// The longest cut of an entry's command that has room in a row, with its font size.
    pub(super) fn command(&self, row: &LogRow, entry: &LogEntry) -> Option<(EntryLabel, f64)> {
        row.font?;
        let mut cuts = (MIN_CHARS..=MAX_CHARS)
            .rev()
            .map(|chars| self.text(entry, chars));
        cuts.find_map(|cut| {
            self.font(&cut.to_string(), (self.size, self.size))
                .map(|font| (cut, font))
        })
    }

    /// The text of a command with so many characters of its value. A number without its key keeps the arrow, so that it is not taken for
    /// an index or a term.
    fn text(&self, entry: &LogEntry, chars: usize) -> EntryLabel {
        if key_length(entry).is_some_and(|length| length < self.too_long_key) {
            return keyed_value(entry, &self.known_keys, WHOLE_KEY_CHARS, chars);
        }
        EntryLabel {
            key: writes_number(&Subject::of_entry(entry)).then(String::new),
            value: value(entry, &self.known_keys, chars),
        }
    }
}

fn key_length(entry: &LogEntry) -> Option<usize> {
    let subject = Subject::of_entry(entry);
    subject.written_key().or(entry.read_key()).map(<[u8]>::len)
}
