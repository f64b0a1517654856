//! `docker exec`, `docker compose exec` and `kubectl exec`. A container is the machine of a node.

use glassraft_base::NodeId;
use glassraft_base::stdio::{CommandOutput, displayed};
use glassraft_run::NodeState;
use glassraft_world::SystemKind;

use crate::context::{CommandContext, Request};
use crate::machines::Machines;

use super::advice::{ALREADY_RUNNING, LOOK};
use super::error::not_simulated;
use super::options::Usage;
use super::variables::is_assignment;

pub(super) const PROGRAMS: [&str; 8] = [
    "crictl",
    "docker",
    "docker-compose",
    "k",
    "kubectl",
    "nerdctl",
    "oc",
    "podman",
];

const COMPOSE: Usage = Usage {
    program: "docker",
    options: "-f,--file= -p,--project-name= --env-file= --profile= --project-directory=",
    ends_at_operand: true,
};

const DOCKER_EXEC: Usage = Usage {
    program: "docker exec",
    options: "-i,--interactive -t,--tty -T,--no-TTY,--no-tty -e,--env= -u,--user= --privileged",
    ends_at_operand: true,
};

const KUBECTL: Usage = Usage {
    program: "kubectl",
    options: "-i,--stdin -t,--tty -n,--namespace= -c,--container= -q,--quiet --context= --kubeconfig= --request-timeout=",
    ends_at_operand: true,
};

/// A command for a container.
#[derive(Debug)]
pub(super) struct Exec {
    container: String,
    /// Assignments, and names of variables to pass on.
    pub(super) variables: Vec<String>,
    pub(super) has_input: bool,
    pub(super) command: Vec<String>,
}

pub(super) fn read(program: &str, words: &[String]) -> Result<Exec, CommandOutput> {
    let is_kubectl = ["k", "kubectl", "oc"].contains(&program);
    let group = words
        .first()
        .filter(|it| ["compose", "container"].contains(&it.as_str()));
    let is_compose = program == "docker-compose" || group.is_some_and(|it| it == "compose");
    let global = if is_kubectl { KUBECTL } else { COMPOSE }.read(&words[group.iter().len()..])?;
    let rest = match &global.operands[..] {
        [verb, rest @ ..] if verb == "exec" => rest,
        other => {
            return Err(refusal(
                &group.map_or(program.to_owned(), |it| format!("{program} {it}")),
                other.first().map_or("", String::as_str),
                is_kubectl,
            ));
        }
    };
    let mut arguments = if is_kubectl { KUBECTL } else { DOCKER_EXEC }.read(rest)?;
    let mut operands = std::mem::take(&mut arguments.operands).into_iter();
    let container = operands.next().unwrap_or_default();
    let mut command = Vec::from_iter(operands);
    if is_kubectl {
        let later = KUBECTL.read(&command)?;
        arguments.options.extend(later.options);
        command = later.operands;
    }
    let mistake = match command.first() {
        _ if container.starts_with('$') => format!(
            "{} is not set; name a container, such as n1",
            displayed(&container)
        ),
        Some(first) if is_assignment(first) => format!(
            "`{}' is not a program; put `env' before it",
            displayed(first)
        ),
        Some(_) if !container.is_empty() => {
            return Ok(Exec {
                container,
                variables: arguments.values("-e").map(str::to_owned).collect(),
                has_input: is_compose || arguments.has("-i") || global.has("-i"),
                command,
            });
        }
        _ => "expected the name of a container, such as n1, and a command".to_owned(),
    };
    Err(CommandOutput::failure(
        format!("{program} exec: {mistake}"),
        2,
    ))
}

fn refusal(program: &str, verb: &str, is_kubectl: bool) -> CommandOutput {
    let instead = match verb {
        "cp" => "use the file's first path, because all nodes share the console's files",
        "ps" | "ls" | "logs" | "inspect" | "stats" | "describe" => LOOK,
        _ if is_kubectl => {
            "only `exec' is, so type `show' for the nodes, or `etcdctl get / --prefix' for their data"
        }
        "stop" | "kill" | "down" | "rm" => "stop a node with `kill NODE', as in `kill n3'",
        "start" => "start a node with `restart NODE', as in `restart n3'",
        "restart" => "stop and start a node, as in `kill n3; restart n3'",
        "pause" | "unpause" => "type `pause NODE' or `resume NODE'",
        "network" => "the nodes share a network, which you can change with `cut NODE' and `heal'",
        "run" => {
            "the cluster already exists, so type the container's command by itself if you need it"
        }
        "up" | "pull" | "build" | "volume" => ALREADY_RUNNING,
        _ => "use `exec' to run a command at a node",
    };
    let typed = format!("{program} {}", displayed(verb));
    not_simulated("bash", &format!("`{}'", typed.trim_end()), instead)
}

impl Exec {
    /// The node of the container, which runs only as long as its server does.
    pub(super) fn node(&self, context: &mut CommandContext<'_>) -> Result<NodeId, CommandOutput> {
        // `pod/etcd-0`
        let name = self.container.rsplit('/').next().unwrap_or_default();
        let node = node_named(context, name)
            .map_err(|why| CommandOutput::failure(format!("Error: {why}"), 1))?;
        let state = context
            .run
            .frame()
            .node(node)
            .map_or(NodeState::Down, |it| it.state);
        if matches!(state, NodeState::Up(_)) {
            return Ok(node);
        }
        let message = format!(
            "Error: container {} is not running, because {node} is {}",
            displayed(name),
            state.name()
        );
        Err(CommandOutput::failure(message, 1))
    }
}

fn node_named(context: &mut CommandContext<'_>, name: &str) -> Result<NodeId, String> {
    if context.run.setup().system == SystemKind::Etcd {
        let mut machines = Machines::of(context);
        let node = machines.container(name)?;
        let notes = machines.finish()?.lines;
        context.requests.push(Request::Print(notes));
        return Ok(node);
    }
    let digits = name.rsplit(|it: char| !it.is_ascii_digit()).next();
    let numbered = digits.and_then(|it| NodeId::new(it.parse().ok()?));
    numbered
        .filter(|node| context.run.frame().node(*node).is_some())
        .ok_or_else(|| {
            format!(
                "no such container: {}; name a node, such as n1",
                displayed(name)
            )
        })
}
