//! Settings of the user: speed and theme.

/// How long a message flies while the run plays. Time passes faster while nothing happens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Speed {
    /// A message flies for 8 s, which is slow enough to talk about it meanwhile.
    Slowest,
    /// A message flies for 4 s.
    Slow,
    /// A message flies for 2 s.
    #[default]
    Middle,
    /// A message flies for 0.8 s.
    Fast,
    /// A message flies for 0.3 s.
    Fastest,
    /// As fast as the machine allows.
    Max,
}

impl Speed {
    /// All speeds, from slow to fast.
    pub const ALL: [Self; 6] = [
        Self::Slowest,
        Self::Slow,
        Self::Middle,
        Self::Fast,
        Self::Fastest,
        Self::Max,
    ];

    /// The flight of a message, in ms; `None` for the maximum.
    pub fn flight_ms(self) -> Option<f64> {
        match self {
            Self::Slowest => Some(8_000.0),
            Self::Slow => Some(4_000.0),
            Self::Middle => Some(2_000.0),
            Self::Fast => Some(800.0),
            Self::Fastest => Some(300.0),
            Self::Max => None,
        }
    }

    /// The name in saved sessions. The numbers are left from a time when a speed was a factor.
    pub fn name(self) -> &'static str {
        match self {
            Self::Slowest => "speed-0.0625",
            Self::Slow => "speed-0.25",
            Self::Middle => "speed-1",
            Self::Fast => "speed-2",
            Self::Fastest => "speed-4",
            Self::Max => "speed-max",
        }
    }

    /// The position of this speed in [`Self::ALL`].
    pub fn place(self) -> usize {
        let place = Self::ALL.iter().position(|speed| *speed == self);
        place.unwrap_or(0)
    }

    /// The speed `steps` faster (or slower, if negative), within the range.
    pub fn shifted(self, steps: isize) -> Self {
        let shifted = self.place().saturating_add_signed(steps);
        Self::ALL[shifted.min(Self::ALL.len() - 1)]
    }
}

/// The colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// The system's preference.
    #[default]
    Auto,
    Light,
    Dark,
}

impl Theme {
    /// All themes, in the order in which the app offers them.
    pub const ALL: [Self; 3] = [Self::Auto, Self::Light, Self::Dark];

    /// The name in the document and in local storage.
    pub fn name(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}
