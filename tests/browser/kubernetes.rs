//! A cluster that kube-apiserver writes to.

use anyhow::Result;
use glassraft_base::NodeId;
use glassraft_base::etcd_api::Request;
use glassraft_share::{Position, link};
use glassraft_tests::objects::{self, DEPLOYMENT};
use glassraft_tests::{Lab, n};
use glassraft_world::Action;

use crate::page::with_page;

const KEYS: [&str; 4] = [
    "/registry/namespaces/default",
    "/registry/services/specs/default/kubernetes",
    "/registry/configmaps/default/lesson",
    DEPLOYMENT,
];

/// How many elements match.
fn count(selector: &str) -> String {
    format!("document.querySelectorAll('{selector}').length")
}

/// How many elements show this data of the run, such as a value or an error of etcd. It is no wording of the page.
fn showing(selector: &str, data: &str) -> String {
    format!(
        "[...document.querySelectorAll('{selector}')].filter(found => found.textContent.includes('{data}')).length"
    )
}

/// Every catalog says how many replicas a deployment wants, and what Kubernetes keeps for itself is only counted.
#[test]
fn the_page_reads_what_kubernetes_writes() -> Result<()> {
    let mut lab = Lab::with_leader(5, 7);
    for key in KEYS {
        lab.succeed(n(1), objects::create(key));
    }
    lab.run_for(1_000_000);
    let link = link::encode(lab.run.recording()).expect("the run fits a link");
    with_page("kubernetes", &format!("#{link}"), |page| {
        let cards = showing(".column .value", "5 replicas");
        page.wait_for("the deployment in all catalogs", &format!("{cards} === 5"))?;
        let label = showing(".names .kind-name", "Deployment");
        page.wait_for("its kind beside them", &format!("{label} === 1"))?;
        let note = count(".catalog-footer[data-background=\"2\"]");
        page.wait_for("the others in a number", &format!("{note} === 1"))?;

        let command = showing(".story .kubectl", "kubectl create deployment web …");
        page.wait_for("what was typed", &format!("{command} === 1"))?;

        // A click on a card opens the fields of its object.
        let card = "document.querySelector('.card-row:last-child').dispatchEvent(new MouseEvent('click', { bubbles: true }))";
        page.session().run(card, &[])?;
        let fields = showing(
            "[data-testid=history-dialog] .object-fields[open]",
            "replicas: 5",
        );
        page.wait_for("the fields of the deployment", &format!("{fields} === 1"))?;
        page.session().run(
            "document.querySelector('[data-testid=history-dialog]').close()",
            &[],
        )?;

        // The Logs view has all entries, and spells out only those of the user.
        page.click("picture-logs")?;
        let entries = count("[data-row=\"1\"] .cell:not(.no-op) .after-term");
        page.wait_for("the entries of the user", &format!("{entries} === 2"))?;

        page.click("picture-cluster")?;
        let row = format!(
            "document.querySelector('[data-testid=catalogs] [data-key=\"{}\"]')",
            KEYS[0]
        );
        page.wait_for("the objects of the user", &format!("{row} === null"))?;
        page.click("enlarge")?;
        page.wait_for("all objects", &format!("{row} !== null"))?;
        Ok(())
    })
}

/// Two people scale a deployment at once. The page says that the second change is refused, and why.
#[test]
fn the_page_tells_of_a_conflict() -> Result<()> {
    let mut lab = Lab::with_leader(3, 7);
    for key in KEYS {
        lab.succeed(n(1), objects::create(key));
    }
    let read = lab.run.frame().nodes[0].revision;
    for replicas in [6, 7] {
        let scaled = objects::deployment(replicas);
        lab.succeed(n(1), objects::write(DEPLOYMENT, scaled, Some(read)));
    }
    lab.run_for(1_000_000);
    let link = link::encode(lab.run.recording()).expect("the run fits a link");
    with_page("kubernetes-conflict", &format!("#{link}"), |page| {
        let cards = showing(".column .value", "6 replicas");
        page.wait_for(
            "the first change in all catalogs",
            &format!("{cards} === 3"),
        )?;
        let refused = "document.querySelector('.story [data-step=Refused]')?.textContent.match(/n\\d/g).length";
        page.wait_for(
            "all nodes to refuse the second",
            &format!("{refused} === 3"),
        )?;
        Ok(())
    })
}

/// Sends a request as kube-apiserver does: from outside, and with much patience.
fn ask(lab: &mut Lab, node: NodeId, request: Request) {
    let request = Action::Request {
        node,
        request,
        timeout_us: 60_000_000,
    };
    lab.act(Action::External {
        action: Box::new(request),
        requires_leader: false,
    });
}

/// The leader dies before it can copy a write. The page says what `kubectl` says, and until then that it waits.
#[test]
fn the_page_tells_what_kubectl_says() -> Result<()> {
    let mut lab = Lab::with_leader(3, 7);
    for key in KEYS {
        lab.succeed(n(1), objects::create(key));
    }
    let leader = lab.leader();
    let follower = lab.follower();
    let read = lab.run.frame().nodes[0].revision;
    let scale =
        |replicas, known| objects::write(DEPLOYMENT, objects::deployment(replicas), Some(known));
    ask(&mut lab, follower, scale(6, read));
    lab.run_for(2_000_000);
    ask(&mut lab, follower, scale(7, read + 1));
    lab.crash(leader);
    let timed_out = "etcdserver: request timed out, possibly due to previous leader failure";
    for (after_us, end) in [
        (3_000_000, count(".story [data-step=Response]")),
        (
            6_000_000,
            showing(".story [data-step^=Unanswered]", timed_out),
        ),
    ] {
        lab.run_for(after_us);
        let link = link::encode(lab.run.recording()).expect("the run fits a link");
        let shown = Position {
            events: lab.run.trace().len(),
            at: lab.run.now(),
        };
        let link = link::with_moment(&link, shown);
        with_page("kubernetes-answer", &format!("#{link}"), |page| {
            let forwarded = count(".story [data-step=Forwarded]");
            page.wait_for("the way to the leader", &format!("{forwarded} === 1"))?;
            page.wait_for("what kubectl says", &format!("{end} === 1"))?;
            Ok(())
        })?;
    }
    Ok(())
}
