//! Standard input that can arrive line by line.

use std::task::Poll;

/// The limit for typed input that is not read yet, in bytes.
const MAX_INPUT_BYTES: usize = 1 << 20;

#[derive(Debug)]
pub(crate) struct Stdin {
    text: String,
    /// The start of the next line in `text`.
    position: usize,
    is_complete: bool,
}

impl Stdin {
    pub(crate) fn new(text: &str, is_complete: bool) -> Self {
        Self {
            text: text.to_owned(),
            position: 0,
            is_complete,
        }
    }

    /// An input without lines.
    pub(crate) fn empty() -> Self {
        Self::new("", true)
    }

    /// Adds a line. `None`, or a line beyond the limit, ends the input.
    pub(crate) fn push(&mut self, line: Option<&str>) {
        self.text.drain(..self.position);
        self.position = 0;
        match line {
            Some(line) if !self.is_complete && self.text.len() + line.len() < MAX_INPUT_BYTES => {
                self.text.push_str(line);
                self.text.push('\n');
            }
            _ => self.is_complete = true,
        }
    }

    /// The next line without its end, or `None` at the end of the input. A last line without
    /// a line end is dropped, as Go's `ReadString` returns an error there.
    pub(crate) fn poll_line(&mut self) -> Poll<Option<String>> {
        let rest = &self.text[self.position..];
        let Some((line, _)) = rest.split_once('\n') else {
            return if self.is_complete {
                Poll::Ready(None)
            } else {
                Poll::Pending
            };
        };
        self.position += line.len() + 1;
        Poll::Ready(Some(line.to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use std::task::Poll;

    use super::Stdin;

    #[test]
    fn lines_come_as_they_are_typed() {
        let line = |text: &str| Poll::Ready(Some(text.to_owned()));
        let mut stdin = Stdin::new("a\n\n", false);
        assert_eq!(stdin.poll_line(), line("a"));
        assert_eq!(stdin.poll_line(), line(""));
        assert_eq!(stdin.poll_line(), Poll::Pending);
        stdin.push(Some("b"));
        stdin.push(None);
        assert_eq!(stdin.poll_line(), line("b"));
        assert_eq!(stdin.poll_line(), Poll::Ready(None));
        assert_eq!(
            Stdin::new("without an end", true).poll_line(),
            Poll::Ready(None)
        );
    }
}
