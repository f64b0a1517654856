//! Drawing the pictures of a video, and writing its file meanwhile.

use std::cell::{Cell, RefCell};
use std::error::Error;
use std::rc::{Rc, Weak};

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser::{self, Canvas, Encoder};
use crate::formats::{Gif, archive};
use crate::model::VideoFormat;
use crate::session::{RunCopies, Shot, Video};
use crate::ui::learn::experiment::finish_trials;
use crate::ui::shared::widgets::PtrEq;

use super::movements::Movements;
use super::picture::{Look, ViewKind, video_size};

/// What is drawn, and how.
#[derive(Clone, PartialEq)]
pub(super) struct Order {
    pub(super) copies: PtrEq<RunCopies>,
    pub(super) video: PtrEq<Video>,
    pub(super) look: Look,
    /// The format and the width of the file; `None` if only the pictures of the steps are needed.
    pub(super) file: Option<(VideoFormat, u16)>,
}

impl Order {
    /// The pictures to draw, each with its index in the video.
    fn shots(&self) -> impl Iterator<Item = (usize, &Shot)> {
        let moves = self
            .file
            .is_some_and(|(format, _)| format != VideoFormat::Pictures);
        let shots = self.video.shots.iter().enumerate();
        shots.filter(move |(_, shot)| moves || shot.step.is_some())
    }
}

/// How far an order has come. Its drawing ends when this is dropped.
pub(super) struct Drawing {
    /// The number of pictures to draw.
    pub(super) total: usize,
    /// The pictures that have been drawn, each with its index in the video.
    pub(super) pictures: RefCell<Vec<(usize, Rc<ViewKind>)>>,
    /// The file, or why there is none.
    pub(super) result: RefCell<Option<Result<Vec<u8>, String>>>,
    pub(super) is_cancelled: Cell<bool>,
    started_ms: f64,
}

impl Drawing {
    fn begin(order: &Order) -> Rc<Self> {
        Rc::new(Self {
            total: order.shots().count(),
            pictures: RefCell::default(),
            result: RefCell::default(),
            is_cancelled: Cell::default(),
            started_ms: browser::now_ms(),
        })
    }

    /// Draws all pictures of an order.
    pub(super) async fn finished(order: &Order) -> Result<Rc<Self>, String> {
        let drawing = Self::begin(order);
        let result = draw(order, &Rc::downgrade(&drawing), || {}).await;
        result.map(|_| drawing).map_err(|Failure(why)| why)
    }

    /// The picture with this index in the video.
    pub(super) fn picture(&self, index: usize) -> Option<Rc<ViewKind>> {
        let pictures = self.pictures.borrow();
        let found = pictures.iter().find(|(of, _)| *of == index);
        found.map(|(_, picture)| Rc::clone(picture))
    }

    /// The time for the remaining pictures at the average speed so far, in ms. `None` for the first few.
    pub(super) fn remaining_ms(&self) -> Option<f64> {
        let drawn = self.pictures.borrow().len();
        let each_ms = (browser::now_ms() - self.started_ms) / drawn as f64;
        (drawn >= 5).then_some(each_ms * (self.total - drawn) as f64)
    }
}

/// Draws what is ordered. Another order or another `attempt` begins anew. The component renders after each picture.
#[hook]
pub(super) fn use_drawing(order: Order, attempt: u32) -> Rc<Drawing> {
    let update = use_force_update();
    use_memo((order, attempt), |(order, _)| {
        let drawing = Drawing::begin(order);
        let ordered = order.clone();
        let progress = Rc::downgrade(&drawing);
        spawn_local(async move {
            let result = draw(&ordered, &progress, || update.force_update()).await;
            if let Some(alive) = progress.upgrade() {
                *alive.result.borrow_mut() = result.map_err(|Failure(why)| why).transpose();
                update.force_update();
            }
        });
        drawing
    })
    .as_ref()
    .clone()
}

/// What the browser or the library of a format says of an error.
struct Failure(String);

impl From<JsValue> for Failure {
    fn from(error: JsValue) -> Self {
        Self(browser::error_text(&error))
    }
}

impl From<Box<dyn Error>> for Failure {
    fn from(error: Box<dyn Error>) -> Self {
        Self(error.to_string())
    }
}

/// The file; `None` if the drawing was cancelled, or none was ordered.
async fn draw(
    order: &Order,
    progress: &Weak<Drawing>,
    on_picture: impl Fn(),
) -> Result<Option<Vec<u8>>, Failure> {
    let wanted = || progress.upgrade().filter(|alive| !alive.is_cancelled.get());
    let mut writer = order.file.map(Writer::new).transpose()?;
    for (index, shot) in order.shots() {
        browser::next_task().await;
        if let Some(chart) = shot
            .pause
            .and_then(|pause| order.copies.lesson()?.charts[pause].clone())
        {
            finish_trials(chart, || wanted().is_some()).await;
        }
        if wanted().is_none() {
            return Ok(None);
        }
        let picture = ViewKind::draw(&order.copies, shot, order.look).await?;
        if let Some(writer) = &mut writer {
            writer.add(&picture, shot.ms).await?;
        }
        if let Some(drawing) = wanted() {
            drawing.pictures.borrow_mut().push((index, picture.into()));
            on_picture();
        }
    }
    match writer {
        Some(writer) if wanted().is_some() => writer.finish().await.map(Some),
        _ => Ok(None),
    }
}

/// A file that is being written.
struct Writer {
    canvas: Canvas,
    size: (u16, u16),
    content: Content,
    movements: Movements,
}

enum Content {
    Gif(Box<Gif>),
    Mp4(Encoder),
    WebM(Encoder),
    Pictures(Vec<(String, Vec<u8>)>),
}

impl Writer {
    fn new((format, width): (VideoFormat, u16)) -> Result<Self, Failure> {
        let size = video_size(width);
        let content = match format {
            VideoFormat::Gif => Content::Gif(Gif::new(size.0, size.1)?.into()),
            VideoFormat::Mp4 => Content::Mp4(Encoder::new(format, size)?),
            VideoFormat::WebM => Content::WebM(Encoder::new(format, size)?),
            VideoFormat::Pictures => Content::Pictures(Vec::new()),
        };
        let canvas = Canvas::new()?;
        Ok(Self {
            canvas,
            size,
            content,
            movements: Movements::default(),
        })
    }

    async fn add(&mut self, picture: &ViewKind, ms: u32) -> Result<(), Failure> {
        if let Content::Pictures(_) = self.content {
            return self.write(&picture.file(self.size, ""), ms).await;
        }
        for (rules, part_ms) in self.movements.divide(&picture.movements, ms) {
            self.write(&picture.file(self.size, &rules), part_ms)
                .await?;
        }
        Ok(())
    }

    async fn write(&mut self, svg: &str, ms: u32) -> Result<(), Failure> {
        self.canvas.draw(svg, self.size.0.into()).await?;
        match &mut self.content {
            Content::Gif(gif) => gif.add(self.canvas.pixels()?, ms)?,
            Content::Mp4(video) | Content::WebM(video) => video.add(&self.canvas, ms).await?,
            Content::Pictures(files) => {
                let name = format!("step-{:02}.png", files.len() + 1);
                files.push((name, self.canvas.png().await?));
            }
        }
        Ok(())
    }

    async fn finish(self) -> Result<Vec<u8>, Failure> {
        Ok(match self.content {
            Content::Gif(gif) => gif.finish()?,
            Content::Mp4(video) => video.finish().await?.mp4()?,
            Content::WebM(video) => video.finish().await?.webm()?,
            Content::Pictures(files) => archive(&files)?,
        })
    }
}
