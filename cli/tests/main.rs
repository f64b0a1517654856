//! The tests that run `glassraft` as a child process. They are one program, so that they are linked only once.

mod arguments;
mod backup_files;
mod brought;
mod check;
mod check_generated;
mod class;
mod exec;
mod grade;
mod hand_ins;
mod lecture;
mod live;
mod logs;
mod own_program;
mod pasted;
mod practice;
mod process;
mod run;
mod soak;
mod task;
