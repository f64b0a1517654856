//! The video of a lesson. At each pause it stands still for as long as its text takes to read.

use glassraft_run::RunPosition;
use glassraft_share::Position;

use crate::model::{StepName, VideoSubject};
use crate::session::cluster::time::pace::Pace;
use crate::session::state::Session;
use crate::texts::{self, Phrase};
use crate::words;

use super::shots::{MAX_MOVING, Shot, Video, motion};

/// A reader takes this long to begin, and for each character, in ms.
const LOOK_MS: u32 = 1_000;
const CHARACTER_MS: u32 = 50;

/// The video of the lesson that a session has played. `None` without one.
pub(crate) fn of_lesson(session: &mut Session) -> Option<Video> {
    let lesson = session.lesson_view()?;
    let mut shots: Vec<Shot> = Vec::new();
    for (index, pause) in lesson.pauses.iter().enumerate() {
        session
            .coursework
            .show_pause_at(index, &mut session.player)
            .ok()?;
        let before = index.checked_sub(1).map(|before| lesson.pauses[before]);
        let from = match before.filter(|before| before.run == pause.run) {
            Some(before) => moment(before.position),
            None => moment(lesson.played.start_of(pause.run)),
        };
        let run = session.run();
        let to = moment(pause.position);
        let first = shots.len();
        if index == 0 {
            shots.push(read(from, words::video::opening(&lesson.played)));
        }
        shots.extend(motion(run, &Pace::of(run.trace(), run.setup()), from, to));
        let step = |(name, text)| Shot {
            step: Some(name),
            ..read(to, text)
        };
        let names = [StepName::Lesson(pause.step), StepName::Question].into_iter();
        shots.extend(
            names
                .zip(words::video::pause(&lesson.played, *pause))
                .map(step),
        );
        if index + 1 == lesson.pauses.len() {
            let closing = words::video::closing(&lesson.played);
            shots.extend(closing.map(|text| step((StepName::Remember, text))));
        }
        for shot in &mut shots[first..] {
            shot.pause = Some(index);
        }
    }
    Some(Video::new(VideoSubject::Lesson, shots, MAX_MOVING))
}

fn moment(RunPosition { events, at, .. }: RunPosition) -> Position {
    Position { events, at }
}

/// A picture with a text.
fn read(moment: Position, text: Phrase) -> Shot {
    let characters = u32::try_from(texts::width(&text.text())).unwrap_or(0);
    Shot {
        ms: LOOK_MS + characters * CHARACTER_MS,
        text: Some(text),
        ..Shot::at(moment)
    }
}
