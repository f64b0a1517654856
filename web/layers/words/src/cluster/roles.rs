//! The labels of the Roles view.

use glassraft_base::Role;
use glassraft_explanation::roles::{Reason, Station};
use glassraft_world::SystemKind;

use crate::cluster::views::role;
use crate::model::DisplayState;
use crate::texts::{Voice, roles};

pub fn station(of: Station) -> &'static str {
    let state = match of {
        Station::Down => return roles::down(),
        Station::Learner => DisplayState::Learner,
        Station::Follower => DisplayState::Up(Role::Follower),
        Station::PreCandidate => DisplayState::Up(Role::PreCandidate),
        Station::Candidate => DisplayState::Up(Role::Candidate),
        Station::Leader => DisplayState::Up(Role::Leader),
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
