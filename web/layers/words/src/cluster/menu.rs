//! The menus of nodes, links and messages.

use glassraft_base::NodeId;

use crate::cluster::views::{fault_name, message_summary};
use crate::model::{LinkFault, MenuAction, MenuTarget};
use crate::texts::{self, Phrase, phrase};

pub fn title(target: MenuTarget) -> String {
    let title = match target {
        MenuTarget::Node(node) => texts::menu::node(node),
        MenuTarget::LinksOf(node) => texts::menu::links_of_node(node),
        MenuTarget::TransferLeadership(node) => texts::menu::leadership_of_node(node),
        MenuTarget::Form(subject) => return crate::shared::form::title(subject),
        MenuTarget::Link(a, b) => phrase!(texts::menu::Link, a, b),
        MenuTarget::Messages(from, to) => phrase!(texts::menu::Messages, from, to),
        MenuTarget::Message(_) => texts::menu::message().into(),
    };
    title.text()
}

/// The tooltip of a link. `faults` are those from the first node to the second, and back.
pub fn link_hint([a, b]: [NodeId; 2], faults: [Option<LinkFault>; 2]) -> String {
    let mut said = vec![phrase!(texts::menu::Link, a = a.min(b), b = a.max(b))];
    match faults {
        [Some(there), Some(back)] if there == back => said.push(fault_name(there).into()),
        [there, back] => {
            let one_way = |fault: Option<LinkFault>, from: NodeId, to: NodeId| {
                Some(phrase!(
                    texts::flights::FaultFromTo,
                    fault = fault_name(fault?),
                    from,
                    to
                ))
            };
            said.extend(one_way(there, a, b));
            said.extend(one_way(back, b, a));
        }
    }
    texts::menu::link_hint(texts::series(said)).text()
}

pub fn item(action: MenuAction) -> String {
    let item: Phrase = match action {
        MenuAction::Crash => texts::menu::crash().into(),
        MenuAction::Restart => texts::menu::restart().into(),
        MenuAction::Wipe => texts::menu::erase_disk().into(),
        MenuAction::Pause => texts::menu::pause().into(),
        MenuAction::Resume => texts::menu::resume().into(),
        MenuAction::PauseClients(true) => texts::menu::pause_clients().into(),
        MenuAction::PauseClients(false) => texts::menu::resume_clients().into(),
        MenuAction::Campaign => texts::menu::start_election().into(),
        MenuAction::TakeLeadership => texts::menu::take_leadership().into(),
        MenuAction::CutOutgoing => texts::menu::cut_outgoing().into(),
        MenuAction::Isolate => texts::menu::isolate().into(),
        MenuAction::Join(node) => texts::menu::join_side(node),
        MenuAction::Reconnect => texts::menu::heal_links().into(),
        MenuAction::Links => texts::menu::open_links().into(),
        MenuAction::CutLinkTo(node, true) => texts::menu::cut_link_to(node),
        MenuAction::CutLinkTo(node, false) => texts::menu::heal_link_to(node),
        MenuAction::LinkTo(node) => texts::menu::open_link_to(node),
        MenuAction::TransferLeadership => texts::menu::transfer_leadership().into(),
        MenuAction::TransferTo(node) => texts::menu::transfer_to(node),
        MenuAction::ElectionTimeout => texts::menu::election_timeout().into(),
        MenuAction::SeeAs(node) => texts::knowledge::see(node),
        MenuAction::Ask => texts::ask::open().into(),
        MenuAction::HandMessage => texts::paper::hand_to_node().into(),
        MenuAction::TakeSnapshot => texts::whole_paper::menu_snapshot().into(),
        MenuAction::CrashInSnapshot => texts::whole_paper::menu_crash().into(),
        MenuAction::Member(true) => texts::whole_paper::menu_add().into(),
        MenuAction::Member(false) => texts::whole_paper::menu_remove().into(),
        MenuAction::ChangeMembers => texts::whole_paper::menu_members().into(),
        MenuAction::DiskSlow => texts::menu::slow_disk().into(),
        MenuAction::DiskDefault => texts::menu::normal_disk().into(),
        MenuAction::DiskFull(true) => texts::menu::full_disk().into(),
        MenuAction::DiskFull(false) => texts::menu::free_disk().into(),
        MenuAction::DiskSettings => texts::menu::disk_settings().into(),
        MenuAction::ClockFast => texts::menu::fast_clock().into(),
        MenuAction::ClockDefault => texts::menu::normal_clock().into(),
        MenuAction::ClockSettings => texts::menu::clock_settings().into(),
        MenuAction::NodeSettings => texts::menu::node_settings().into(),
        MenuAction::Cut(true) => texts::menu::cut().into(),
        MenuAction::Cut(false) => texts::menu::heal().into(),
        MenuAction::CutOneWay(from, to, true) => phrase!(texts::menu::CutDirection, from, to),
        MenuAction::CutOneWay(from, to, false) => phrase!(texts::menu::HealDirection, from, to),
        MenuAction::LinkSlow => texts::menu::slow_link().into(),
        MenuAction::LinkDefault => texts::menu::normal_link().into(),
        MenuAction::LinkLossy(true) => texts::menu::lossy_link().into(),
        MenuAction::LinkLossy(false) => texts::menu::lossless_link().into(),
        MenuAction::LinkSettings => texts::menu::link_settings().into(),
        MenuAction::DirectionSettings(from, to) => {
            phrase!(texts::menu::DirectionSettings, from, to)
        }
        MenuAction::Message(_, packet) => message_summary(&packet),
        MenuAction::Deliver => texts::menu::deliver().into(),
        MenuAction::Drop => texts::menu::drop().into(),
        MenuAction::Duplicate => texts::menu::duplicate().into(),
        MenuAction::Delay => texts::menu::delay().into(),
        MenuAction::Hold => texts::menu::hold().into(),
        MenuAction::Release => texts::menu::release().into(),
    };
    item.text()
}
