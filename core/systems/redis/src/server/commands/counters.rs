//! Strings that are numbers.

use crate::data::{IncrementError, WrongType, parse_float, sum_text};
use crate::reply::Reply;

use super::call::{Call, CommandResult, not_an_integer, now, word};

pub(super) fn increment(call: &mut Call<'_>) -> CommandResult {
    let name = call.name();
    let by = if name.ends_with("by") {
        call.integer(2)?
    } else {
        1
    };
    let by = if name.starts_with("decr") {
        by.checked_neg()
            .ok_or_else(|| Reply::error("decrement would overflow"))?
    } else {
        by
    };
    let key = call.arguments[1].clone();
    let sum = call
        .server
        .data
        .increment(&key, by, call.now_ms)
        .map_err(|error| match error {
            IncrementError::WrongType => WrongType.into(),
            IncrementError::NotANumber => not_an_integer(),
            IncrementError::Overflow => Reply::error("increment or decrement would overflow"),
        })?;
    call.changed_as_typed();
    call.notify("incrby", &key);
    now(Reply::Integer(sum))
}

pub(super) fn incrbyfloat(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let number = call
        .server
        .data
        .string(key, call.now_ms)?
        .map_or(Some(0.0), |text| parse_float(text))
        .ok_or_else(|| Reply::error("value is not a valid float"))?;
    let sum = Some(number + call.float(2)?)
        .filter(|sum| sum.is_finite())
        .ok_or_else(|| Reply::error("increment would produce NaN or Infinity"))?;
    let text = word(sum_text(sum));
    call.server
        .data
        .replace_string(key, text.clone(), call.now_ms);
    // Replicas copy the sum, because another machine might round in another way.
    call.changed([word("SET"), key.clone(), text.clone(), word("KEEPTTL")]);
    call.notify("incrbyfloat", key);
    now(Reply::Bulk(text))
}
