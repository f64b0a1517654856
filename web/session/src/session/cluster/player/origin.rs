//! Where the run of a session comes from, which decides whether the app may save it.

use std::rc::Rc;

use glassraft_catalog::bbolt::is_database;
use glassraft_run::Recording;
use glassraft_share::Start;
use glassraft_share::backup::Backup;

/// What a run had before the user took over, and which data it has got from outside.
pub(crate) struct Origin {
    start: Start,
    /// How many of the first actions are the app's own.
    prepared: usize,
    /// Whether the run is complete. It is not while a saved session is being restored, or if that has failed.
    is_complete: bool,
    /// The backup with which the run has begun.
    backup: Option<Rc<Backup>>,
    /// Whether there is a `backup`, or the console has received one as a file. This never becomes false again.
    has_real_data: bool,
}

impl Origin {
    /// The origin of a run that begins empty.
    pub(crate) fn new(start: Start) -> Self {
        Self {
            start,
            prepared: 0,
            is_complete: true,
            backup: None,
            has_real_data: false,
        }
    }

    /// The system, the number of nodes and the seed.
    pub(crate) fn start(&self) -> Start {
        self.start
    }

    /// How many of the first actions are the app's own.
    pub(crate) fn prepared(&self) -> usize {
        self.prepared
    }

    /// Records that the user takes over after this many actions.
    pub(crate) fn hand_over_after(&mut self, actions: usize) {
        self.prepared = actions;
    }

    /// Records that a branch has become active. What follows its actions is the user's, even if it began among the
    /// app's own.
    pub(crate) fn enter_branch(&mut self, recording: &Recording) {
        self.prepared = self.prepared.min(recording.actions.len());
    }

    /// Whether the session has all branches of the saved one that it restores, so that it may take its place.
    pub(crate) fn is_complete(&self) -> bool {
        self.is_complete
    }

    pub(crate) fn begin_restoring(&mut self) {
        self.is_complete = false;
    }

    pub(crate) fn finish_restoring(&mut self) {
        self.is_complete = true;
    }

    /// The backup with which the run has begun.
    pub(crate) fn backup(&self) -> Option<&Rc<Backup>> {
        self.backup.as_ref()
    }

    pub(crate) fn begin_with(&mut self, backup: Rc<Backup>) {
        self.backup = Some(backup);
        self.has_real_data = true;
    }

    /// Records that the console has got a file, which may be a backup.
    pub(crate) fn note_file(&mut self, bytes: &[u8]) {
        self.has_real_data |= is_database(bytes);
    }

    /// Whether the run has got a real backup. That can have secrets, so neither the address nor the database gets the
    /// run.
    pub(crate) fn has_real_data(&self) -> bool {
        self.has_real_data
    }
}
