//! In the Roles view, each node stands in the box of its role, with its term.

use glassraft_base::Role;

use super::element::{attribute, ensure, inside, node_in, text, texts};
use super::logs_view::is_state;
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    // The arrows have a test of their own.
    rendered.read(".transition");
    rendered.read(".cut-off");
    let boxes = rendered.read(".station");
    let tokens = rendered.read(".card-head");
    ensure(tokens.len() == rendered.frame.nodes.len(), || {
        "a node has no token".to_owned()
    })?;
    for token in tokens {
        let own = rendered
            .frame
            .node(node_in(token, "data-testid").unwrap())
            .unwrap();
        let x: f64 = attribute(token, "transform")
            .split(['(', ' '])
            .nth(1)
            .unwrap()
            .parse()
            .unwrap();
        let around = boxes.iter().rfind(|station| {
            attribute(inside(**station, "rect")[0], "x")
                .parse::<f64>()
                .unwrap()
                < x
        });
        let role = match own.role() {
            None => "down",
            Some(Role::Follower) if own.configuration.learners.contains(&own.node) => "learner",
            Some(Role::Follower) => "follower",
            Some(Role::PreCandidate) => "pre-candidate",
            Some(Role::Candidate) => "candidate",
            Some(Role::Leader) => "leader",
        };
        let title = text(*around.unwrap());
        ensure(title == role, || {
            format!("the {role} {} stands in “{title}”", own.node)
        })?;
        for word in texts(token, ".of-role") {
            ensure(is_state(&word, rendered, own), || {
                format!("{} is not “{word}”", own.node)
            })?;
        }
        for term in texts(token, ".of-term") {
            ensure(
                [format!("term {}", own.term), format!("t{}", own.term)].contains(&term),
                || format!("{} is not in {term}", own.node),
            )?;
        }
    }
    Ok(())
}
