//! Extracts the text from the documents of word processors, in which students often hand in a link.

use std::collections::BTreeMap;

use crate::archive::Entry;

/// The parts of `.docx` and `.odt` files that hold the text and the targets of its hyperlinks.
const PARTS: [&str; 3] = [
    "word/document.xml",
    "word/_rels/document.xml.rels",
    "content.xml",
];

/// The HTML for the elements that give a text its structure.
const ELEMENTS: [(&[&str], &str); 6] = [
    (
        &["/w:p", "w:br", "/text:p", "/text:h", "text:line-break"],
        "<br>",
    ),
    (&["w:tab", "w:fldChar", "text:tab", "text:s"], " "),
    (&["w:tbl", "table:table"], "<table>"),
    (&["/w:tbl", "/table:table"], "</table>"),
    (&["w:tr", "table:table-row"], "<tr>"),
    (&["w:tc", "table:table-cell"], "<td>"),
];

/// The document as simple HTML, which has the same entities as XML.
pub(crate) fn html(entries: &[Entry]) -> String {
    let [word, relations, open] = PARTS.map(|path| {
        let bytes = entries
            .iter()
            .find(|entry| entry.path == path)
            .and_then(|entry| entry.content.as_deref().ok());
        String::from_utf8_lossy(bytes.unwrap_or_default())
    });
    let mut targets: BTreeMap<&str, &str> = relations
        .split('<')
        .filter_map(|tag| attribute(tag, " Id=\"").zip(attribute(tag, " Target=\"")))
        .collect();
    let mut html = "<html>".to_owned();
    for (tag, text) in word
        .split('<')
        .chain(open.split('<'))
        .filter_map(|part| part.split_once('>'))
    {
        let name = tag
            .split(' ')
            .next()
            .unwrap_or_default()
            .trim_end_matches('/');
        html.extend(
            ELEMENTS
                .iter()
                .find(|(names, _)| names.contains(&name))
                .map(|(_, element)| *element),
        );
        if name == "w:hyperlink" || name == "text:a" {
            let related = attribute(tag, "r:id=\"").and_then(|id| targets.remove(id));
            let target = related
                .or(attribute(tag, "xlink:href=\""))
                .unwrap_or_default();
            html.extend([
                "<a href=\"",
                target,
                "#",
                attribute(tag, "w:anchor=\"").unwrap_or_default(),
                "\">",
            ]);
        }
        html.push_str(text);
    }
    html
}

fn attribute<'a>(tag: &'a str, start: &str) -> Option<&'a str> {
    tag.split_once(start)?.1.split('"').next()
}
