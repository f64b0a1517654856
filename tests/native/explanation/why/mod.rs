//! The answers to "why?".

mod experiment;
mod facts;
mod future;
mod past;
mod states;
mod transcripts;
