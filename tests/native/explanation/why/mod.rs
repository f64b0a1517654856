//! The answers to "why?".

mod experiment;
mod facts;
mod goals;
mod transcripts;
