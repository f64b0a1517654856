//! Asking about the futures of the shown moment, and opening one of them.

use std::mem::discriminant;

use glassraft_futures::FuturesQuestion;
use glassraft_world::EventId;

use crate::model::{CommandError, FuturesCommand, Undoable};
use crate::{browser, words};

use super::captions::stop_and_story::Insight;
use super::futures_state::{Example, FuturesState, Opening, pass_time};
use super::player::Player;
use super::undo::Undo;

impl FuturesState {
    /// The commands about futures that are offered now. In a task, futures would do the student's work, and a live cluster does not wait
    /// for them.
    pub(crate) fn offered(&self, player: &Player, insight: &Insight) -> Vec<FuturesCommand> {
        if player.guidance.has_task() || player.follows() && player.playback.is_live() {
            return Vec::new();
        }
        let questions = FuturesQuestion::offered(
            player.run(),
            player.playback.frame(),
            insight.story.as_ref(),
        );
        let asked = questions.into_iter().map(FuturesCommand::Ask);
        asked
            .chain(
                self.has_example_on(player.branch())
                    .then_some(FuturesCommand::Return),
            )
            .collect()
    }

    pub(crate) fn execute(
        &mut self,
        command: FuturesCommand,
        player: &mut Player,
        undo: &mut Undo,
    ) -> Result<(), CommandError> {
        match command {
            FuturesCommand::Ask(question) => self.begin(&question, player)?,
            FuturesCommand::Open(number) => self.open(number, player, undo)?,
            FuturesCommand::Return => {
                if let Some((branch, shown)) = self.moment() {
                    player.switch_branch(branch)?;
                    player.finish_opening()?;
                    player.show_opened(Some(shown))?;
                }
            }
            FuturesCommand::Close => *self = Self::default(),
        }
        Ok(())
    }

    fn begin(&mut self, wanted: &FuturesQuestion, player: &mut Player) -> Result<(), CommandError> {
        player.finish_step();
        // No action can come between the events of one step of the world.
        let unseen = player
            .run()
            .trace()
            .since(EventId(player.playback.frame().events));
        if let Some((last, _)) = unseen.take_while(|(_, it)| !it.is_first_of_step()).last() {
            player.go_to(last.0 + 1)?;
        }
        // The run may have played on since the question was offered.
        let insight = player.insight();
        let offered = FuturesQuestion::offered(
            player.run(),
            player.playback.frame(),
            insight.story.as_ref(),
        );
        let Some(question) = offered
            .into_iter()
            .find(|it| discriminant(it) == discriminant(wanted))
        else {
            return Ok(());
        };
        player.drop_work();
        player.playback.wait_mut().cancel();
        player.playback.wait_mut().hold_commands(true);
        *self = Self::ask(question, insight.no_return.clone(), player)?;
        self.advance(browser::first_budget())
    }

    /// Records a future up to its outcome, and shows its beginning.
    fn open(
        &mut self,
        number: u32,
        player: &mut Player,
        undo: &mut Undo,
    ) -> Result<(), CommandError> {
        let (future, target, at, actions) =
            match self.opening(number, &player.branches, player.branch()) {
                None => return Ok(()),
                Some(Opening::Known(example)) => {
                    return player.show_branch_at(example.branch, example.events);
                }
                Some(Opening::New {
                    future,
                    target,
                    at,
                    actions,
                }) => (future, target, at, actions),
            };
        undo.remember(player, Some(Undoable::Question));
        player.fork_silently(target, &words::futures::outcome(future.outcome).text())?;
        pass_time(player.branches.run_mut(), at);
        player.act_now(actions)?;
        let example = Example {
            number,
            branch: player.branch(),
            events: player.event_count(),
            actions: player.run().action_count(),
        };
        self.add_example(example);
        let end = player.end() + future.span_us;
        player.branches.run_mut().advance(end);
        player.run_checks();
        player.playback.begin_stepping();
        player.go_to(example.events)
    }
}
