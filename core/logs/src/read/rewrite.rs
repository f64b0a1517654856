//! Rewrites the tokens that have two meanings, so that the clauses see only one.

use std::collections::BTreeSet;

use super::clauses::DOWN;
use super::doubts::{Doubt, Doubts};
use super::phrases::MEMBERS;
use super::tokens::{Kind, Token};

pub(super) fn settled(mut lines: Vec<Vec<Token>>, doubts: &Doubts) -> Vec<Vec<Token>> {
    let has_members = lines.iter().flatten().any(|token| token.is_word(MEMBERS));
    if are_numbered_lists(&lines) && !doubts.decide(Doubt::Braces, has_members) {
        for line in &mut lines {
            if let [number, open, .., close] = &mut line[..]
                && number.is_number()
            {
                set_sign(open, '[');
                set_sign(close, ']');
            }
        }
    }
    attach_configurations(&mut lines, has_members, doubts);
    end_labels_at_dashes(&mut lines, doubts);
    for line in &mut lines {
        depose_former_leaders(line, doubts);
    }
    lines
}

fn set_sign(token: &mut Token, sign: char) {
    token.kind = Kind::Sign(sign);
    token.text = sign.to_string();
}

/// Whether the rows look like `1 {1,2}`, each with another number in front.
fn are_numbered_lists(lines: &[Vec<Token>]) -> bool {
    let mut seen = BTreeSet::new();
    let mut rows = lines.iter().filter(|line| line[0].kind != Kind::Word);
    rows.all(|line| match &line[..] {
        [number, open, inner @ .., close] => {
            number.value() <= 9
                && open.is_sign("(")
                && open.is_apart
                && close.is_sign(")")
                && inner.iter().all(|it| it.is_number() || it.is_separator())
                && seen.insert(number.value())
        }
        _ => false,
    }) && seen.len() > 1
}

/// Joins braces to the term before them, so that they hold its configuration. On a line with all logs, they may also
/// hold the next log, and other brackets in a row may hold further terms.
fn attach_configurations(lines: &mut [Vec<Token>], has_members: bool, doubts: &Doubts) {
    let has_rows = lines
        .iter()
        .filter(|line| line[0].kind != Kind::Word)
        .count()
        > 1;
    for line in lines {
        let is_row = has_rows || line[0].kind == Kind::Word;
        let colon = line.iter().position(|token| token.is_sign(":"));
        for at in 1..line.len() {
            let [term, open, rest @ ..] = &mut line[at - 1..] else {
                continue;
            };
            if !term.is_number() || !open.is_apart {
                continue;
            }
            // In `Server 1 [1,2]`, the number belongs to the label.
            let may_hold_members =
                open.is_sign("(") || open.is_sign("[") && colon.is_some_and(|end| end < at);
            if open.is_brace() {
                open.is_apart = !(is_row || doubts.decide(Doubt::Braces, has_members));
            } else if is_row
                && may_hold_members
                && rest.first().is_some_and(Token::is_number)
                && doubts.decide(Doubt::Braces, has_members)
            {
                open.kind = Kind::Sign('(');
                open.text = "{".to_owned();
                open.is_apart = false;
                if let Some(close) = rest.iter_mut().find(|token| token.is_sign("])")) {
                    close.kind = Kind::Sign(')');
                }
            }
        }
    }
}

/// The dash in `S1 - crashed` is an empty log, unless other rows have one between their label and their terms.
fn end_labels_at_dashes(lines: &mut [Vec<Token>], doubts: &Doubts) {
    let dash_before = |line: &[Token], test: fn(&Token) -> bool| {
        let at = 1 + usize::from(line[0].is_word("server node"));
        (line[0].kind == Kind::Word && line.get(at)?.is_sign("-") && test(line.get(at + 1)?))
            .then_some(at)
    };
    let is_usual = lines
        .iter()
        .any(|line| dash_before(line, |next| next.is_number() || next.is_sign("[")).is_some());
    for line in lines {
        if let Some(at) = dash_before(line, |next| next.is_word(DOWN))
            && doubts.decide(Doubt::Dash, is_usual)
        {
            set_sign(&mut line[at], ':');
        }
    }
}

/// `n2 was the leader` leaves open whether it has stepped down, unless the line says what has happened to it.
fn depose_former_leaders(line: &mut [Token], doubts: &Doubts) {
    if line.iter().any(|token| token.is_word(DOWN)) {
        return;
    }
    for at in 0..line.len() {
        let verb = line[..at].iter().rfind(|token| !token.is_word("the a"));
        if line[at].is_word("leader")
            && verb.is_some_and(|token| token.is_word("was"))
            && !doubts.decide(Doubt::StillLeads, true)
        {
            "follower".clone_into(&mut line[at].text);
        }
    }
}
