//! Redis against recordings of the real one.

mod behaviours;
mod commands;
mod failover;
mod lab;
mod recording;
mod restarts;
mod sentinels;
mod subscriptions;
mod transcript;
