//! Makes the words of a command from the tokens of its line.
//!
//! Some commands of the lab take `|`, `<` and `>` as arguments (`partition n1 n2 | n3`, `cut n1 > n2`); they read their
//! tokens with [`words_and_symbols`]. All others use [`words`], which refuses operators.

use super::error::ShellError;
use super::lexer::{SYMBOLS, Token, split};

/// The words of a line without operators, and the text of its here-document. A final `&` is ignored.
///
/// # Errors
/// A text that says where the line is invalid.
pub fn words_and_input(line: &str) -> Result<(Vec<String>, Option<String>), String> {
    let parsed = split(line).and_then(|line| Ok((words(&line.tokens)?, line.input)));
    parsed.map_err(|error| error.to_string())
}

/// The words of a command that takes no operators.
pub(crate) fn words(tokens: &[Token]) -> Result<Vec<String>, ShellError> {
    let words = tokens.iter().map(|token| match token.operator {
        Some(operator) => Err(ShellError::Operator(operator, token.place)),
        None => Ok(token.text.clone()),
    });
    words.collect()
}

/// The words of a command that takes `|`, `>`, `->`, `<`, `>=` and `<=` as arguments. Blanks
/// around them are optional.
pub(crate) fn words_and_symbols(tokens: &[Token]) -> Result<Vec<String>, ShellError> {
    let mut words: Vec<String> = Vec::new();
    let mut tokens = tokens.iter().peekable();
    while let Some(token) = tokens.next() {
        let Some(operator) = token.operator else {
            words.push(token.text.clone());
            continue;
        };
        if !SYMBOLS.contains(&operator) {
            return Err(ShellError::Operator(operator, token.place));
        }
        let mut symbol = operator.to_string();
        if operator == '>'
            && token.adjacent
            && let Some(before) = words.pop_if(|word| word.ends_with('-'))
        {
            symbol = "->".to_owned();
            if before != "-" {
                words.push(before[..before.len() - 1].to_owned());
            }
        }
        let next = tokens.peek().filter(|next| next.adjacent);
        let after = next.and_then(|next| next.text.strip_prefix('='));
        if operator != '|'
            && let Some(after) = after
        {
            symbol.push('=');
            tokens.next();
            words.push(symbol);
            if !after.is_empty() {
                words.push(after.to_owned());
            }
        } else {
            words.push(symbol);
        }
    }
    Ok(words)
}

#[cfg(test)]
mod tests {
    use super::{words, words_and_symbols};
    use crate::shell::error::ShellError;
    use crate::shell::expand::expand;
    use crate::shell::grammar::Line;
    use crate::shell::lexer::{read, split};
    use crate::shell::variables::Variables;

    fn words_of(line: &str) -> Result<Vec<String>, ShellError> {
        words(&split(line)?.tokens)
    }

    #[test]
    fn quotes_escapes_and_comments_are_a_shells() {
        let split = |line| words_of(line).unwrap();
        assert_eq!(
            split(r#"a "b c" 'd  e' f\ g # h"#),
            ["a", "b c", "d  e", "f g"]
        );
        assert_eq!(split("put x#y ''"), ["put", "x#y", ""]);
        assert_eq!(split(r#"a"b"'c' "\$ \n \\""#), ["abc", r"$ \n \"]);
        assert!(split("  # nothing").is_empty());
        assert_eq!(split("get 'a|b' \"c;d\""), ["get", "a|b", "c;d"]);
        assert_eq!(split("put k 'two\nlines'"), ["put", "k", "two\nlines"]);
    }

    #[test]
    fn known_variables_have_their_values() {
        let mut variables = Variables::default();
        variables.assign("HOST=n2", false).unwrap();
        variables.assign("ALL=n1:2379,n2:2379", false).unwrap();
        let expanded = |line| expand(&read(line).unwrap(), &variables, 0, &[]).ok();
        let split = |line| words(&expanded(line).unwrap().tokens).unwrap();
        assert_eq!(
            split("a $HOST:2379 \"${HOST}x $ALL\""),
            ["a", "n2:2379", "n2x n1:2379,n2:2379"]
        );
        assert_eq!(
            split(r#"'$HOST' \$HOST "\$HOST""#),
            ["$HOST", "$HOST", "$HOST"]
        );
        // Without a variable of this name, it is text.
        assert_eq!(
            split("$ $5 $price \"${x}\" a$"),
            ["$", "$5", "$price", "${x}", "a$"]
        );
        let input = |line| expanded(line).unwrap().input;
        assert_eq!(input("put k <<E\n$HOST\nE"), Some("n2\n".to_owned()));
        assert_eq!(input("put k <<'E'\n$HOST\nE"), Some("$HOST\n".to_owned()));
    }

    #[test]
    fn a_backslash_at_the_end_continues_the_line() {
        assert_eq!(words_of("put k \\\n  v").unwrap(), ["put", "k", "v"]);
        assert_eq!(words_of("put k\\\nv").unwrap(), ["put", "kv"]);
    }

    #[test]
    fn unsupported_syntax_is_named() {
        assert_eq!(words_of("get \"a"), Err(ShellError::UnclosedQuote('"')));
        assert_eq!(words_of("get 'a"), Err(ShellError::UnclosedQuote('\'')));
        assert_eq!(words_of("get a\\"), Err(ShellError::UnfinishedEscape));
        assert_eq!(words_of("get a | wc"), Err(ShellError::Operator('|', 7)));
        assert_eq!(words_of("a && b"), Err(ShellError::Operator('&', 3)));
        assert_eq!(words_of("get a\nget b"), Err(ShellError::SeveralLines));
        assert_eq!(words_of("get <<"), Err(ShellError::NoDelimiter(5)));
        assert_eq!(words_of("get <<A <<B"), Err(ShellError::SecondDocument(9)));
        assert!(
            matches!(words_of("get <<<a"), Err(ShellError::NotSimulated(what, _)) if what == "`<<<'")
        );
    }

    #[test]
    fn an_ampersand_at_the_end_makes_a_job() {
        let typed = split("sleep 3 & # later").unwrap();
        assert!(Line::parse("sleep 3 & # later").unwrap().background);
        assert_eq!(words(&typed.tokens).unwrap(), ["sleep", "3"]);
        assert!(!Line::parse("get 'a&'").unwrap().background);
        // Only a command can be a job.
        assert_eq!(
            split("sleep 3 & get a &"),
            Err(ShellError::Operator('&', 9))
        );
        assert_eq!(split("a; b &"), Err(ShellError::Operator(';', 2)));
        assert_eq!(split(" &"), Err(ShellError::Operator('&', 2)));
    }

    #[test]
    fn a_here_document_is_the_following_lines() {
        let typed = split("put k <<'EOF'\none $x\n\n two\nEOF\n").unwrap();
        assert_eq!(typed.input.as_deref(), Some("one $x\n\n two\n"));
        assert_eq!(words(&typed.tokens).unwrap(), ["put", "k"]);
        let stripped = split("put <<- E k\n\ta\n\tE").unwrap();
        assert_eq!(stripped.input.as_deref(), Some("a\n"));
        let unended = split("put k <<EOF\na");
        assert_eq!(
            unended,
            Err(ShellError::UnterminatedDocument("EOF".to_owned()))
        );
        assert_eq!(split("put k <<A <<B"), Err(ShellError::SecondDocument(11)));
    }

    fn symbols(line: &str) -> Vec<String> {
        words_and_symbols(&split(line).unwrap().tokens).unwrap()
    }

    #[test]
    fn symbols_are_words_of_their_own() {
        assert_eq!(
            symbols("partition n1 n2|n3"),
            ["partition", "n1", "n2", "|", "n3"]
        );
        assert_eq!(symbols("cut n1->n2"), ["cut", "n1", "->", "n2"]);
        assert_eq!(symbols("cut n1 -> n2"), ["cut", "n1", "->", "n2"]);
        assert_eq!(symbols("cut n1>n2"), ["cut", "n1", ">", "n2"]);
        assert_eq!(
            symbols("until commit>=9 on n2"),
            ["until", "commit", ">=", "9", "on", "n2"]
        );
        assert_eq!(symbols("until term < 3"), ["until", "term", "<", "3"]);
        assert_eq!(symbols("until x '>=9'"), ["until", "x", ">=9"]);
    }
}
