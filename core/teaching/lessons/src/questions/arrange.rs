//! Offers questions, and plays their scripts.

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, Run};
use glassraft_world::Setup;

use super::cast::Cast;
use super::list::{Step, WhatIf};
use super::members::MembershipChange;
use super::outcome::{Arranged, Obstacle};
use super::stage::Stage;
use super::voters::{ConnectedVoters, Need, newcomer};

/// How often a script is rehearsed at most, and how much longer each rehearsal waits before it begins than the last.
const MAX_REHEARSALS: u64 = 64;
const REHEARSAL_GAP_US: Micros = 100_000;

/// The questions that work from this moment on, the most obvious first. It only reads the frame.
#[must_use]
pub fn offered(frame: &Frame, setup: &Setup) -> Vec<WhatIf> {
    let connected = ConnectedVoters::of(frame, setup);
    let all = WhatIf::ALL.iter().copied();
    all.filter(|question| fits(*question, &connected)).collect()
}

fn fits(question: WhatIf, connected: &ConnectedVoters<'_>) -> bool {
    own_script(question, connected).is_some()
        || question.needs().iter().all(|need| connected.has(*need))
}

fn own_script(question: WhatIf, connected: &ConnectedVoters<'_>) -> Option<&'static [Step]> {
    if !connected.has(Need::HealthyAlternative) {
        return None;
    }
    question.script_for_alternatives()
}

/// Something that takes the user one click, but consists of several actions with waits between them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    /// A question of the class.
    Question(WhatIf),
    /// A change of etcd's members.
    Members(MembershipChange),
}

impl Arrangement {
    /// Takes all the actions, and lets time pass between them.
    ///
    /// # Errors
    /// The arrangement does not work in this run. The run keeps whatever happened before that became clear.
    pub fn play(self, run: &mut Run) -> Result<Arranged, Obstacle> {
        let mut stage = Stage::new(run);
        match self {
            Self::Members(change) => change.play(&mut stage)?,
            Self::Question(question) => {
                let own = own_script(question, &stage.connected());
                if own.is_some() || question.needs_leader() && stage.connected().has(Need::Steady) {
                    stage.settle()?;
                }
                if !fits(question, &stage.connected()) {
                    return Err(Obstacle::Unfit);
                }
                let script = own.unwrap_or(question.script());
                let mut cast = Cast::of(stage.run);
                if let Some(start) = rehearsed_start(script, stage.run) {
                    stage.wait_until(start);
                }
                play_steps(script, &mut stage, &mut cast)?;
            }
        }
        stage.finish()
    }

    /// The arrangement as lines for the console of a live cluster, with the node to type them at. They do not start a new member.
    ///
    /// # Errors
    /// The arrangement does not work now, or needs more than console lines.
    pub fn lines(self, run: &Run) -> Result<(NodeId, String), Obstacle> {
        let connected = ConnectedVoters::of(run.frame(), run.setup());
        let mut cast = Cast::of(run);
        let lines = match self {
            Self::Members(change) => match change.accepted_at(run)?.saturating_sub(run.now()) {
                0 => vec![change.line()],
                wait_us => vec![
                    format!("sleep {}", wait_us.div_ceil(1_000_000)),
                    change.line(),
                ],
            },
            Self::Question(asked) if asked.needs_leader() && run.frame().leader().is_none() => {
                return Err(Obstacle::NoLeader);
            }
            Self::Question(asked) if asked.is_portable() && fits(asked, &connected) => {
                lines_of(asked.script(), &connected, &mut cast)
            }
            Self::Question(_) => return Err(Obstacle::Unfit),
        };
        Ok((cast.leader, lines.join("\n")))
    }
}

/// The earliest time from which a script makes its point; `None` if it expects none, or if no rehearsal has made it.
fn rehearsed_start(script: &[Step], run: &Run) -> Option<Micros> {
    script.iter().find(|step| matches!(step, Step::Expect(_)))?;
    let mut starts = (0..MAX_REHEARSALS).map(|attempt| run.now() + attempt * REHEARSAL_GAP_US);
    starts.find(|start| {
        run.fork().is_some_and(|mut copy| {
            let mut stage = Stage::new(&mut copy);
            stage.is_rehearsal = true;
            stage.wait_until(*start);
            play_steps(script, &mut stage, &mut Cast::of(run)).is_ok()
        })
    })
}

fn play_steps(steps: &[Step], stage: &mut Stage<'_>, cast: &mut Cast) -> Result<(), Obstacle> {
    for step in steps {
        match *step {
            Step::Line(line) => stage.type_line(&cast.fill(line))?,
            Step::Try(line) => drop(stage.type_line(&cast.fill(line))),
            Step::Repeat(count, line) => {
                (0..count).try_for_each(|_| stage.type_line(&cast.fill(line)))?;
            }
            Step::If(need, then) if stage.connected().has(need) => play_steps(then, stage, cast)?,
            Step::Expect(point) if stage.is_rehearsal && !point.is_made(stage.run) => {
                return Err(Obstacle::Unfit);
            }
            Step::If(..) | Step::Expect(_) => {}
            Step::Settle => stage.settle()?,
            Step::Show => stage.show(),
            Step::Tell(preparation) => stage.preparation = Some(preparation),
            Step::AddNewcomer => {
                let node = newcomer(stage.run.frame()).ok_or(Obstacle::Unfit)?;
                MembershipChange::Add(node, false).ask(stage)?;
            }
            Step::RemoveLeader => MembershipChange::Remove(cast.leader).ask(stage)?,
        }
    }
    Ok(())
}

fn lines_of(steps: &[Step], connected: &ConnectedVoters<'_>, cast: &mut Cast) -> Vec<String> {
    let lines = steps.iter().flat_map(|step| match *step {
        Step::Line(line) | Step::Try(line) => vec![cast.fill(line)],
        Step::If(need, then) if connected.has(need) => lines_of(then, connected, cast),
        _ => Vec::new(),
    });
    lines.collect()
}
