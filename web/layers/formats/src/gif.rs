//! A video as a GIF that repeats. Each picture holds only the pixels that differ from the one before.

use std::error::Error;
use std::ops::Range;

use gif::{DisposalMethod, Encoder, Frame, Repeat};

use super::palette::{Colour, Palette};

/// Red, green, blue and opacity.
type Pixel = [u8; 4];

/// A GIF that is being written.
pub struct Gif {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    /// The last picture; empty before the first.
    last: Vec<u8>,
}

impl Gif {
    pub fn new(width: u16, height: u16) -> Result<Self, Box<dyn Error>> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(Self {
            encoder,
            width: width.into(),
            last: Vec::new(),
        })
    }

    /// Adds a picture, row by row with four bytes a pixel, that is shown for `ms`.
    pub fn add(&mut self, picture: Vec<u8>, ms: u32) -> Result<(), Box<dyn Error>> {
        let now: &[Pixel] = picture.as_chunks().0;
        let before: &[Pixel] = self.last.as_chunks().0;
        let changed = |at: usize| {
            let [red, green, blue, _] = now[at];
            (before.get(at) != Some(&now[at])).then_some([red, green, blue])
        };
        // A picture without a change still takes its time.
        let (columns, rows) = changed_area(now, before, self.width).unwrap_or((0..1, 0..1));
        let mut pixels: Vec<Option<Colour>> = Vec::with_capacity(columns.len() * rows.len());
        for row in rows.clone() {
            pixels.extend(columns.clone().map(|x| changed(row * self.width + x)));
        }
        let runs = || pixels.chunk_by(PartialEq::eq);
        let palette = Palette::of(runs().filter_map(|run| Some((run[0]?, run.len()))));
        let unchanged = u8::try_from(palette.colours.len())?;
        let mut indices = Vec::with_capacity(pixels.len());
        for run in runs() {
            let index = run[0].map_or(unchanged, |colour| palette.index(colour));
            indices.resize(indices.len() + run.len(), index);
        }
        self.encoder.write_frame(&Frame {
            delay: u16::try_from(ms / 10).unwrap_or(u16::MAX),
            dispose: DisposalMethod::Keep,
            transparent: (!before.is_empty()).then_some(unchanged),
            left: columns.start.try_into()?,
            top: rows.start.try_into()?,
            width: columns.len().try_into()?,
            height: rows.len().try_into()?,
            palette: Some([palette.colours.as_flattened(), &[0; 3]].concat()),
            buffer: indices.into(),
            ..Frame::default()
        })?;
        self.last = picture;
        Ok(())
    }

    /// Ends the GIF, and returns the bytes of its file.
    pub fn finish(self) -> Result<Vec<u8>, Box<dyn Error>> {
        Ok(self.encoder.into_inner()?)
    }
}

/// The columns and the rows with all pixels that differ.
fn changed_area(
    now: &[Pixel],
    before: &[Pixel],
    width: usize,
) -> Option<(Range<usize>, Range<usize>)> {
    if before.is_empty() {
        return Some((0..width, 0..now.len() / width));
    }
    let rows = now.chunks(width).zip(before.chunks(width)).enumerate();
    let changes = rows.filter_map(|(y, (new, old))| {
        let differs = |x: &usize| new[*x] != old[*x];
        let first = (0..width).find(differs)?;
        let last = (0..width).rfind(differs)?;
        Some((first..last + 1, y..y + 1))
    });
    changes.reduce(|(xs, ys), (x, y)| (xs.start.min(x.start)..xs.end.max(x.end), ys.start..y.end))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_changes_is_written_and_its_colour_is_exact() -> Result<(), Box<dyn Error>> {
        let page = [0xee, 0xf1, 0xf4, 0xff];
        let green = [0x1e, 0x7a, 0x44, 0xff];
        let mut pixels = [page; 40 * 30];
        let mut video = Gif::new(40, 30)?;
        video.add(pixels.concat(), 80)?;
        pixels[5 * 40 + 7] = green;
        pixels[6 * 40 + 9] = green;
        video.add(pixels.concat(), 900)?;
        video.add(pixels.concat(), 80)?;

        let file = video.finish()?;
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let frames: Result<Vec<_>, _> = options.read_info(&file[..])?.into_iter().collect();
        let [first, second, third] = &frames?[..] else {
            panic!("three pictures were added");
        };
        assert_eq!(first.buffer[..], [page; 40 * 30].concat());
        let area = (second.left, second.top, second.width, second.height);
        assert_eq!((area, second.delay), ((7, 5, 3, 2), 90));
        let expected = [green, [0; 4], [0; 4], [0; 4], [0; 4], green];
        assert_eq!(second.buffer[..], expected.concat());
        assert_eq!(third.buffer[..], [0; 4]);
        Ok(())
    }
}
