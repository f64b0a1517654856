//! Commands that make one request and print its response.

use std::fmt;
use std::rc::Rc;

use crate::http::{Request, Response};
use glassraft_base::NodeId;
use glassraft_world::{Meaning, Outcome, Output};

use super::task::{CallResult, Purpose, Steps, Task, outcome};

/// What a command prints, and whether it has failed.
pub(super) type Printed = Result<String, String>;

/// Makes the output from the response.
type Print = Rc<dyn Fn(&Request, CallResult) -> Printed>;

/// A command with one request.
#[derive(Clone)]
pub(super) struct Command {
    pub(super) node: NodeId,
    request: Request,
    print: Print,
    /// What the command tells its user with a response.
    meaning: fn(&Response) -> Meaning,
    /// The exit status if the command fails with this result.
    status: fn(&CallResult) -> i32,
    /// Whether an error only sets the exit status, and is not printed.
    hides_errors: bool,
}

impl Command {
    pub(super) fn new(
        node: NodeId,
        request: Request,
        print: impl Fn(&Request, CallResult) -> Printed + 'static,
    ) -> Self {
        Self {
            node,
            request,
            print: Rc::new(print),
            meaning: |_| Meaning::Other,
            status: |_| 1,
            hides_errors: false,
        }
    }

    pub(super) fn with_meaning(self, meaning: fn(&Response) -> Meaning) -> Self {
        Self { meaning, ..self }
    }

    pub(super) fn with_status(self, status: fn(&CallResult) -> i32, hides_errors: bool) -> Self {
        Self {
            status,
            hides_errors,
            ..self
        }
    }
}

impl fmt::Debug for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Command").field(&self.request).finish()
    }
}

impl Task for Command {
    fn start(&mut self, steps: &mut Steps) {
        steps.call(Purpose::Command, self.request.clone());
    }

    fn on_response(&mut self, _: Purpose, result: CallResult, steps: &mut Steps) {
        let has_no_effect = matches!(&result, Ok(response) if response.body == "false");
        let outcome = if has_no_effect {
            Outcome::Refused
        } else {
            outcome(&result)
        };
        let is_unsimulated = result.as_ref().is_ok_and(Response::is_unsimulated);
        let meaning = match &result {
            Ok(response) if response.is_about_simulation => Meaning::Unsimulated,
            Ok(response) if outcome == Outcome::Done => (self.meaning)(response),
            Ok(_) if outcome == Outcome::Unknown => Meaning::Doubt,
            _ => Meaning::Other,
        };
        let failure_status = (self.status)(&result);
        let (text, status) = match (self.print)(&self.request, result) {
            Ok(text) => (text, 0),
            Err(text) => {
                let shown = if self.hides_errors && !is_unsimulated {
                    String::new()
                } else {
                    text
                };
                (shown, failure_status)
            }
        };
        steps.print_response(Output::response(text, outcome).with_meaning(meaning));
        steps.exit(status);
    }
}
