//! The options with which guides call `nc`.

use glassraft_base::stdio::CommandOutput;

use super::lexer::Token;
use super::options::Usage;

const NETCAT: Usage = Usage {
    program: "nc",
    options: "-w= -q= -N -n -4 -v",
    ends_at_operand: false,
};

/// The equivalent command without options, or `None` if there are none. Only the time limit matters, because a server closes the
/// connection after its answer.
pub(super) fn without_options(words: &[String]) -> Result<Option<Vec<Token>>, CommandOutput> {
    let arguments = NETCAT.read(words)?;
    if arguments.options.is_empty() || arguments.operands.len() != 2 {
        return Ok(None);
    }
    let mut command = match arguments.values("-w").next_back() {
        Some(seconds) => vec!["timeout", seconds, "nc"],
        None => vec!["nc"],
    };
    command.extend(arguments.operands.iter().map(String::as_str));
    Ok(Some(command.into_iter().map(Token::word).collect()))
}
