//! Raft as in the paper: against a transcription of Figure 2, from tables, and with its clients.

mod changes;
mod clients;
mod explore;
mod figure2;
mod harm;
mod lab;
mod lockstep;
mod orders;
mod reductions;
mod safe;
