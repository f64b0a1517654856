//! Reads the cells in the `content.xml` of an `.ods` file, where a row or a cell can say that it is repeated.

use std::mem::take;

use calamine::Error;
use quick_xml::Reader;
use quick_xml::escape::unescape;
use quick_xml::events::{BytesStart, Event};

use super::cells::Cells;

const DAMAGED: Error = Error::Msg("it is damaged or protected by a password");

/// The most spaces that one element stands for.
const MAX_SPACES: u32 = 16;

fn attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let found = element.try_get_attribute(name).ok()??;
    Some(unescape(&found.value).ok()?.into_owned())
}

fn count(element: &BytesStart<'_>, name: &str) -> u32 {
    attribute(element, name)
        .and_then(|digits| digits.parse().ok())
        .unwrap_or(1)
        .max(1)
}

pub(super) fn read(content: &[u8], cells: &mut Cells) -> Result<(), Error> {
    let mut reader = Reader::from_str(str::from_utf8(content).or(Err(DAMAGED))?);
    reader.config_mut().expand_empty_elements = true;
    let mut sheet = String::new();
    let mut rows = 0..0_u32;
    let mut columns = 0..0_u32;
    loop {
        match reader.read_event().or(Err(DAMAGED))? {
            Event::Start(element) => match element.name().as_ref() {
                "table:table" => {
                    sheet = attribute(&element, "table:name").unwrap_or_default();
                    rows = 0..0;
                }
                "table:table-row" => {
                    rows = rows.end
                        ..rows
                            .end
                            .saturating_add(count(&element, "table:number-rows-repeated"));
                    columns = 0..0;
                }
                "table:table-cell" | "table:covered-table-cell" => {
                    columns = columns.end
                        ..columns
                            .end
                            .saturating_add(count(&element, "table:number-columns-repeated"));
                    let (text, target) = cell(&mut reader, &element).ok_or(DAMAGED)?;
                    if text.is_empty() || columns.is_empty() {
                        continue;
                    }
                    for place in rows
                        .clone()
                        .flat_map(|row| columns.clone().map(move |column| (row, column)))
                    {
                        cells.add(place, &text)?;
                        cells.add_target(place, &target)?;
                    }
                }
                _ => {}
            },
            Event::End(element) if element.name().as_ref() == "table:table" => {
                cells.end_sheet(take(&mut sheet));
            }
            Event::Eof if cells.sheets.is_empty() || !sheet.is_empty() => return Err(DAMAGED),
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}

/// The value of a cell, and the target of its last hyperlink.
fn cell(reader: &mut Reader<&[u8]>, start: &BytesStart<'_>) -> Option<(String, String)> {
    let mut text = String::new();
    let mut target = String::new();
    loop {
        match reader.read_event().ok()? {
            Event::Start(element) => match element.name().as_ref() {
                "office:annotation" => {
                    reader.read_to_end(element.name()).ok()?;
                }
                "text:p" | "text:line-break" => text.push('\n'),
                "text:s" | "text:tab" => {
                    text += &" ".repeat(count(&element, "text:c").min(MAX_SPACES) as usize);
                }
                "text:a" => target = attribute(&element, "xlink:href").unwrap_or_default(),
                _ => {}
            },
            Event::Text(part) => text += &part,
            Event::CData(part) => text += &part,
            Event::GeneralRef(name) => text += &unescape(&format!("&{};", &*name)).ok()?,
            Event::End(element) if element.name() == start.name() => break,
            Event::Eof => return None,
            _ => {}
        }
    }
    // The text of a number or a date depends on its format.
    let value = ["office:value", "office:date-value", "office:string-value"]
        .into_iter()
        .find_map(|name| attribute(start, name));
    Some((value.unwrap_or_else(|| text.trim().to_owned()), target))
}
