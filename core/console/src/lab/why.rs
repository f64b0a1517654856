//! `why`: the answer to a question about the present state, or the causes of an event.

use std::fmt::Write as _;

use glassraft_reasons::{Answer, Moment, Question, forecast, latest_request, numbered_request};
use glassraft_run::Run;
use glassraft_world::EventId;

use super::arguments::{Arguments, LabError};
use super::{LabCommand, LabResult, inspect};

pub(super) fn why(run: &Run, args: &mut Arguments<'_>) -> LabResult {
    let Some(question) = question(run, args)? else {
        let expected = "leader, vote, entry, request, value or an event number (`trace' shows the most recent events)";
        let id = EventId(args.number(expected)?);
        args.end()?;
        return inspect::causes(run, id);
    };
    args.end()?;
    match glassraft_reasons::why(Moment::of(run), &question) {
        Ok(mut answer) => {
            answer.forecast = forecast(&answer, run);
            Ok(LabCommand::Answer(printed(&answer)))
        }
        Err(unknown) => Err(LabError::failed(unknown.wording().to_string())),
    }
}

/// The question in the arguments; `None` if they do not begin with the name of a subject.
fn question(run: &Run, args: &mut Arguments<'_>) -> Result<Option<Question>, LabError> {
    Ok(Some(if args.take("leader") {
        Question::Leader
    } else if args.take("vote") {
        Question::Vote(args.node()?)
    } else if args.take("entry") {
        entry(run, args)?
    } else if args.take("request") {
        request(run, args)?
    } else if args.take("value") {
        let key = args.word("a key")?.to_owned().into();
        if !args.take("on") {
            return Err(args.expected("`on' and a node"));
        }
        let node = args.node()?;
        Question::Value { key, node }
    } else {
        return Ok(None);
    }))
}

fn entry(run: &Run, args: &mut Arguments<'_>) -> Result<Question, LabError> {
    let index = args.number("the index of an entry")?;
    if !args.take("on") {
        return Ok(Question::Entry { index, term: None });
    }
    let node = args.node()?;
    let own = run.frame().node(node).and_then(|own| own.entry(index));
    let missing = || LabError::failed(format!("the log of {node} has no entry {index}"));
    let term = Some(own.ok_or_else(missing)?.term());
    Ok(Question::Entry { index, term })
}

fn request(run: &Run, args: &mut Arguments<'_>) -> Result<Question, LabError> {
    if !args.is_empty() {
        let number = args.number("the number of a request")?;
        let sent_in = numbered_request(Moment::of(run), number);
        let missing = || LabError::failed(format!("there is no recent request {number}"));
        return Ok(Question::Request(sent_in.ok_or_else(missing)?));
    }
    let latest = latest_request(Moment::of(run), None);
    let id = latest.ok_or_else(|| LabError::failed("there is no recent request"))?;
    Ok(Question::Request(id))
}

/// The answer on one line, and then a line for each node, which begins with the node's name.
fn printed(answer: &Answer) -> String {
    let sentences = Vec::from_iter(answer.sentences().iter().map(ToString::to_string));
    let mut text = format!("{}\n", sentences.join(" "));
    for own in &answer.nodes {
        let _ = write!(text, "{}: {}", own.node, own.label());
        if let Some(note) = own.note() {
            let _ = write!(text, ", {note}");
        }
        text.push('\n');
    }
    text
}
