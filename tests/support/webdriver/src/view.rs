//! The window sizes and colour schemes in which the page is tested.

use crate::Session;
use anyhow::Result;
use serde_json::json;

/// A window size and colour scheme.
#[derive(Clone, Copy, Debug)]
pub struct View {
    /// The name in file names and on the command line.
    pub name: &'static str,
    /// Width in CSS pixels.
    pub width: u32,
    /// Height in CSS pixels.
    pub height: u32,
    /// Whether the system prefers a dark scheme.
    pub dark: bool,
}

/// A laptop, a projector and a phone, each in light and dark, a large projector, and a small one
/// at 150 % zoom.
pub const VIEWS: [View; 8] = [
    View {
        name: "1440x900-light",
        width: 1440,
        height: 900,
        dark: false,
    },
    View {
        name: "1440x900-dark",
        width: 1440,
        height: 900,
        dark: true,
    },
    View {
        name: "1280x720-light",
        width: 1280,
        height: 720,
        dark: false,
    },
    View {
        name: "1280x720-dark",
        width: 1280,
        height: 720,
        dark: true,
    },
    View {
        name: "390x844-light",
        width: 390,
        height: 844,
        dark: false,
    },
    View {
        name: "390x844-dark",
        width: 390,
        height: 844,
        dark: true,
    },
    View {
        name: "1920x1080-light",
        width: 1920,
        height: 1080,
        dark: false,
    },
    View {
        name: "853x480-light",
        width: 853,
        height: 480,
        dark: false,
    },
];

impl Session {
    /// Sets the viewport and the colour scheme of all following pages.
    pub fn set_view(&self, view: View) -> Result<()> {
        self.set_size(view)?;
        let scheme = if view.dark { "dark" } else { "light" };
        self.developer_tools(
            "Emulation.setEmulatedMedia",
            &json!({ "features": [{ "name": "prefers-color-scheme", "value": scheme }] }),
        )?;
        Ok(())
    }

    /// Sets only the viewport. Narrow viewports emulate a phone.
    pub fn set_size(&self, view: View) -> Result<()> {
        self.developer_tools(
            "Emulation.setDeviceMetricsOverride",
            &json!({
                "width": view.width,
                "height": view.height,
                "deviceScaleFactor": 1,
                "mobile": view.width < 600,
            }),
        )?;
        Ok(())
    }
}
