//! Runs one future on a copy of the world, so that its cost does not depend on how long the run has been going.

use glassraft_base::{Micros, Role};
use glassraft_experiments::Trials;
use glassraft_run::{Frame, Run};
use glassraft_world::{Action, EventKind, NodeEvent, Setup, Simulation};

use super::fate::Fate;
use super::question::FuturesQuestion;
use super::tally::{Future, Outcome};

/// The size of a sample of futures.
pub const FUTURES: u32 = 200;

/// A future counts as undecided after this many of the longest election timeouts, or after a client's request timeout if that is longer.
const MAX_TIMEOUTS: u64 = 10;

/// A future is undecided after this many steps of the world, however little time has passed.
const MAX_STEPS: u32 = 20_000;

/// The ways in which a run can continue from one moment.
pub struct Futures {
    question: FuturesQuestion,
    world: Box<dyn Simulation>,
    frame: Frame,
    setup: Setup,
}

impl Futures {
    /// The futures of the newest moment of a run; `None` if the question cannot be asked there.
    #[must_use]
    pub fn new(run: &Run, question: FuturesQuestion) -> Option<Self> {
        let futures = Self {
            question,
            world: run.fork_world()?,
            frame: run.frame().clone(),
            setup: run.setup().clone(),
        };
        let is_possible = futures.actions(0).iter().all(|it| run.check(it).is_ok());
        is_possible.then_some(futures)
    }

    /// The actions after which the run itself takes the course of the future with this number.
    #[must_use]
    pub fn actions(&self, number: u32) -> Vec<Action> {
        let leader = self.question.write().and_then(|write| write.leader);
        let mut actions = vec![Action::Reseed { number }];
        actions.extend(leader.map(|node| Action::Crash { node }));
        actions
    }

    fn limit_us(&self) -> Micros {
        let usual = &self.setup.options;
        let timeouts = self.frame.nodes.iter().map(|node| {
            let options = node.next_options.as_deref().unwrap_or(usual);
            let given = self.frame.given_timeouts(node.node);
            given.map_or(2 * options.election_timeout_us(), |range| range.max_us)
        });
        (MAX_TIMEOUTS * timeouts.max().unwrap_or(0)).max(usual.request_timeout_us())
    }
}

impl Trials for Futures {
    type Measure = Future;

    fn measure(&self, number: u32) -> Future {
        let mut world = self.world.fork().expect("it is a copy itself");
        let mut frame = self.frame.clone();
        let mut events = Vec::new();
        for action in self.actions(number) {
            world
                .act(action, &mut events)
                .expect("`new` has checked it");
        }
        let mut fate = self.question.write().map(|it| Fate::new(it, &self.setup));
        let mut elected = None;
        let until = world.now() + self.limit_us();
        for _ in 0..MAX_STEPS {
            for event in events.drain(..) {
                frame.apply(&event);
                if let EventKind::Node {
                    node,
                    event:
                        NodeEvent::Became {
                            role: Role::Leader,
                            term,
                            ..
                        },
                } = event.kind
                {
                    elected = Some((node, term));
                }
                if let Some(fate) = &mut fate {
                    fate.observe(&event, &frame);
                }
            }
            if fate
                .as_ref()
                .map_or(elected.is_some(), |it| it.is_over(world.now()))
            {
                break;
            }
            if !world.step_until(until, &mut events) {
                world.advance_time_to(until);
                break;
            }
        }
        Future {
            outcome: match &fate {
                Some(fate) => fate.outcome(world.now()),
                None => elected.map_or(Outcome::Undecided, |(node, _)| Outcome::Won(node)),
            },
            leader: fate.as_ref().and_then(|it| it.settled_by).or(elected),
            is_acknowledged: fate.is_some_and(|it| it.is_acknowledged),
            span_us: world.now() - self.world.now(),
        }
    }
}
