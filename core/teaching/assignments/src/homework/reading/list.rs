//! Reads the students from lines of text: a list of names and links, forum posts, or pasted mails.

use glassraft_base::wording;

use super::roster::{Roster, Student};
use super::vocabulary::{self, Kind};
use super::wrapping::Unwrapped;
use super::{grid, html, links};

/// The most lines that are skipped between a name and its link.
const MAX_DETAILS: usize = 3;

struct Line {
    number: usize,
    text: String,
    name: String,
    links: Vec<String>,
}

impl Line {
    fn new((number, source): (usize, &str)) -> Self {
        let links = grid::links_in(source);
        let shown = if !links.is_empty() && source.contains("href=") {
            &html::text(source)
        } else {
            source
        };
        // A spreadsheet encloses the lines of a single column in quotation marks.
        let enclosed = shown.strip_prefix('"').and_then(|it| it.strip_suffix('"'));
        let unquoted = enclosed.unwrap_or(shown).trim_start_matches(['>', ' ']);
        let text = ["- ", "* ", "• "]
            .iter()
            .find_map(|bullet| unquoted.strip_prefix(bullet))
            .unwrap_or(unquoted);
        let beside = links::name_beside(text);
        // Markdown writes `[Ada](address)` or `Ada [link](address)`.
        let name = match beside
            .strip_suffix(']')
            .and_then(|it| it.rsplit_once('['))
            .filter(|_| text.contains("]("))
        {
            Some(("", label)) => label,
            Some((before, _)) => links::name_beside(before),
            None => beside,
        };
        Self {
            number,
            text: text.to_owned(),
            name: name.to_owned(),
            links,
        }
    }

    /// Whether the words only announce a link, as in `Task 2:` or `Here is my link:`. `Ada Link:` is a name.
    fn is_label(&self) -> bool {
        let is_answer = |text: &str| {
            vocabulary::meaning(text).is_some_and(|it| it.kind == Kind::Answer && it.is_exact)
        };
        let words = || self.name.split(' ');
        let is_sentence =
            self.name.chars().filter(|sign| sign.is_uppercase()).count() < 2 || words().count() > 3;
        let announces = || {
            links::around(&self.text).0.ends_with([':', '：'])
                && !self.name.contains([':', '('])
                && words().any(is_answer)
        };
        is_answer(&self.name) || is_sentence && announces()
    }

    /// Whether the line is what a forum puts between a name and a link: a mail address, a time, or a sentence about the link.
    fn is_detail(&self) -> bool {
        let has_time = self
            .name
            .split(' ')
            .any(|word| word.contains(':') && vocabulary::is_numeric(word));
        let is_about_link = |word: &str| {
            word.chars().all(char::is_lowercase)
                && vocabulary::meaning(word).is_some_and(|it| it.kind == Kind::Answer)
        };
        let is_sentence = || {
            self.name.chars().filter(|sign| sign.is_uppercase()).count() == 1
                && !self.name.contains([':', '('])
                && self.name.split([' ', '.', '!']).any(is_about_link)
        };
        self.links.is_empty() && (has_time || vocabulary::is_mail(&self.name) || is_sentence())
    }

    fn is_bare_link(&self) -> bool {
        !self.links.is_empty() && (self.name.is_empty() || self.is_label())
    }

    /// Whether the line is a comment, a rule, a heading or a sum.
    fn is_remark(&self, is_first: bool) -> bool {
        self.links.is_empty()
            && (self.text.starts_with('#')
                || self.name.chars().all(|sign| sign.is_ascii_punctuation())
                || is_first && vocabulary::meaning(&self.name).is_some_and(|it| it.is_exact)
                || vocabulary::is_summary(&self.name)
                || self.is_label())
    }

    /// The person in `From: Ada <ada@example.org>` or `Name: Ada`.
    fn sender(&self) -> Option<&str> {
        let (label, person) = self.name.split_once([':', '：'])?;
        let is_name = vocabulary::meaning(label)
            .is_some_and(|it| it.is_exact && [Kind::Name, Kind::FullName].contains(&it.kind));
        (is_name || vocabulary::is_sender(label)).then_some(person.trim())
    }
}

pub(super) fn read(source: &Unwrapped) -> Result<Roster, String> {
    let lines: Vec<Line> = source.lines().map(Line::new).collect();
    let senders = lines.iter().filter_map(Line::sender).count();
    let with_links = lines.iter().filter(|line| !line.links.is_empty()).count();
    // A single mail with many links is more likely a forwarded list than one student's work.
    let are_mails = senders > 1 || senders == 1 && with_links <= 1;
    let start = lines
        .iter()
        .position(|line| are_mails && line.sender().is_some())
        .unwrap_or(lines.len());
    let mut roster = entries(&lines[..start])?;
    if are_mails {
        roster.notes.push(wording!(
            "The text was read as a series of messages, each of which begins with its sender."
        ));
        add_mails(&lines[start..], &mut roster)?;
    }
    Ok(roster)
}

fn add_mails(lines: &[Line], roster: &mut Roster) -> Result<(), String> {
    roster.headings = vec!["Email address".to_owned()];
    for student in &mut roster.students {
        student.identity.push(String::new());
    }
    for mail in lines.chunk_by(|_, next| next.sender().is_none()) {
        let sender = mail[0].sender().unwrap_or_default();
        let parts = sender.strip_suffix('>').and_then(|it| it.rsplit_once('<'));
        let (shown, address) = parts
            .filter(|(_, it)| vocabulary::is_mail(it))
            .unwrap_or((sender, ""));
        let name = Some(shown.trim().trim_matches('"'))
            .filter(|it| !it.is_empty())
            .unwrap_or(address);
        let found = links::distinct(mail.iter().flat_map(|line| line.links.clone()));
        roster.push(Student {
            identity: vec![address.to_owned()],
            ..Student::new(mail[0].number, name, found)
        })?;
    }
    Ok(())
}

/// Makes a student of each line, except that a link without a name joins the name on a neighbouring line.
fn entries(all: &[Line]) -> Result<Roster, String> {
    let mut roster = Roster::empty();
    let mut lines = Vec::<&Line>::new();
    for (index, line) in all.iter().enumerate() {
        let is_within_post = line.is_detail()
            && lines
                .last()
                .is_some_and(|above| above.links.is_empty() && !above.is_detail())
            && all[index + 1..]
                .iter()
                .take(MAX_DETAILS)
                .find(|below| !below.is_detail())
                .is_some_and(Line::is_bare_link);
        if !line.is_remark(index == 0) && !is_within_post {
            lines.push(line);
        } else if !line.text.is_empty() {
            roster.skip(line.number, &line.text);
        }
    }
    let are_names_below = lines
        .chunks(2)
        .all(|pair| matches!(pair, [link, name] if link.is_bare_link() && name.links.is_empty()));
    // The only text above a series of links may be a title, which must not turn a class into one student.
    let most_links = if lines.iter().filter(|line| line.links.is_empty()).count() > 1 {
        usize::MAX
    } else {
        1
    };
    let mut rest = &lines[..];
    while let [first, below @ ..] = rest {
        let (name, more) = match below {
            [next, ..] if are_names_below => (&next.name, 1),
            _ if first.links.is_empty() => (
                &first.name,
                below
                    .iter()
                    .take(most_links)
                    .take_while(|it| it.is_bare_link())
                    .count(),
            ),
            _ => (&first.name, 0),
        };
        let found = links::distinct(rest[..=more].iter().flat_map(|line| line.links.clone()));
        roster.push(Student::new(first.number, name, found))?;
        rest = &below[more..];
    }
    if roster.students.len() < lines.len() {
        roster.notes.push(if are_names_below {
            wording!("Links without a name were assigned to the name below them.")
        } else {
            wording!("Links without a name were assigned to the name above them.")
        });
    }
    Ok(roster)
}
