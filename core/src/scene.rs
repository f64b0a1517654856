//! Lessons in Markdown that play on a run.
//!
//! [`glassraft_lessons::scene`] explains the design.

pub use glassraft_lessons::scene::{
    Beat, BeatKind, BuiltInScene, CHECKED_SEEDS, FaultRecorder, MAX_SCENE_BYTES, Pause, Picture,
    PlayedPart, PlayedQuestion, PlayedScene, PlayedStep, Repair, Scene, SceneError, ScenePlayer,
    SceneSource, Span, SpanStyle, Story, Text, Translation, built_in_scenes, clients_line,
    exercises, recorded_faults,
};
