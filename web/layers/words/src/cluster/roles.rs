//! The labels of the Roles view.

use glassraft_base::Role;
use glassraft_explanation::roles::{DiagramRole, Reason};
use glassraft_world::SystemKind;

use crate::cluster::views::role;
use crate::model::DisplayState;
use crate::texts::{Voice, roles};

pub fn station(of: DiagramRole) -> &'static str {
    let state = match of {
        DiagramRole::Down => return roles::down(),
        DiagramRole::Learner => DisplayState::Learner,
        DiagramRole::Follower => DisplayState::Up(Role::Follower),
        DiagramRole::PreCandidate => DisplayState::Up(Role::PreCandidate),
        DiagramRole::Candidate => DisplayState::Up(Role::Candidate),
        DiagramRole::Leader => DisplayState::Up(Role::Leader),
    };
    role(Voice::Technical, SystemKind::Raft, state)
}

pub fn reason(of: Reason) -> &'static str {
    match of {
        Reason::Start => roles::start(),
        Reason::Stop => roles::stop(),
        Reason::Timeout => roles::timeout(),
        Reason::NoWinner => roles::no_winner(),
        Reason::Transfer => roles::transfer(),
        Reason::Order => roles::order(),
        Reason::Alone => roles::alone(),
        Reason::PreVotes => roles::pre_votes(),
        Reason::Votes => roles::votes(),
        Reason::Leader => roles::leader(),
        Reason::HigherTerm => roles::higher_term(),
        Reason::Refusals => roles::refusals(),
        Reason::NoQuorum => roles::no_quorum(),
        Reason::Membership => roles::membership(),
        Reason::ChangedRules => roles::changed_rules(),
    }
}
