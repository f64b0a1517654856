//! What each kind of question provides.

use std::fmt::Debug;
use std::rc::Rc;

use crate::answer::Answer;
use crate::content::{Content, Demonstration, Mistake};
use crate::dice::Dice;
use crate::topic::Topic;

/// The situation that a question is about.
pub(crate) trait Subject: Debug {
    /// The question, with its answer.
    fn content(&self, dice: &mut Dice) -> Content;

    /// The answer to which each misconception leads, even if it is right here. The likeliest comes first.
    fn mistakes(&self, right: &Answer) -> Vec<Mistake>;

    fn demonstration(&self, right: &Answer) -> Demonstration;
}

/// A sort of situation in which a misconception shows.
pub(super) trait Case: Copy {
    fn topic(self) -> Topic;

    /// Makes one random attempt at a situation of this sort, usually by playing a run.
    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>>;
}

/// The cases of a kind, by their position in a list that repeats each according to its weight.
pub(super) trait Generator {
    fn topics(&self) -> Vec<Topic>;

    fn find(&self, case: usize, dice: &mut Dice) -> Option<Rc<dyn Subject>>;
}

/// Cases with their weights.
impl<C: Case, const N: usize> Generator for [(C, usize); N] {
    fn topics(&self) -> Vec<Topic> {
        repeated(self).map(C::topic).collect()
    }

    fn find(&self, case: usize, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        repeated(self).nth(case)?.find(dice)
    }
}

fn repeated<C: Copy>(cases: &[(C, usize)]) -> impl Iterator<Item = C> {
    let times = |&(case, weight): &(C, usize)| std::iter::repeat_n(case, weight);
    cases.iter().flat_map(times)
}
