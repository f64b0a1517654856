//! Parts of strings: ranges of bytes, and single bits.

use bytes::Bytes;

use crate::data::parse;
use crate::reply::Reply;

use super::call::{Call, CommandResult, now, syntax_error};
use super::slices::range;

/// The longest string that a command can create by its offset. Redis allows 512 MB, which would fill the
/// memory of a browser.
const MAX_BYTES: usize = 1 << 20;

fn string(call: &Call<'_>) -> Result<Bytes, Reply> {
    let text = call.server.data.string(&call.arguments[1], call.now_ms)?;
    Ok(text.cloned().unwrap_or_default())
}

pub(super) fn getrange(call: &mut Call<'_>) -> CommandResult {
    let first = call.integer(2)?;
    let last = call.integer(3)?;
    let text = string(call)?;
    now(Reply::Bulk(text.slice(range(text.len(), first, last))))
}

pub(super) fn setrange(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let part = &call.arguments[3];
    let offset =
        usize::try_from(call.integer(2)?).map_err(|_| Reply::error("offset is out of range"))?;
    let mut text = string(call)?.to_vec();
    if part.is_empty() {
        return now(Reply::count(text.len()));
    }
    let end = offset.saturating_add(part.len());
    if end > MAX_BYTES {
        let problem = "string exceeds maximum allowed size (proto-max-bulk-len)";
        return Err(Reply::error(problem));
    }
    if text.len() < end {
        text.resize(end, 0);
    }
    text[offset..end].copy_from_slice(part);
    let length = text.len();
    call.server
        .data
        .replace_string(key, text.into(), call.now_ms);
    call.changed_as_typed();
    call.notify("setrange", key);
    now(Reply::count(length))
}

/// The byte of a bit and the mask for it. The first bit is the highest of the first byte.
fn bit(call: &Call<'_>) -> Result<(usize, u8), Reply> {
    let offset = parse(&call.arguments[2])
        .and_then(|offset| usize::try_from(offset).ok())
        .filter(|offset| *offset < 8 * MAX_BYTES)
        .ok_or_else(|| Reply::error("bit offset is not an integer or out of range"))?;
    Ok((offset / 8, 0x80 >> (offset % 8)))
}

pub(super) fn getbit(call: &mut Call<'_>) -> CommandResult {
    let (place, mask) = bit(call)?;
    let text = string(call)?;
    let byte = text.get(place).copied().unwrap_or_default();
    now(Reply::flag(byte & mask != 0))
}

pub(super) fn setbit(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let (place, mask) = bit(call)?;
    let is_set = match &*call.arguments[3] {
        b"0" => false,
        b"1" => true,
        _ => return Err(Reply::error("bit is not an integer or out of range")),
    };
    let mut text = string(call)?.to_vec();
    if text.len() <= place {
        text.resize(place + 1, 0);
    }
    let old = text[place];
    text[place] = if is_set { old | mask } else { old & !mask };
    call.server
        .data
        .replace_string(key, text.into(), call.now_ms);
    call.changed_as_typed();
    call.notify("setbit", key);
    now(Reply::flag(old & mask != 0))
}

/// `BITCOUNT KEY [FIRST LAST [BYTE]]`.
pub(super) fn bitcount(call: &mut Call<'_>) -> CommandResult {
    let text = string(call)?;
    let part = match call.arguments.len() {
        2 => 0..text.len(),
        4 => range(text.len(), call.integer(2)?, call.integer(3)?),
        5 if call.is(4, "BYTE") => range(text.len(), call.integer(2)?, call.integer(3)?),
        5 if call.is(4, "BIT") => {
            return Err(Reply::error("the simulation counts whole bytes only"));
        }
        _ => return Err(syntax_error()),
    };
    let ones: u32 = text[part].iter().map(|byte| byte.count_ones()).sum();
    now(Reply::Integer(ones.into()))
}
