//! The votes of a class. They are in memory only, until the next lesson.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_class_protocol::{BallotView, ClassReport, PhoneView, ScreenUpdate, Vote, VotePhase};

use super::compressed_file::Compressed;
use super::screen::Screen;

/// The maximum number of connected phones. Further ones are refused.
pub(super) const MAX_PHONES: usize = 1_000;

/// The maximum number of answers in one vote, which include those of phones that have left.
const MAX_VOTES: usize = 4 * MAX_PHONES;

/// The maximum number of questions of a lesson that are kept. The app asks few.
const MAX_BALLOTS: usize = 200;

/// The maximum number of answers to a question.
const MAX_ANSWERS: usize = 26;

/// A phone that has not answered this many questions in a row is not counted any more.
const MAX_MISSED: u8 = 2;

/// A random number that the phone has chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct PhoneId(u128);

impl PhoneId {
    /// Reads hexadecimal digits.
    pub(super) fn parse(text: &str) -> Option<Self> {
        u128::from_str_radix(text, 16).ok().map(Self)
    }
}

#[derive(Debug, Default)]
struct Phone {
    /// How many pages of the phone are connected. A reload connects before the old page has left.
    pages: usize,
    /// How many questions in a row the phone has not answered.
    missed: u8,
}

/// The votes on a question.
#[derive(Debug)]
struct Ballot {
    /// The number that phones send with a vote, so that no vote counts for a later ballot.
    number: u64,
    answers: usize,
    phase: VotePhase,
    /// Whether phones could ever vote: not if the result was there before the question.
    was_open: bool,
    /// The answer of each phone in the first and in the second vote.
    votes: [BTreeMap<PhoneId, usize>; 2],
}

impl Ballot {
    fn counts(&self, vote: usize) -> Vec<usize> {
        let mut counts = vec![0; self.answers];
        for answer in self.votes[vote].values() {
            counts[*answer] += 1;
        }
        counts
    }

    /// Whether at least four out of five phones have given the same answer.
    fn has_agreement(&self) -> bool {
        let largest = self.counts(0).into_iter().max().unwrap_or(0);
        largest * 5 >= self.votes[0].len() * 4
    }

    fn has_vote_of(&self, phone: PhoneId) -> bool {
        self.votes.iter().any(|votes| votes.contains_key(&phone))
    }
}

#[derive(Debug, Default)]
pub(super) struct Room {
    phones: BTreeMap<PhoneId, Phone>,
    screen: Screen,
    /// The view by language, if the screen has one.
    pictures: BTreeMap<Option<String>, Compressed>,
    /// The tags of the languages that phones have asked for.
    pub(super) languages: BTreeSet<&'static str>,
    /// The number of screens so far.
    screens: u64,
    /// The votes on the questions of the present lesson, by name.
    ballots: BTreeMap<String, Ballot>,
    /// The previous lesson with its ballots, so that no votes are lost if the lecturer moves on by mistake and comes back.
    previous: Option<(String, BTreeMap<String, Ballot>)>,
    /// The number of ballots so far.
    numbered: u64,
    /// Whether the lecturer has left the page with the code.
    pub(super) has_started: bool,
}

impl Room {
    /// An empty room. Its numbers differ from those of an earlier class, which phones may remember.
    pub(super) fn new() -> Self {
        let mut bytes = [0; 4];
        let _without_random_numbers = getrandom::getrandom(&mut bytes);
        let first = u64::from(u32::from_le_bytes(bytes));
        Self {
            screens: first,
            numbered: first,
            ..Self::default()
        }
    }

    /// A phone opens its page. Returns whether there is room for it.
    pub(super) fn enter(&mut self, id: PhoneId) -> bool {
        if self.phones.len() >= MAX_PHONES && !self.phones.contains_key(&id) {
            let absent = self.phones.iter().filter(|(_, phone)| phone.pages == 0);
            let Some((&replaced, _)) = absent.max_by_key(|(_, phone)| phone.missed) else {
                return false;
            };
            self.phones.remove(&replaced);
        }
        let phone = self.phones.entry(id).or_default();
        phone.pages += 1;
        phone.missed = 0;
        true
    }

    /// A phone says that it is closing its page, so the class does not wait for it, unless it has another page.
    pub(super) fn quit(&mut self, id: PhoneId) {
        if self.phones.get(&id).is_some_and(|phone| phone.pages == 0) {
            self.phones.remove(&id);
        }
    }

    /// A phone's connection has ended, perhaps only because it sleeps.
    pub(super) fn leave(&mut self, id: PhoneId) {
        if let Some(phone) = self.phones.get_mut(&id) {
            phone.pages = phone.pages.saturating_sub(1);
        }
    }

    /// Shows something else on all phones.
    pub(super) fn show(&mut self, screen: Screen) {
        if screen == self.screen {
            return;
        }
        self.screens += 1;
        if screen.lesson != self.screen.lesson {
            let left = (
                self.screen.lesson.clone(),
                std::mem::take(&mut self.ballots),
            );
            let returned = self
                .previous
                .replace(left)
                .filter(|(lesson, _)| *lesson == screen.lesson);
            self.ballots
                .extend(returned.into_iter().flat_map(|(_, ballots)| ballots));
        }
        if let Some(question) = &screen.question
            && !self.ballots.contains_key(&question.name)
            && self.ballots.len() < MAX_BALLOTS
        {
            let mut ballot = self.new_ballot(question.answers);
            ballot.was_open = screen.own.result.is_none();
            self.ballots.insert(question.name.clone(), ballot);
        }
        let drawn = screen.contents().filter(|it| !it.picture.is_empty());
        self.pictures = BTreeMap::from_iter(drawn.map(|content| {
            let picture = Compressed::new("image/svg+xml", content.picture.as_bytes());
            (content.language.clone(), picture)
        }));
        let has_result = screen.own.result.is_some();
        self.screen = screen;
        if has_result
            && self
                .ballot()
                .is_some_and(|ballot| ballot.phase != VotePhase::Done)
        {
            self.end_votes();
        }
    }

    fn new_ballot(&mut self, answers: usize) -> Ballot {
        self.numbered += 1;
        Ballot {
            number: self.numbered,
            answers: answers.min(MAX_ANSWERS),
            phase: VotePhase::First,
            was_open: true,
            votes: Default::default(),
        }
    }

    fn ballot(&self) -> Option<&Ballot> {
        self.ballots.get(&self.screen.question.as_ref()?.name)
    }

    fn ballot_mut(&mut self) -> Option<&mut Ballot> {
        self.ballots.get_mut(&self.screen.question.as_ref()?.name)
    }

    /// Closes the open vote. A second one follows if the class does not agree.
    pub(super) fn close_vote(&mut self) {
        let Some(ballot) = self.ballot_mut() else {
            return;
        };
        let has_votes = !ballot.votes[0].is_empty();
        ballot.phase = match ballot.phase {
            VotePhase::First if has_votes && ballot.has_agreement() => VotePhase::Agreed,
            VotePhase::First if has_votes => VotePhase::Second,
            VotePhase::Done => return,
            _ => VotePhase::Done,
        };
        if ballot.phase == VotePhase::Done {
            self.end_votes();
        }
    }

    fn end_votes(&mut self) {
        let Some(question) = &self.screen.question else {
            return;
        };
        let Some(ballot) = self.ballots.get_mut(&question.name) else {
            return;
        };
        ballot.phase = VotePhase::Done;
        if ballot.votes[0].is_empty() {
            // The lecturer has skipped the question.
            return;
        }
        for (id, phone) in &mut self.phones {
            phone.missed = if ballot.has_vote_of(*id) {
                0
            } else {
                phone.missed.saturating_add(1)
            };
        }
    }

    /// Takes back what [`Self::end_votes`] has counted for the present question.
    fn forgive_missed(&mut self) {
        let ballot = self
            .screen
            .question
            .as_ref()
            .and_then(|question| self.ballots.get(&question.name));
        let Some(ballot) = ballot.filter(|ballot| ballot.phase == VotePhase::Done) else {
            return;
        };
        for (id, phone) in &mut self.phones {
            if !ballot.votes[0].is_empty() && !ballot.has_vote_of(*id) {
                phone.missed = phone.missed.saturating_sub(1);
            }
        }
    }

    /// Asks the present question again, even if the result is shown.
    pub(super) fn ask_again(&mut self) {
        self.screen.hide_result();
        self.forgive_missed();
        let answers = self.ballot().map(|ballot| ballot.answers);
        let Some(answers) = answers else {
            return;
        };
        let ballot = self.new_ballot(answers);
        if let Some(old) = self.ballot_mut() {
            *old = ballot;
        }
    }

    /// Takes the answer of a phone. Returns whether its vote is open.
    pub(super) fn vote(&mut self, phone: PhoneId, vote: &Vote) -> bool {
        let Some(ballot) = self.ballot_mut() else {
            return false;
        };
        let is_open = ballot.number == vote.ballot && ballot.phase.open_vote() == Some(vote.vote);
        if !is_open || vote.answer >= ballot.answers {
            return false;
        }
        let votes = &mut ballot.votes[vote.vote];
        if votes.len() >= MAX_VOTES && !votes.contains_key(&phone) {
            return false;
        }
        votes.insert(phone, vote.answer);
        if let Some(phone) = self.phones.get_mut(&phone) {
            phone.missed = 0;
        }
        true
    }

    /// Whether phones may step through the run by themselves.
    pub(super) fn may_explore(&self) -> bool {
        self.ballot()
            .is_none_or(|ballot| ballot.phase == VotePhase::Done)
    }

    /// The number of phones in the class. A disconnected phone counts until it has missed two questions, and one that has
    /// answered and then left counts until the vote closes.
    fn size(&self) -> usize {
        let votes = self.open_votes();
        let has_answered = |id| votes.is_some_and(|it| it.contains_key(id));
        let counts = |phone: &Phone| phone.pages > 0 || phone.missed < MAX_MISSED;
        let present = self.phones.iter().filter(|(_, phone)| counts(phone));
        self.answered() + present.filter(|(id, _)| !has_answered(*id)).count()
    }

    fn open_votes(&self) -> Option<&BTreeMap<PhoneId, usize>> {
        let ballot = self.ballot()?;
        Some(&ballot.votes[ballot.phase.open_vote()?])
    }

    fn answered(&self) -> usize {
        self.open_votes().map_or(0, BTreeMap::len)
    }

    /// The report for the lecturer's app. The projector shows `votes`, and only the speaker's window shows `so_far`.
    /// The room knows neither its address nor the result of the last order.
    pub(super) fn report(&self) -> ClassReport {
        let ballot = self.ballot();
        let counts = |of: &Ballot| [of.counts(0), of.counts(1)];
        ClassReport {
            has_started: self.has_started,
            phones: self.size(),
            languages: self.languages.iter().map(|&tag| tag.to_owned()).collect(),
            answered: self.answered(),
            question: self.screen.question.as_ref().map(|it| it.name.clone()),
            phase: ballot.map(|it| it.phase),
            votes: ballot.filter(|it| it.phase == VotePhase::Done).map(counts),
            so_far: ballot.map(counts),
            agrees: ballot.is_some_and(Ballot::has_agreement),
            address: None,
            error: None,
        }
    }

    /// The view, if this is the present screen.
    pub(super) fn picture(&self, screen: u64, language: Option<&str>) -> Option<Compressed> {
        let picture = self.pictures.get(&self.screen.content(language).language);
        if screen != self.screens {
            return None;
        }
        picture.cloned()
    }

    /// What a phone is told. `seen` is the number of the screen that it has.
    pub(super) fn view(&self, phone: PhoneId, language: Option<&str>, seen: &mut u64) -> PhoneView {
        let content = self.screen.content(language);
        let is_new = std::mem::replace(seen, self.screens) != self.screens;
        PhoneView {
            answered: self.answered(),
            of: self.size(),
            ballot: self.ballot().map(|ballot| BallotView {
                ballot: ballot.number,
                open: ballot.phase.open_vote(),
                closed: ballot.was_open && ballot.phase.open_vote().is_none(),
                yours: [0, 1].map(|vote| ballot.votes[vote].get(&phone).copied()),
                result: content.result.clone(),
            }),
            update: is_new.then(|| ScreenUpdate {
                screen: content.texts.clone(),
                picture: (!content.picture.is_empty()).then_some(self.screens),
            }),
            late: false,
        }
    }
}

#[cfg(test)]
mod tests {
    use glassraft_class_protocol::{
        PhoneQuestion, PhoneResult, PhoneScreen, PhoneTexts, PhoneTranslation,
    };

    use super::*;

    fn titled(title: &str) -> PhoneTexts {
        PhoneTexts {
            title: title.to_owned(),
            ..PhoneTexts::default()
        }
    }

    /// The result that the second answer is right.
    fn because(reason: &str) -> PhoneResult {
        PhoneResult {
            right: vec![1],
            reason: vec![(reason.to_owned(), String::new())],
            run: None,
        }
    }

    fn sent(name: &str, result: Option<PhoneResult>) -> PhoneScreen {
        PhoneScreen {
            lesson: "an election".to_owned(),
            texts: titled("Who?"),
            picture: "<svg/>".to_owned(),
            question: Some(PhoneQuestion {
                name: name.to_owned(),
                answers: 3,
            }),
            result,
            translations: Vec::new(),
        }
    }

    fn question(name: &str) -> Screen {
        sent(name, None).into()
    }

    fn with_result(name: &str) -> Screen {
        sent(name, Some(because("n2 wins"))).into()
    }

    /// What the first phone knows of the votes.
    fn ballot_view(room: &Room) -> BallotView {
        let view = room.view(PhoneId(0), None, &mut 0);
        view.ballot.expect("there is a question")
    }

    /// A class with this many phones, at its first question.
    fn class(phones: u128) -> Room {
        let mut room = Room::default();
        for id in 0..phones {
            assert!(room.enter(PhoneId(id)));
        }
        room.show(question("first"));
        room
    }

    fn answer(room: &mut Room, phone: u128, vote: usize, answer: usize) -> bool {
        let ballot = room.ballot().expect("there is a question").number;
        let vote = Vote {
            ballot,
            vote,
            answer,
        };
        room.vote(PhoneId(phone), &vote)
    }

    #[test]
    fn a_class_that_does_not_agree_votes_again() {
        let mut room = class(5);
        for phone in 0..5 {
            assert!(answer(&mut room, phone, 0, usize::from(phone > 2)));
        }
        assert_eq!(room.report().answered, 5);
        assert_eq!(room.report().votes, None);
        assert_eq!(room.report().so_far, Some([vec![3, 2, 0], vec![0, 0, 0]]));
        assert!(!room.report().agrees);
        room.close_vote();
        assert_eq!(room.report().phase, Some(VotePhase::Second));
        assert!(!answer(&mut room, 0, 0, 2), "the first vote is closed");
        assert!(answer(&mut room, 0, 1, 2));
        assert!(answer(&mut room, 0, 1, 1), "an answer can be changed");
        room.close_vote();
        assert_eq!(room.report().votes, Some([vec![3, 2, 0], vec![0, 1, 0]]));
    }

    #[test]
    fn four_of_five_agree() {
        let mut room = class(5);
        for phone in 0..5 {
            answer(&mut room, phone, 0, usize::from(phone == 4));
        }
        room.close_vote();
        assert_eq!(room.report().phase, Some(VotePhase::Agreed));
        room.close_vote();
        assert_eq!(room.report().votes, Some([vec![4, 1, 0], vec![0, 0, 0]]));
    }

    #[test]
    fn a_question_that_nobody_answers_has_one_vote() {
        let mut room = class(2);
        room.close_vote();
        assert_eq!(room.report().phase, Some(VotePhase::Done));
    }

    #[test]
    fn phones_know_the_result_only_when_the_run_has_shown_it() {
        let mut room = class(2);
        answer(&mut room, 0, 0, 0);
        answer(&mut room, 1, 0, 1);
        while room.report().phase != Some(VotePhase::Done) {
            assert!(!room.may_explore());
            room.close_vote();
        }
        assert_eq!(ballot_view(&room).result, None);
        room.show(with_result("first"));
        let view = ballot_view(&room);
        assert_eq!(view.result, Some(because("n2 wins")));
        assert_eq!(view.yours, [Some(0), None]);
    }

    #[test]
    fn a_vote_is_closed_only_after_it_was_open() {
        let is_closed = |room: &Room| {
            room.view(PhoneId(0), None, &mut 0)
                .ballot
                .is_some_and(|it| it.closed)
        };
        let mut room = class(1);
        assert!(!is_closed(&room), "it is open");
        room.close_vote();
        assert!(is_closed(&room));
        room.show(Screen::default());
        assert!(!is_closed(&room), "there is no question");
        room.show(with_result("second"));
        room.show(question("second"));
        assert!(!is_closed(&room), "the class has only seen the result");
    }

    #[test]
    fn a_result_ends_the_votes() {
        let mut room = class(2);
        answer(&mut room, 0, 0, 0);
        room.show(with_result("first"));
        assert!(!answer(&mut room, 1, 0, 1));
        assert_eq!(room.report().votes, Some([vec![1, 0, 0], vec![0, 0, 0]]));
    }

    #[test]
    fn a_phone_that_sleeps_is_counted_for_two_questions() {
        let mut room = class(3);
        room.leave(PhoneId(2));
        for name in ["first", "second"] {
            room.show(question(name));
            assert_eq!(room.report().phones, 3);
            answer(&mut room, 0, 0, 0);
            answer(&mut room, 1, 0, 0);
            room.close_vote();
            room.close_vote();
        }
        assert_eq!(room.report().phones, 2);
        room.enter(PhoneId(2));
        assert_eq!(room.report().phones, 3);
    }

    #[test]
    fn going_back_keeps_the_votes_until_the_question_is_asked_again() {
        let mut room = class(1);
        answer(&mut room, 0, 0, 2);
        room.close_vote();
        room.close_vote();
        room.show(question("second"));
        room.show(question("first"));
        assert_eq!(room.report().votes, Some([vec![0, 0, 1], vec![0, 0, 0]]));
        room.ask_again();
        assert_eq!(room.report().phase, Some(VotePhase::First));
        assert_eq!(room.report().answered, 0);
    }

    #[test]
    fn a_question_that_is_asked_again_hides_its_result() {
        let mut room = class(1);
        room.show(with_result("first"));
        room.ask_again();
        let view = ballot_view(&room);
        assert_eq!((view.open, view.result), (Some(0), None));
    }

    #[test]
    fn a_phone_gets_its_language_and_no_result_when_it_is_asked_again() {
        let mut room = class(1);
        let mut screen = sent("first", Some(because("n2 wins")));
        screen.translations.push(PhoneTranslation {
            language: "de".to_owned(),
            texts: titled("Wer?"),
            picture: String::new(),
            result: Some(because("n2 gewinnt")),
        });
        room.show(screen.into());
        let told = |by: &Room, language| {
            let view = by.view(PhoneId(0), language, &mut 0);
            Some((view.update?.screen?, view.ballot?.result))
        };
        assert_eq!(
            told(&room, Some("de")),
            Some((titled("Wer?"), Some(because("n2 gewinnt"))))
        );
        assert_eq!(
            told(&room, Some("ja")),
            Some((titled("Who?"), Some(because("n2 wins"))))
        );
        room.ask_again();
        assert_eq!(told(&room, Some("de")), Some((titled("Wer?"), None)));
    }

    #[test]
    fn questions_without_any_answer_remove_no_phone() {
        let mut room = class(3);
        for name in ["first", "second", "third"] {
            room.show(question(name));
            room.close_vote();
        }
        assert_eq!(room.report().phones, 3);
    }
}
