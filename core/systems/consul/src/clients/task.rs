//! What a client program does, step by step.

use std::fmt;

use crate::address;
use crate::http::{Request, Response};
use dyn_clone::DynClone;
use glassraft_base::{Micros, NodeId};
use glassraft_world::{Outcome, Output};

pub(super) trait Task: fmt::Debug + DynClone {
    fn start(&mut self, steps: &mut Steps);

    /// Handles the response to a request.
    fn on_response(&mut self, purpose: Purpose, result: CallResult, steps: &mut Steps);

    /// Reads a line of the program's input.
    fn read_line(&mut self, _: String, _: &mut Steps) {}

    /// Does what is due at a time that the program has asked for.
    fn on_time(&mut self, _: &mut Steps) {}

    /// Handles Ctrl-C.
    fn interrupt(&mut self, steps: &mut Steps) {
        steps.exit(130);
    }
}

dyn_clone::clone_trait_object!(Task);

/// Why a program has made a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    /// The request is the program's only one.
    Command,
    CreateSession,
    RenewSession,
    DestroySession,
    /// Looks who holds the lock.
    Look,
    Acquire,
    /// Waits for the loss of the lock.
    Monitor,
    Release,
    /// Looks whether another program wants the lock, and removes its key if none does.
    LookAgain,
    Remove,
}

/// The response to a request, or why there is none.
pub(super) type CallResult = Result<Response, Broken>;

/// Why a request has no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Broken {
    /// No agent runs at the address.
    Refused,
    /// The agent has stopped meanwhile.
    Closed,
}

/// One thing that a program does.
#[derive(Debug)]
pub(super) enum Step {
    Call(Purpose, Request),
    Print(Output),
    WakeAt(Micros),
    /// Waits for input.
    Prompt,
    /// Reports what the user has asked for, when a part of it was input.
    Typed(Vec<String>),
    Exit(i32),
}

/// What a program does next.
#[derive(Debug)]
pub(super) struct Steps {
    pub(super) now: Micros,
    pub(super) list: Vec<Step>,
}

impl Steps {
    pub(super) fn call(&mut self, purpose: Purpose, request: Request) {
        self.list.push(Step::Call(purpose, request));
    }

    pub(super) fn print(&mut self, text: impl Into<String>) {
        self.list.push(Step::Print(Output::remark(text)));
    }

    /// Prints the response to a command.
    pub(super) fn print_response(&mut self, response: Output) {
        self.list.push(Step::Print(response));
    }

    /// Waits for lines of input.
    pub(super) fn prompt(&mut self) {
        self.list.push(Step::Prompt);
    }

    /// Reports the command line with its input.
    pub(super) fn typed(&mut self, words: Vec<String>) {
        self.list.push(Step::Typed(words));
    }

    /// Asks for a call after a time. Returns when that is.
    pub(super) fn wake_after(&mut self, span_us: Micros) -> Micros {
        let at = self.now + span_us;
        self.list.push(Step::WakeAt(at));
        at
    }

    pub(super) fn exit(&mut self, status: i32) {
        self.list.push(Step::Exit(status));
    }
}

/// The body of a successful result, or the error of Consul's Go client.
pub(super) fn body(
    request: &Request,
    node: NodeId,
    result: CallResult,
) -> Result<Response, String> {
    let broken = |problem: String| {
        let method = request.method;
        let url = request.url(node);
        Err(format!("{method} {url:?}: {problem}"))
    };
    match result {
        Ok(response) if response.is_ok() => Ok(response),
        Ok(Response { status, body, .. }) => {
            Err(format!("Unexpected response code: {status} ({body})"))
        }
        Err(Broken::Refused) => {
            let address = address::http(node);
            broken(format!("dial tcp {address}: connect: connection refused"))
        }
        Err(Broken::Closed) => broken("EOF".to_owned()),
    }
}

/// What a response says about the effect of its request.
pub(super) fn outcome(result: &CallResult) -> Outcome {
    /// The errors after which nothing has been written to the log.
    const WITHOUT_EFFECT: [&str; 3] = [
        "No cluster leader",
        "Not ready to serve consistent reads",
        "node is not the leader",
    ];
    match result {
        Ok(response) if response.status < 400 || response.status == 404 => Outcome::Done,
        Ok(response) if response.status < 500 => Outcome::Refused,
        Ok(response)
            if WITHOUT_EFFECT
                .iter()
                .any(|text| response.body.ends_with(text)) =>
        {
            Outcome::Refused
        }
        Err(Broken::Refused) => Outcome::Refused,
        Ok(_) | Err(Broken::Closed) => Outcome::Unknown,
    }
}
