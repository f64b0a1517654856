//! Sorts the tokens of a line into clauses: who is meant, what is said about them, and the cells of a log.
//!
//! A row and a setting have the same form, so `S1 (leader, term 4): 1 2 4` and `S1 leads term 4` share their words.

use glassraft_base::{Role, shorten, wording};

use super::phrases::{Change, Cursor, Members};
use super::tokens::{Kind, Token, is_plain_name};
use crate::error::{Place, TableError};

/// Words that make a setting a sentence, and mean nothing.
const FILLERS: &str = "is are was has have had the in of for and with at to up as just now new old \
    stale current currently its log logs all every each everyone nodes servers followers candidate off \
    possible already been hline only";
const LEADS: &str = "leads leader lead leading elected";
pub(super) const DOWN: &str =
    "down crashed offline dead failed stopped cut partitioned isolated disconnected unreachable";
const INDEX: &str = "index indexes indices idx logindex position pos slot entry";
const NODE: &str = "server node peer replica follower";

#[derive(Clone, Debug)]
pub(super) enum Fact {
    Leads,
    Down,
    /// The node is up, or a follower, as it would be anyway.
    Usual,
    Term(u64),
    /// The commit index. Without one, the whole log is committed.
    Commit(Option<u64>),
    Vote(Option<Token>),
    /// A nextIndex for a peer, or for all if none is named.
    NextIndex(Option<Token>, u64),
    FirstIndex(u64),
    Candidate,
    Applied(u64),
    /// A snapshot, with the index of its last entry and maybe the term.
    Snapshot(u64, Option<u64>),
    /// The matchIndex for some peers. Values without peers are in the order of the rows.
    MatchIndexes(Vec<(Option<Token>, u64)>),
    Members(Members),
}

/// What a cell holds besides a term.
#[derive(Clone, Debug)]
pub(super) enum Mark {
    /// The cell is the last entry of a snapshot, with this index and term.
    Snapshot(u64, u64),
    Change(Change),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Clause {
    pub place: Place,
    pub names: Vec<Token>,
    /// The role by which the clause names its nodes instead, as in `the followers are in term 2`.
    pub role: Option<Role>,
    pub facts: Vec<Fact>,
    pub body: Vec<Token>,
    pub has_colon: bool,
    /// Whether the clause calls its numbers indexes.
    pub has_indexes: bool,
    /// The marks, each with the place of a number in the body, and the digit of that number which it belongs to.
    pub marks: Vec<(Place, usize, Mark)>,
}

impl Clause {
    pub(super) fn with_unknown_log(self) -> Self {
        let unknown = Token {
            kind: Kind::Sign('?'),
            text: "?".to_owned(),
            place: self.place,
            is_apart: true,
        };
        Self {
            body: vec![unknown],
            ..self
        }
    }

    /// Whether the clause shows a log, even an empty or unknown one.
    pub(super) fn has_log(&self) -> bool {
        (self.body.iter()).any(|token| token.is_number() || token.is_sign("-?["))
    }
}

pub(super) fn not_understood(token: &Token) -> TableError {
    let problem = wording!(
        "“{text}” is not a term, a node or a setting. Write logs like 112 11 1, and settings like “n1 leads term 2”.",
        text = shorten(&token.text.escape_debug().to_string(), 20)
    );
    TableError::at(token.place, problem)
}

struct Parser<'a> {
    rest: &'a [Token],
    done: Vec<Clause>,
    clause: Clause,
    /// Whether the clause has a verb or follows unlabelled logs, so that it is not a row.
    is_sentence: bool,
    /// Whether words have followed the terms of a labelled row, so that a further number is not one of them.
    is_past_log: bool,
    /// Whether `is` or `are` has followed the names of the clause.
    has_verb: bool,
}

pub(super) fn clauses(line: &[Token]) -> Result<Vec<Clause>, TableError> {
    let mut parser = Parser {
        rest: line,
        done: Vec::new(),
        clause: Clause::default(),
        is_sentence: false,
        is_past_log: false,
        has_verb: false,
    };
    parser.begin(line[0].place);
    parser.list_marker();
    while let Some((token, rest)) = parser.rest.split_first() {
        if let Some(after) = parser.phrase(token) {
            parser.rest = after;
            continue;
        }
        parser.rest = rest;
        match token.kind {
            Kind::Word => parser.word(token)?,
            Kind::Number if parser.is_past_log => return Err(not_understood(token)),
            Kind::Number => parser.clause.body.push(token.clone()),
            Kind::Sign(_) => parser.sign(token)?,
        }
    }
    parser.begin(line[0].place);
    match parser
        .done
        .windows(2)
        .find_map(|pair| stray_name(&pair[0], &pair[1], line))
    {
        Some(name) => Err(not_understood(name)),
        None => Ok(parser.done),
    }
}

/// The word that would begin a second row on a line, although it is a slip or a command, as in `S2: x` or `S1: 1 a 2`.
fn stray_name<'a>(row: &Clause, next: &'a Clause, line: &[Token]) -> Option<&'a Token> {
    let label = row.names.last()?;
    let name = next.names.last()?;
    let before = line
        .iter()
        .take_while(|token| token.place < next.names[0].place)
        .last()?;
    let is_setting = |clause: &Clause| !clause.has_log() && !clause.facts.is_empty();
    let form = |token: &Token| match token.text.chars().collect::<Vec<_>>()[..] {
        [letter] => if letter.is_lowercase() { "a" } else { "A" }.to_owned(),
        [ref stem @ .., _] if is_plain_name(token) => String::from_iter(stem).to_lowercase() + "1",
        _ => String::new(),
    };
    let is_in_list = row
        .body
        .iter()
        .rfind(|token| token.is_sign("[]"))
        .is_some_and(|token| token.is_sign("["));
    let is_alike = form(label) == form(name)
        && (row.has_colon == next.has_colon || name.text.len() > 1 && is_plain_name(name));
    let is_row = is_alike
        || before.is_sign(";")
        || row.has_log()
            && !is_in_list
            && (next.has_colon || !is_plain_name(label) && !row.has_colon && next.has_log());
    (!is_row && !is_setting(row) && !is_setting(next)).then(|| &next.names[0])
}

impl<'a> Parser<'a> {
    fn sees(&self, ahead: usize, test: impl Fn(&Token) -> bool) -> bool {
        self.rest.get(ahead).is_some_and(test)
    }

    fn take(&mut self, test: impl Fn(&Token) -> bool) -> Option<&'a Token> {
        let (first, rest) = self.rest.split_first().filter(|(first, _)| test(first))?;
        self.rest = rest;
        Some(first)
    }

    /// Reads a phrase that begins with the next token, and returns what follows it.
    fn phrase(&mut self, first: &Token) -> Option<&'a [Token]> {
        let [mut mark, mut snapshot, mut members, mut matched] = [Cursor(self.rest); 4];
        if first.kind != Kind::Word {
            let change = mark.mark()?;
            return self.mark(Mark::Change(change), mark.0, false);
        }
        // `a` is an article only after a subject, and otherwise the name of a node.
        let has_subject = !self.clause.names.is_empty() && !self.clause.has_log();
        let (fact, rest) = match snapshot
            .snapshot()
            .filter(|_| has_subject || !first.is_word("a"))
        {
            Some((index, Some(term)))
                if !has_subject || self.clause.has_colon || !self.is_sentence =>
            {
                return self.snapshot_cell(first, index, term, snapshot.0);
            }
            Some((index, term)) => (Fact::Snapshot(index, term), snapshot.0),
            None => match members.members() {
                Some(found) => (Fact::Members(found), members.0),
                None => (Fact::MatchIndexes(matched.match_indexes()?), matched.0),
            },
        };
        self.clause.facts.push(fact);
        Some(rest)
    }

    /// Lets a digit stand for a snapshot, so that the layout treats it like any other entry.
    fn snapshot_cell(
        &mut self,
        first: &Token,
        index: u64,
        term: u64,
        after: &'a [Token],
    ) -> Option<&'a [Token]> {
        let is_labelled = !self.clause.names.is_empty();
        let mut cell = Token {
            kind: Kind::Number,
            text: term.clamp(1, 9).to_string(),
            ..first.clone()
        };
        let rest = match after {
            [plus, tail @ ..] if plus.is_sign("+") => tail,
            [close, next, ..]
                if close.is_sign("])") && next.is_number() && (is_labelled || !next.is_apart) =>
            {
                cell.is_apart |= self.clause.body.pop_if(|open| open.is_sign("[(")).is_some();
                &after[1..]
            }
            _ => after,
        };
        // In `S1: snapshot(5,3) 34`, each digit is a term.
        let cells = rest
            .iter()
            .take_while(|next| next.kind != Kind::Word)
            .filter(|next| next.is_number());
        let are_digits = is_labelled
            && term <= 9
            && cells.count() == 1
            && cell.text.bytes().chain(rest[0].text.bytes()).is_sorted();
        self.clause.body.push(cell);
        self.mark(Mark::Snapshot(index, term), rest, are_digits)
    }

    /// Marks the last digit so far. Digits that follow the mark directly continue the same number.
    fn mark(
        &mut self,
        mark: Mark,
        mut rest: &'a [Token],
        spans_space: bool,
    ) -> Option<&'a [Token]> {
        let number = self
            .clause
            .body
            .last_mut()
            .filter(|last| last.is_number())?;
        self.clause
            .marks
            .push((number.place, number.text.len() - 1, mark));
        if rest
            .first()
            .is_some_and(|next| next.is_number() && (spans_space || !next.is_apart))
        {
            number.text += &rest.split_off_first()?.text;
        }
        Some(rest)
    }

    /// Skips what may stand between a setting and its value.
    fn skip_links(&mut self) {
        let is_link = |it: &Token| {
            it.is_sign(":=[]") || it.is_word(FILLERS) || it.is_word("index entry through")
        };
        while self.take(is_link).is_some() {}
    }

    fn begin(&mut self, place: Place) {
        let old = std::mem::take(&mut self.clause);
        if old.has_log() || !old.names.is_empty() || !old.facts.is_empty() {
            self.done.push(old);
        }
        self.clause.place = place;
        self.is_past_log = false;
        self.has_verb = false;
        self.is_sentence = self
            .done
            .iter()
            .any(|done| done.has_log() && done.names.is_empty());
    }

    /// Reads a number that labels a row, as in `1:`, `(1)` or `1.`, and skips a bullet before a label.
    fn list_marker(&mut self) {
        let is_snapshot = matches!(Cursor(&self.rest[1..]).snapshot(), Some((_, Some(_))));
        if self.sees(1, |it| it.kind == Kind::Word || it.is_sign("(")) && !is_snapshot {
            self.take(|it| it.is_sign("-+"));
        }
        let at = usize::from(self.sees(0, |it| it.is_sign("(")));
        let is_label = self.sees(at, |it| it.is_number() && it.text.len() == 1)
            && (self.sees(at + 1, |it| it.is_sign(":"))
                || self.sees(at + 1, |it| it.is_sign(")."))
                    && !self.sees(at + 2, |it| {
                        !it.is_apart && !it.is_sign("\t") || it.is_sign("(")
                    }));
        if is_label {
            if !self.sees(at + 2, |it| {
                it.kind == Kind::Word
                    && !it.is_word("empty none unknown")
                    && !(it.is_word(DOWN) && self.rest.len() == at + 3)
            }) {
                self.clause.names.push(self.rest[at].clone());
                self.clause.has_colon = true;
            }
            self.rest = &self.rest[at + 2..];
        }
    }

    fn sign(&mut self, token: &Token) -> Result<(), TableError> {
        let has_log = self.clause.has_log();
        // Brackets enclose a whole log, so `11[12]` and `11(12)` would become two nodes.
        let is_in_digits = (token.is_sign("[")
            || token.is_sign("(") && self.sees(0, Token::is_number))
            && !token.is_apart
            && self.clause.body.last().is_some_and(Token::is_number);
        if is_in_digits && token.is_sign("(") {
            return Err(TableError::at(
                token.place,
                wording!(
                    "The numbers in these brackets cannot be read. Write a configuration like “{example}”, and put a space between two logs.",
                    example = "11{1,2,4}"
                ),
            ));
        }
        // In `S1: [1 1 2] (3)`, the last number is a length.
        self.is_past_log |= token.is_sign("(")
            && !self.clause.names.is_empty()
            && self
                .clause
                .body
                .last()
                .is_some_and(|last| last.is_sign("]"));
        let is_last_or_before_word = self.rest.first().is_none_or(|it| it.kind == Kind::Word);
        if token.is_sign(";") && !has_log && !self.clause.facts.is_empty() && is_last_or_before_word
            || token.is_sign(";")
                && has_log
                && self.sees(0, |it| it.kind == Kind::Word && !is_cell(it))
        {
            self.begin(self.rest.first().unwrap_or(token).place);
        } else if token.is_sign(":=") && !has_log {
            self.clause.has_colon = true;
            self.clause.body.clear();
        } else if token.is_sign("-<")
            && self
                .take(|it| it.is_sign(">-") && token.text != it.text)
                .is_some()
            || token.is_sign("→←>")
        {
            // An arrow leads from a label to its log, or from a remark to its row.
        } else if (token.is_separator() || token.is_sign("-?[]()_.")) && !is_in_digits {
            self.clause.body.push(token.clone());
        } else {
            return Err(not_understood(token));
        }
        Ok(())
    }

    fn word(&mut self, token: &'a Token) -> Result<(), TableError> {
        let has_log = self.clause.has_log();
        let is_labelled = !self.clause.names.is_empty();
        self.is_past_log |= is_labelled
            && !is_cell(token)
            && !token.is_word("and")
            && self.clause.body.iter().any(Token::is_number);
        self.has_verb |= is_labelled && token.is_word("is are");
        self.is_sentence |= token.is_word("has have");
        if !is_labelled && !has_log && self.clause.facts.is_empty() {
            let roles = [
                ("followers", Role::Follower),
                ("candidate", Role::Candidate),
            ];
            let named = roles.iter().find(|(word, _)| token.is_word(word));
            self.clause.role = named.map(|(_, role)| *role).or(self.clause.role);
        }
        let is_article = token.is_word("a")
            && is_labelled
            && !has_log
            && self.sees(0, |next| {
                next.is_word("candidate") || self.has_verb && next.is_word("leader follower")
            });
        if is_article || token.is_word("last") && self.sees(0, |next| next.is_word("applied")) {
            // Skip this word, because the next one carries the meaning.
        } else if is_cell(token) && !self.sees(0, |it| it.is_sign(":")) {
            self.clause.body.push(as_cell(token));
        } else if token.is_word("term terms") && self.heads_a_row() {
            // The row of terms below a row of indexes.
        } else if let Some(fact) = self.fact(token)? {
            if has_log && token.is_word(LEADS) && self.sees(0, |it| it.is_sign(":")) {
                self.begin(token.place);
            }
            self.clause.facts.push(fact);
        } else if token.is_word(INDEX) && !self.is_past_log {
            self.clause.has_indexes = true;
        } else if token.is_word(FILLERS)
            || token.is_word("follower")
                && (is_labelled || has_log)
                && !self.sees(0, |it| it.is_sign(":") && has_log)
        {
            // Skip this word, because it says nothing that the table does not.
        } else if !token.is_apart && self.clause.body.last().is_some_and(Token::is_number) {
            // In `1x3`, no new row begins.
            return Err(not_understood(token));
        } else {
            let name = self.name(token);
            if has_log || is_labelled && (self.clause.has_colon || !self.clause.facts.is_empty()) {
                self.begin(token.place);
            }
            self.clause.body.clear();
            self.clause.names.push(name);
        }
        Ok(())
    }

    /// Whether the word just taken is about a named node, and is not the label of a row.
    fn has_subject(&self) -> bool {
        if self.clause.names.is_empty() {
            self.sees(0, |next| next.kind == Kind::Word && is_plain_name(next))
        } else {
            !self.clause.has_log() || !self.sees(0, |next| next.is_sign(":"))
        }
    }

    /// Whether the word just taken is the last one about some nodes, which must not share the setting of the next ones.
    fn ends_statement(&self) -> bool {
        let is_joint = |next: &&Token| next.is_sign(",.;)") || next.is_word("and");
        let (joints, later) = self
            .rest
            .split_at(self.rest.iter().take_while(is_joint).count());
        let is_last = later
            .first()
            .map_or(self.has_verb || self.is_sentence, |next| {
                next.kind == Kind::Word
                    && !is_cell(next)
                    && !joints.is_empty()
                    && (is_plain_name(next) || next.is_word(NODE) || joints[0].is_sign(";"))
            });
        is_last && !self.clause.names.is_empty() && !self.clause.has_log()
    }

    /// Whether several numbers follow, and no setting came before.
    fn heads_a_row(&self) -> bool {
        let cells = self.rest.iter().take_while(|it| it.kind != Kind::Word);
        self.clause.facts.is_empty()
            && !self.clause.has_log()
            && !(self.sees(0, Token::is_number)
                && !self.clause.names.is_empty()
                && self.sees(1, |it| it.is_sign(":)")))
            && cells.filter(|it| it.is_number()).count() > 1
    }

    /// Joins a name of two parts, such as `Server 1` or `node-a`.
    fn name(&mut self, first: &Token) -> Token {
        let mut name = first.clone();
        let at = usize::from(self.sees(0, |it| it.is_sign("-") && !it.is_apart));
        let is_short = |it: &Token| !matches!(it.kind, Kind::Sign(_)) && it.text.len() == 1;
        // In `follower 1 1 2`, the first number is a term.
        let is_term = first.is_word("follower")
            && self.sees(at, Token::is_number)
            && self.rest.get(at + 1).is_none_or(Token::is_number);
        let is_closed = self.sees(at + 1, |it| it.is_sign(":")) && self.sees(at, Token::is_number);
        if is_closed || first.is_word(NODE) && self.sees(at, is_short) && !is_term {
            name.text = format!("{} {}", first.text, self.rest[at].text);
            self.rest = &self.rest[at + 1..];
        }
        name
    }

    fn number(&mut self, setting: &Token) -> Result<u64, TableError> {
        self.skip_links();
        self.take(Token::is_number)
            .map(Token::value)
            .ok_or_else(|| {
                let problem = wording!(
                    "“{setting}” needs a number after it.",
                    setting = setting.text.as_str()
                );
                TableError::at(setting.place, problem)
            })
    }

    fn fact(&mut self, token: &'a Token) -> Result<Option<Fact>, TableError> {
        Ok(Some(if token.is_word(LEADS) {
            Fact::Leads
        } else if token.is_word("up follower followers") && self.ends_statement() {
            Fact::Usual
        } else if token.is_word(DOWN) {
            Fact::Down
        } else if token.is_word("candidate candidates stands stand") && self.has_subject() {
            Fact::Candidate
        } else if token.is_word("applied lastapplied") {
            Fact::Applied(self.number(token)?)
        } else if token.is_word("term currentterm") {
            Fact::Term(self.number(token)?)
        } else if token.is_word("commit commits commitindex") {
            Fact::Commit(Some(self.number(token)?))
        } else if token.is_word("committed") {
            self.skip_links();
            Fact::Commit(self.take(Token::is_number).map(Token::value))
        } else if token.is_word("first firstindex from start starts starting begins beginning") {
            Fact::FirstIndex(self.number(token)?)
        } else if token.is_word("not no") && self.take(|it| it.is_word("voted vote")).is_some() {
            Fact::Vote(None)
        } else if token.is_word("vote votes voted votedfor") {
            self.skip_links();
            let named = self.take(|it| it.kind == Kind::Word || it.is_number() || it.is_sign("-"));
            let candidate = named.ok_or_else(|| {
                TableError::at(
                    token.place,
                    wording!("A vote needs a candidate, as in “n2 voted for n1”."),
                )
            })?;
            let is_nobody = candidate.is_sign("-") || candidate.is_word("nobody none null nil");
            Fact::Vote((!is_nobody).then(|| self.name(candidate)))
        } else if token.is_word("next nextindex") {
            self.skip_links();
            self.take(|it| it.is_sign("("));
            let peer = self
                .take(|it| it.kind == Kind::Word)
                .map(|it| self.name(it));
            self.take(|it| it.is_sign(")"));
            let index = self.number(token)?;
            let is_peer_last = peer.is_none() && self.take(|it| it.is_word("for")).is_some();
            let later =
                self.take(|it| is_peer_last && it.kind == Kind::Word && !it.is_word(FILLERS));
            Fact::NextIndex(peer.or_else(|| later.map(|it| self.name(it))), index)
        } else {
            return Ok(None);
        }))
    }
}

/// Whether a word stands for a cell: `empty`, `unknown`, or a term as in `T2`.
pub(super) fn is_cell(token: &Token) -> bool {
    let digits = token.text.strip_prefix(['t', 'T']).unwrap_or_default();
    token.is_word("empty none null nil unknown")
        || !digits.is_empty() && digits.bytes().all(|it| it.is_ascii_digit())
}

fn as_cell(token: &Token) -> Token {
    let (kind, text) = if token.is_word("unknown") {
        (Kind::Sign('?'), "?")
    } else if token.is_word("empty none null nil") {
        (Kind::Sign('-'), "-")
    } else {
        (Kind::Number, &token.text[1..])
    };
    Token {
        kind,
        text: text.to_owned(),
        ..token.clone()
    }
}
