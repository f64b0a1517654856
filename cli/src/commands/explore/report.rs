//! The answer as text, with a finding as a storyboard.

use glassraft_base::{Role, Wording};
use glassraft_explore::{Ending, Outcome};
use glassraft_lessons::search::{Answer, Finding, Moment};
use glassraft_run::NodeFrame;

use super::options::Options;
use crate::arguments::BaseUrl;
use crate::output::wrapped;

pub(super) fn report(options: &Options, outcome: &Outcome, answer: &Answer) -> String {
    let question = &options.question;
    let facts = [
        (
            "Table:   ",
            question.table.as_ref().map(ToString::to_string),
        ),
        (
            "         ",
            (!options.remarks.is_empty()).then(|| options.remarks.join(" ")),
        ),
        (
            "Changes: ",
            (!question.changes.is_empty()).then(|| question.changes.to_string()),
        ),
        ("Goal:    ", question.goal.as_ref().map(ToString::to_string)),
        ("Bounds:  ", Some(outcome.bounds.to_string())),
    ];
    let given = facts
        .into_iter()
        .filter_map(|(label, fact)| Some(wrapped(label, &fact?)));
    let advice = match outcome.ending {
        Ending::OutOfMemory => "You can raise the limit with --max-memory.\n",
        Ending::OutOfStates => "You can raise the limit with --max-states.\n",
        _ => "",
    };
    let mut verdict = format!("{}\n", answer.headline);
    verdict.extend(
        answer
            .caveats
            .iter()
            .map(|caveat| wrapped("", &caveat.to_string())),
    );
    let mut blocks = vec![given.collect(), verdict + advice];
    blocks.extend(
        answer
            .finding
            .iter()
            .flat_map(|finding| storyboard(finding, &options.base)),
    );
    blocks.join("\n")
}

pub(super) fn caption(moment: &Moment) -> String {
    let sentences: Vec<String> = moment.caption.iter().map(Wording::to_string).collect();
    sentences.join(" ")
}

fn storyboard(finding: &Finding, base: &BaseUrl) -> Vec<String> {
    let panels = finding.moments.iter().enumerate().map(|(number, moment)| {
        let mut panel = wrapped(&format!("{number:>2}. "), &caption(moment));
        panel.extend(moment.frame.nodes.iter().map(|node| row(node)));
        panel
    });
    let proof = finding.violation.zip(finding.evidence());
    let violation = proof.map(|(promise, evidence)| {
        wrapped("", &format!("{} is violated: {evidence}", promise.name()))
    });
    let link = finding.link().map(|fragment| {
        if base.is_given() {
            return format!("To watch this run, open this link:\n  {}\n", base.or_hash(&fragment));
        }
        format!("To watch this run, pass this link in quotes to `glassraft open', or append it to the app's URL:\n  #{fragment}\n")
    });
    panels.chain(violation).chain(link).collect()
}

fn row(own: &NodeFrame) -> String {
    let terms = Moment::cells(own);
    format!(
        "      {}  {:9}  term {}  vote {:2}  commit {}  log {}\n",
        own.node,
        own.role().map_or("down", Role::name),
        own.term,
        own.vote.map_or("-".to_owned(), |vote| vote.to_string()),
        own.commit,
        if terms.is_empty() {
            "-".to_owned()
        } else {
            terms.join(" ")
        }
    )
}
