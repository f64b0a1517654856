//! The text of each remark about a step of Raft.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::{Configuration, NodeId};
use glassraft_explanation::narration::Subject;
use glassraft_reasons::rules::{Entries, Remark};
use glassraft_world::MessageKind;

use crate::cluster::captions::paper::{configuration, order as obeyed};
use crate::cluster::message_fields;
use crate::model::{is_made_up, members_label};
use crate::shared::names::value;
use crate::texts::{
    Argument, Phrase, consul, list, paper, phrase, raft_rules, rule_changes, story_lines, told,
    whole_paper, width,
};

/// A sentence names the values of entries only if their list is this short.
const MAX_VALUES_WIDTH: usize = 22;

/// Matches a remark. Each row of the table names the text of a variant, whose fields become the text's arguments.
macro_rules! table {
    ($remark:expr, { $($own:tt)+ } $($variant:ident => $file:ident::$text:ident $({ $($named:ident),+ })? $(($($only:ident)?))?,)+) => {
        match $remark {
            $($own)+
            $(Remark::$variant { $($($named),+)? $($($only)?)? } => {
                $(phrase!($file::$text, $($named = $named.argument()),+))?
                $(Phrase::from($file::$text($($only.argument())?)))?
            })+
        }
    };
}

/// A remark in the present language.
#[expect(
    clippy::too_many_lines,
    reason = "it is a table with a row for each remark"
)]
pub(super) fn worded(remark: Remark) -> Phrase {
    table! {
        remark,
        {
            Remark::Several { sentences } => sentences.into_iter().map(worded).reduce(Phrase::then).unwrap_or_default(),
            Remark::Obeys { node, order, title } => {
                order.map_or_else(|| raft_rules::title_as_sentence(worded(*title)), |given| obeyed(node, &given))
            }
            Remark::Uses { node, members } => configuration(node, &members),
            Remark::Describes { changed } => {
                changed.iter().map(|it| Phrase::from(told(&it.description()))).reduce(Phrase::then).unwrap_or_default()
            }
            Remark::TitleReceives { node, from, message } => {
                phrase!(raft_rules::TitleReceives, kind = kind_of(message), node, from, name = name_of(message))
            }
            Remark::IgnoresAsLeader { node, from, name } => phrase!(raft_rules::IgnoresAsLeader, node, from, name = name_of(name)),
            Remark::IgnoresCandidate { node, from, name, leader } => {
                phrase!(raft_rules::IgnoresCandidate, node, from, name = name_of(name), leader)
            }
        }
        NoRule => story_lines::no_rule(),
        DoesNotAct => raft_rules::DoesNotAct { node, from, message },
        IgnoresStranger => raft_rules::IgnoresStranger { node, from },
        ConsulStranger => consul::Stranger { node, candidate },
        StepsDown => raft_rules::StepsDown { node, from, term, current },
        AdoptsTerm => raft_rules::AdoptsTerm { node, from, term, current },
        IgnoresOldTerm => raft_rules::IgnoresOldTerm { node, from, message, term, current },
        RefusesOldTerm => raft_rules::RefusesOldTerm { node, from, term, current },
        RejectsOldTerm => raft_rules::RejectsOldTerm { node, from, message, term, current },
        Resumes => raft_rules::resumes(node),
        TitleTimeout => raft_rules::title_timeout(node),
        TitleQuorum => raft_rules::title_quorum(node),
        TitleSynced => raft_rules::title_synced(node),
        TitleDown => raft_rules::title_down(node),
        TitleStart => raft_rules::title_start(node),
        PaperTitleQuery => whole_paper::title_query(node),
        TitleProposal => raft_rules::title_proposal(node),
        TitleOther => raft_rules::title_other(node),
        NoteNoReply => raft_rules::note_no_reply(),
        NotePreVote => raft_rules::note_pre_vote(),
        NoteBareReply => raft_rules::note_bare_reply(),
        SkipsCommitted => raft_rules::SkipsCommitted { node, index, commit },
        RejectsMismatch => raft_rules::RejectsMismatch { node, index, own, term },
        RejectsMissing => raft_rules::RejectsMissing { node, index, last },
        RejectsCompacted => raft_rules::RejectsCompacted { node, index, term },
        AcceptsEmpty => raft_rules::AcceptsEmpty { node, from, index },
        Truncates => raft_rules::Truncates { node, from, entries, index, own, term },
        HasEntries => raft_rules::HasEntries { node, entries },
        Appends => raft_rules::Appends { node, from, entries, index },
        LearnsCommit => raft_rules::LearnsCommit { node, from, entries },
        Follows => raft_rules::Follows { node, from, term },
        IgnoresOldSnapshot => raft_rules::IgnoresOldSnapshot { node, index, commit },
        KeepsLog => raft_rules::KeepsLog { node, index, term },
        Installs => raft_rules::Installs { node, from, index, term },
        NoteCommittedPrefix => raft_rules::note_committed_prefix(),
        PaperNoteConflict => paper::note_conflict(),
        NoteHint => raft_rules::note_hint(index),
        BrokenUnsynced => raft_rules::broken_unsynced(),
        PaperContradictsSnapshot => whole_paper::contradicts_snapshot(node),
        NoteHeartbeat => raft_rules::note_heartbeat(),
        IgnoresForeignSnapshot => raft_rules::ignores_foreign_snapshot(node),
        NoteKeptLog => raft_rules::note_kept_log(),
        NoteWholeSnapshot => raft_rules::note_whole_snapshot(),
        Refuses => raft_rules::Refuses { pre, node, from },
        RefusesVoted => raft_rules::RefusesVoted { refuses, own, vote, term },
        RefusesLed => raft_rules::RefusesLed { refuses, leader, term },
        Grants => raft_rules::Grants { pre, node, from, term },
        RefusesLastTerm => raft_rules::RefusesLastTerm { refuses, from, own, term },
        RefusesShorter => raft_rules::RefusesShorter { refuses, term, own, index },
        RefusesSnapshot => raft_rules::RefusesSnapshot { refuses, from },
        AlreadyLeads => raft_rules::AlreadyLeads { node, from, term },
        NoLongerAsks => raft_rules::NoLongerAsks { node, from },
        GivesUp => raft_rules::GivesUp { node, from },
        Wins => raft_rules::Wins { node, term, voters },
        MissesVote => raft_rules::MissesVote { node, from },
        GetsVote => raft_rules::GetsVote { node, from, voters },
        WinsPreVote => raft_rules::WinsPreVote { node, term },
        MissesPreVote => raft_rules::MissesPreVote { node, from },
        GetsPreVote => raft_rules::GetsPreVote { node, from },
        TakesOver => raft_rules::TakesOver { node, from, term },
        WinsAlone => raft_rules::WinsAlone { node, term },
        TimesOut => raft_rules::TimesOut { node, term },
        Campaigns => raft_rules::Campaigns { node, term },
        TimesOutAndAsks => raft_rules::TimesOutAndAsks { node, term },
        AsksFirst => raft_rules::AsksFirst { node, term },
        NoteLease => raft_rules::note_lease(),
        NoteKnownLeader => raft_rules::note_known_leader(),
        NoteTimerReset => raft_rules::note_timer_reset(),
        NoteCommitByVote => raft_rules::note_commit_by_vote(),
        NoteDefeat => raft_rules::note_defeat(),
        NoteNoOp => raft_rules::note_no_op(),
        ConsulDoesNotStand => consul::does_not_stand(node),
        NoteUnappliedChange => raft_rules::note_unapplied_change(),
        CannotCampaign => raft_rules::cannot_campaign(node),
        OldAcknowledgement => raft_rules::OldAcknowledgement { node, from, index },
        Records => raft_rules::Records { node, from, index },
        OldRejection => raft_rules::OldRejection { node, from, index },
        NoteSkip => raft_rules::NoteSkip { index, term },
        BacksUpToSnapshot => raft_rules::BacksUpToSnapshot { node, from, index },
        Retries => raft_rules::Retries { node, from, index, next },
        BacksUp => raft_rules::BacksUp { node, from, index, next },
        HoldsBack => raft_rules::HoldsBack { node, to },
        PaperNotePastTerm => paper::NotePastTerm { node, term },
        PaperNoteBeforeTerm => paper::NoteBeforeTerm { node, from, term },
        CommitsOne => raft_rules::CommitsOne { node, entries, term },
        Commits => raft_rules::Commits { node, entries, index, term },
        CommitsByCounting => raft_rules::CommitsByCounting { node, index, term, current },
        DoesNotCommit => raft_rules::DoesNotCommit { node, index, term, current },
        StillUncommitted => raft_rules::StillUncommitted { index, term, current },
        Stores => raft_rules::Stores { node, index },
        PaperStoresUncounted => whole_paper::StoresUncounted { node, index },
        Proposes => raft_rules::Proposes { node, entries, term },
        HandsOver => raft_rules::HandsOver { node, to },
        SendsSnapshot => raft_rules::SendsSnapshot { node, to, index },
        Probes => raft_rules::Probes { node, to, index, term },
        Sends => raft_rules::Sends { node, to, entries, index, term },
        ProbesAgain => raft_rules::ProbesAgain { node, to, next },
        NoteFallBack => raft_rules::note_fall_back(),
        PaperNotePastEnd => paper::note_past_end(from),
        BrokenCounting => raft_rules::broken_counting(),
        NotePipelining => raft_rules::note_pipelining(),
        NoteOwnDisk => raft_rules::note_own_disk(),
        BrokenEarly => raft_rules::broken_early(),
        NoteResend => raft_rules::note_resend(),
        NoteCheckQuorum => raft_rules::note_check_quorum(),
        LosesQuorum => raft_rules::loses_quorum(node),
        GoesDown => raft_rules::GoesDown { node, term, last },
        Starts => raft_rules::Starts { node, term, last },
        Applies => raft_rules::Applies { node, entries },
        Compacts => raft_rules::Compacts { node, index, first },
        LeavesJoint => raft_rules::LeavesJoint { node, voters },
        Reconfigures => raft_rules::Reconfigures { node, voters },
        IsRemoved => raft_rules::is_removed(node),
        PaperWouldLoseCommitted => paper::would_lose_committed(node),
        NoteKeptCommit => raft_rules::note_kept_commit(),
        BrokenVote => raft_rules::broken_vote(),
        BrokenTwice => raft_rules::broken_twice(),
        PaperNoteDuplicate => paper::note_duplicate(),
        Releases => raft_rules::releases(node),
        EntersJoint => raft_rules::enters_joint(node),
        BrokenAtOnce => raft_rules::broken_at_once(),
        NoteWhenApplied => raft_rules::note_when_applied(),
        PaperCompletes => whole_paper::Completes { node, members },
        PaperSwitches => whole_paper::Switches { node, members },
        PaperResigns => whole_paper::resigns(node),
        PaperInterrupted => whole_paper::Interrupted { node, index },
        PaperRecovers => whole_paper::Recovers { node, index },
        PaperStarts => whole_paper::Starts { node, index },
        PaperIgnores => whole_paper::Ignores { node, index },
        PaperKeeps => whole_paper::Keeps { node, index, term },
        PaperAnswersQuery => whole_paper::answers_query(node),
        PaperAwaitsCommit => whole_paper::awaits_commit(node),
        PaperAwaitsMajority => whole_paper::awaits_majority(node),
        ChangedIgnores => rule_changes::Ignores { node, from },
        ChangedVotes => rule_changes::Votes { node, candidate, term },
        ChangedAnswers => rule_changes::Answers { node, from, accepts },
        ChangedSaves => rule_changes::Saves { node, index },
        ChangedLeads => rule_changes::Leads { node, term },
        ChangedStands => rule_changes::Stands { node, term },
        ChangedCommits => rule_changes::Commits { node, entries },
        ChangedDeletes => rule_changes::Deletes { node, entries },
        ChangedWrites => rule_changes::Writes { node, entries },
        ChangedAnswersQuery => rule_changes::answers_query(node),
        ChangedStepsDown => rule_changes::steps_down(node),
        TitleAsSentence => raft_rules::title_as_sentence(title),
        ChangedHalts => rule_changes::halts(node),
        ChangedInterrupted => rule_changes::interrupted(node),
        ChangedForgets => rule_changes::forgets(node),
        ChangedResets => rule_changes::resets(node),
        ProbesPlain => raft_rules::ProbesPlain { node, to },
        SendsPlain => raft_rules::SendsPlain { node, to, entries },
        BacksUpToSnapshotPlain => raft_rules::BacksUpToSnapshotPlain { node, from },
        BacksUpPlain => raft_rules::BacksUpPlain { node, from, index, next },
        RecordsPlain => raft_rules::RecordsPlain { node, from, index },
        SkipsPlain => raft_rules::SkipsPlain { node, from, commit },
    }
}

/// A field of a remark, as the argument of a text.
trait Field {
    fn argument(self) -> Argument;
}

macro_rules! fields {
    ($($type:ty: $convert:expr;)+) => {
        $(impl Field for $type {
            fn argument(self) -> Argument {
                $convert(self).into()
            }
        })+
    };
}

fields! {
    NodeId: Argument::from;
    u64: Argument::from;
    bool: Argument::from;
    Vec<NodeId>: list;
    Entries: named;
    MessageKind: |kind| phrase!(raft_rules::TheMessage, kind = kind_of(kind), name = name_of(kind));
    Rc<Configuration>: |members: Self| members_label(&members);
    Box<Remark>: |inner: Self| worded(*inner);
}

fn kind_of(message: MessageKind) -> Argument {
    Argument::Choice(match message {
        MessageKind::Heartbeat => "heartbeat",
        MessageKind::Proposal | MessageKind::LeaseRequest => "proposal",
        kind if kind.is_response() => "reply",
        _ => "other",
    })
}

fn name_of(message: MessageKind) -> &'static str {
    message_fields::name(message).unwrap_or_default()
}

/// Names a range of entries, as in “entries 6 to 10”.
pub fn entries(indexes: &RangeInclusive<u64>) -> Phrase {
    let first = *indexes.start();
    let last = *indexes.end();
    let count = (last + 1).saturating_sub(first);
    phrase!(raft_rules::Entries, count, first, last)
}

/// Names a range of entries. If they are a few short writes, it adds their values: “entries 6 and 7 (emma and ubik)”.
fn named(Entries { indexes, contents }: Entries) -> Phrase {
    let entries = entries(&indexes);
    let written = contents.iter().map(|entry| {
        let subject = Subject::of_entry(entry);
        let bytes = subject.value().filter(|bytes| !bytes.is_empty())?;
        let is_plain = !matches!(subject, Subject::Object(_)) && !is_made_up(entry);
        is_plain.then(|| value(bytes))
    });
    // A sentence names up to three indexes, so each further digit leaves less room for the values.
    let further_digits = 3 * (indexes.end().to_string().len() - 1);
    match written
        .collect::<Option<Vec<_>>>()
        .filter(|all| !all.is_empty())
        .map(list)
    {
        Some(values) if width(&values.text()) + further_digits <= MAX_VALUES_WIDTH => {
            phrase!(raft_rules::EntriesWithValues, entries, values)
        }
        _ => entries,
    }
}
