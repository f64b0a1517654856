//! What an event carries beside its time and its kind, in a single word, so that the event fits a cache line.

use std::rc::Rc;

use enum_ptr::{Compact, EnumPtr, ShiftUsize, get_ref};
use smallvec::SmallVec;

use glassraft_base::NodeId;

use super::{EventId, Note};

/// The cause of an event, and its place in a Raft step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Marks {
    pub(crate) cause: Option<EventId>,
    /// The node whose Raft step begins with the event.
    pub(crate) begins_step_of: Option<NodeId>,
    pub(crate) ends_step: bool,
    /// Whether the event is the first event of an action, or of a step of the world.
    pub(crate) is_first: bool,
}

impl Marks {
    /// Packs the marks into a word. From the lowest bit, each flag takes one bit, the node seven, and the cause the rest.
    /// Returns `None` if the marks do not fit.
    #[inline]
    fn pack(self) -> Option<usize> {
        let cause = self.cause.map_or(Some(0), |id| id.0.checked_add(1))?;
        let node = self.begins_step_of.map_or(0, NodeId::number);
        let flags = u64::from(self.is_first) << 1 | u64::from(self.ends_step);
        let bits = cause.checked_mul(1 << 9)? | u64::from(node) << 2 | flags;
        // The word needs one bit to tell the marks from a pointer.
        usize::try_from(bits)
            .ok()
            .filter(|bits| *bits <= usize::MAX >> 1)
    }

    #[inline]
    fn unpack(bits: usize) -> Self {
        Self {
            cause: (bits as u64 >> 9).checked_sub(1).map(EventId),
            begins_step_of: NodeId::new((bits >> 2).to_le_bytes()[0] & 0x7f),
            is_first: bits & 2 == 2,
            ends_step: bits & 1 == 1,
        }
    }
}

#[derive(Clone, Debug)]
struct Full {
    marks: Marks,
    /// The event's notes, oldest first.
    notes: SmallVec<Note, 1>,
}

#[derive(Clone, Debug, EnumPtr)]
#[repr(C, usize)]
enum Word {
    /// The marks alone, packed into a word. Most events have no notes, and so allocate nothing.
    Packed(ShiftUsize<1>),
    Shared(Rc<Full>),
}

/// The marks and the notes of an event.
#[derive(Clone, Debug)]
pub(crate) struct Annotation(Compact<Word>);

impl Annotation {
    #[inline]
    pub(crate) fn new(marks: Marks, notes: SmallVec<Note, 1>) -> Self {
        let word = match marks.pack() {
            Some(bits) if notes.is_empty() => Word::Packed(ShiftUsize::new(bits)),
            _ => Word::Shared(Rc::new(Full { marks, notes })),
        };
        Self(word.into())
    }

    #[inline]
    pub(crate) fn marks(&self) -> Marks {
        self.0.map_ref(|word| match word {
            Word::Packed(bits) => Marks::unpack(bits.get()),
            Word::Shared(full) => full.marks,
        })
    }

    #[inline]
    pub(crate) fn notes(&self) -> &[Note] {
        get_ref!(&self.0, Word::Shared).map_or(&[], |full| &full.notes)
    }

    #[inline]
    pub(crate) fn change_marks(&mut self, change: impl FnOnce(&mut Marks)) {
        let mut marks = self.marks();
        change(&mut marks);
        *self = Self::new(marks, self.notes().into());
    }

    pub(crate) fn add_notes(&mut self, added: impl IntoIterator<Item = Note>) {
        let notes = self.notes().iter().cloned().chain(added);
        *self = Self::new(self.marks(), notes.collect());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_are_kept_whether_or_not_they_fit_a_word() {
        let causes = [0, 1 << 21, 1 << 22, 1 << 53, 1 << 54, u64::MAX].map(|id| Some(EventId(id)));
        for cause in causes.into_iter().chain([None]) {
            for (node, ends_step) in [(0, true), (1, false), (15, true)] {
                let marks = Marks {
                    cause,
                    begins_step_of: NodeId::new(node),
                    ends_step,
                    is_first: node > 0,
                };
                assert_eq!(Annotation::new(marks, SmallVec::new()).marks(), marks);
            }
        }
    }
}
