//! Writes that follow each other without a pause, as pasted commands do.
//!
//! The console starts a waiting command at the very instant at which the one before it has ended, so the events alone show that a
//! write belongs to a series. The first write is told in full, and all others share one phase for as long as they succeed.

use glassraft_base::{Micros, RequestId};

use super::phase::{Content, Phase, Rank};
use super::step::Offer;
use crate::fact::{Fact, Reply};
use crate::story::recorded_story::News;
use crate::story::stage::Stage;

/// How far a series has been told.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Progress {
    #[default]
    NoSeries,
    /// The second write has begun, but the followers may have yet to apply the first.
    EndOfFirstWrite,
    /// The phase of the further writes has begun.
    FurtherWrites,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Series {
    /// The client of the user's latest request, if that is a write.
    client: Option<RequestId>,
    /// When it has sent the write.
    asked_at: Micros,
    /// When that client has received OK or, if it is a program, has ended afterwards.
    succeeded_at: Option<Micros>,
    progress: Progress,
    /// Whether the followers have been said to apply the first write.
    is_first_applied: bool,
}

impl Series {
    /// Whether the user's latest write has followed another one.
    pub(super) fn is_under_way(&self) -> bool {
        self.progress != Progress::NoSeries
    }

    /// Follows the user's writes through an event at the time `at`.
    pub(super) fn observe(&mut self, fact: &Fact<'_>, is_by_user: bool, at: Micros) {
        match fact {
            Fact::Asked {
                client, subject, ..
            } if is_by_user && subject.written_key().is_some() => {
                self.client = Some(*client);
                self.asked_at = at;
                if self.succeeded_at.take() != Some(at) {
                    self.progress = Progress::NoSeries;
                    self.is_first_applied = false;
                } else if !self.is_under_way() {
                    self.progress = Progress::EndOfFirstWrite;
                }
            }
            Fact::Asked { .. } | Fact::Acted(_) if is_by_user => *self = Self::default(),
            Fact::Answered { client, reply } if self.client == Some(*client) => match reply {
                Reply::Done => self.succeeded_at = Some(at),
                Reply::Refused(_) | Reply::Missing(_) => *self = Self::default(),
            },
            Fact::Left { client, .. } if self.client == Some(*client) => {
                self.succeeded_at = self.succeeded_at.and(Some(at));
            }
            _ => {}
        }
    }

    /// Replaces the offers about the usual course of a write. `later` is the step's news about any write but the first.
    pub(super) fn condense<'a>(
        &self,
        offers: &mut Vec<Offer>,
        mut later: impl Iterator<Item = &'a News<'a>>,
        now: Micros,
    ) {
        offers.retain(|offer| match offer.stage {
            Stage::Request | Stage::Copies | Stage::Majority | Stage::Answer => false,
            Stage::Catalogs => self.progress == Progress::EndOfFirstWrite,
            _ => true,
        });
        // The copies of the second write may be what tells the followers of the first commit.
        let follows_first = |news: &&News<'_>| match Stage::of(news.topic, news.story_event) {
            Stage::Majority | Stage::Answer => true,
            _ => self.is_first_applied && now > self.asked_at,
        };
        if self.progress == Progress::EndOfFirstWrite
            && let Some(news) = later.find(follows_first)
        {
            offers
                .push(Offer::new(Stage::Request, Rank::Result, news.event).saying(Content::Series));
        }
    }

    /// Notes that a phase has begun. Any phase about something else ends the series.
    pub(super) fn note_phase(&mut self, phase: &Phase) {
        if phase.content == Content::Series {
            self.progress = Progress::FurtherWrites;
        } else if phase.stage == Stage::Catalogs {
            self.is_first_applied = true;
        } else {
            self.progress = Progress::NoSeries;
        }
    }
}
