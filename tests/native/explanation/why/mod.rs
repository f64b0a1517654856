//! The answers to "why?".

mod experiment;
mod goals;
mod transcripts;
