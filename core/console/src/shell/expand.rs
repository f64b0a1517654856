//! Replaces the variables and substitutions of a command by their values, and splits those without quotes into words.

use std::borrow::Cow;

use glassraft_base::stdio::{CommandOutput, MAX_LINE_BYTES};

use super::arithmetic;
use super::error::ShellError;
use super::lexer::{Lexeme, ParsedLine, Source, Token};
use super::variables::Variables;

/// Why a command cannot start yet.
pub(super) enum Unexpanded {
    /// The command needs the output of these commands, which see these variables.
    Needs(Vec<Lexeme>, Variables),
    Failed(CommandOutput),
}

impl From<ShellError> for Unexpanded {
    fn from(error: ShellError) -> Self {
        Self::Failed(error.into())
    }
}

/// Expands a command, given `$?` and the outputs of its first substitutions.
pub(super) fn expand(
    lexemes: &[Lexeme],
    variables: &Variables,
    status: i32,
    outputs: &[String],
) -> Result<ParsedLine, Unexpanded> {
    let mut values = Values {
        status,
        outputs,
        len: 0,
    };
    let mut line = ParsedLine::default();
    // An assignment sees those before it, whereas the words of the command do not.
    let mut assigned = Cow::Borrowed(variables);
    let assignments = lexemes
        .iter()
        .take_while(|it| it.token.is_assignment)
        .count();
    let exports = lexemes
        .get(assignments)
        .is_some_and(|it| it.token.text == "export");
    for (index, lexeme) in lexemes.iter().enumerate() {
        let written = &lexeme.token;
        let is_assignment = written.is_assignment && (index < assignments || exports);
        let seen = if index < assignments {
            &assigned
        } else {
            variables
        };
        let words = values.words(lexeme, seen, is_assignment)?;
        if index + 1 < assignments {
            assigned
                .to_mut()
                .assign(&words.concat(), false)
                .map_err(Unexpanded::Failed)?;
        }
        if lexeme.is_document {
            line.input = Some(words.concat());
        } else {
            line.tokens.extend(words.into_iter().map(|text| Token {
                text,
                is_assignment,
                ..*written
            }));
        }
    }
    Ok(line)
}

struct Values<'a> {
    status: i32,
    /// The outputs of the substitutions that come next.
    outputs: &'a [String],
    /// The length of all values so far.
    len: usize,
}

impl Values<'_> {
    fn words(
        &mut self,
        lexeme: &Lexeme,
        variables: &Variables,
        is_whole: bool,
    ) -> Result<Vec<String>, Unexpanded> {
        let text = &lexeme.token.text;
        let mut words = Vec::new();
        let mut word = String::new();
        let mut end = 0;
        let mut quotes = lexeme.quotes.iter().peekable();
        let mut has_quotes = false;
        for expansion in &lexeme.expansions {
            let Some(value) = self.value(&expansion.source, variables)? else {
                continue;
            };
            self.len += value.len();
            if self.len > MAX_LINE_BYTES {
                return Err(ShellError::TooLong.into());
            }
            word.push_str(&text[end..expansion.range.start]);
            end = expansion.range.end;
            while quotes.next_if(|at| **at < end).is_some() {
                has_quotes = true;
            }
            let splits = !is_whole && !expansion.is_quoted;
            for (index, piece) in value
                .split(|c| splits && matches!(c, ' ' | '\t' | '\n'))
                .enumerate()
            {
                if index > 0 && (std::mem::take(&mut has_quotes) || !word.is_empty()) {
                    words.push(std::mem::take(&mut word));
                }
                word.push_str(piece);
            }
        }
        word.push_str(&text[end..]);
        if !word.is_empty() || has_quotes || quotes.next().is_some() {
            words.push(word);
        }
        Ok(words)
    }

    /// The value of an expansion; `None` if it stays as it is written.
    fn value(
        &mut self,
        source: &Source,
        variables: &Variables,
    ) -> Result<Option<String>, Unexpanded> {
        Ok(match source {
            Source::Variable(name) => variables.get(name).map(str::to_owned),
            Source::Unsimulated(_) => None,
            Source::Status => Some(self.status.to_string()),
            Source::Arithmetic(expression) => {
                Some(arithmetic::evaluate(expression, variables)?.to_string())
            }
            Source::Commands(lexemes) => {
                let needs = || Unexpanded::Needs(lexemes.clone(), variables.clone());
                let output = self.outputs.split_off_first().ok_or_else(needs)?;
                Some(output.trim_end_matches('\n').to_owned())
            }
        })
    }
}
