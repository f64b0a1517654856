//! Lets a new message take over the elements of one that has arrived, which costs the browser much less than making new ones.

use glassraft_world::EventId;
use yew::prelude::*;
use yew::virtual_dom::Key;

use crate::session::use_view;

/// A slot for each message. In a paused run, no element passes from one message to another, because it may have the focus.
#[hook]
pub(super) fn use_slots(messages: Vec<EventId>) -> Vec<Slot> {
    let is_playing = use_view(|view| view.playing);
    let owners = use_mut_ref(Vec::<Option<EventId>>::new);
    if is_playing {
        assign(&mut owners.borrow_mut(), &messages)
            .into_iter()
            .map(Slot::Reused)
            .collect()
    } else {
        messages.into_iter().map(Slot::Own).collect()
    }
}

/// The place of a message's elements among those of the others.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Slot {
    Reused(usize),
    Own(EventId),
}

impl Slot {
    pub(super) fn key(self) -> Key {
        match self {
            Self::Reused(place) => format!("slot {place}").into(),
            Self::Own(sent) => sent.0.into(),
        }
    }
}

/// Gives each message the slot that it has had, or else the first free one.
fn assign(owners: &mut Vec<Option<EventId>>, messages: &[EventId]) -> Vec<usize> {
    for owner in owners.iter_mut() {
        owner.take_if(|sent| !messages.contains(sent));
    }
    let mut places = Vec::new();
    for sent in messages {
        let find = |wanted: Option<EventId>| owners.iter().position(|owner| *owner == wanted);
        let place = find(Some(*sent))
            .or_else(|| find(None))
            .unwrap_or(owners.len());
        if place == owners.len() {
            owners.push(None);
        }
        owners[place] = Some(*sent);
        places.push(place);
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_keeps_its_slot_and_a_new_one_takes_that_of_a_delivered_one() {
        let mut owners = Vec::new();
        assert_eq!(assign(&mut owners, &[1, 2, 3].map(EventId)), [0, 1, 2]);
        assert_eq!(
            assign(&mut owners, &[1, 3, 4, 5].map(EventId)),
            [0, 2, 1, 3]
        );
    }
}
