//! Raft as in the paper: against a transcription of Figure 2, from tables, and with its clients.

mod changes;
mod clients;
mod exams;
mod explore;
mod figure13;
mod figure2;
mod harm;
mod lab;
mod lockstep;
mod membership;
mod orders;
mod queries;
mod reductions;
mod safe;
mod section6;
mod section8;
mod snapshots;
mod story;
mod survival;
mod timing;
mod timing_readings;
mod twins;
mod whole_paper;
