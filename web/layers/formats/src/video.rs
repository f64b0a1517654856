//! Pictures that the browser has encoded, as an MP4 or WebM file.

use std::error::Error;

use muxide::api::{MuxerBuilder, VideoCodec};
use webm_iterable::WebmWriter;
use webm_iterable::matroska_spec::{Master, MatroskaSpec as Tag, SimpleBlock};

/// The number of the only track, and the number for its kind.
const TRACK: u64 = 1;
const VIDEO_TRACK: u64 = 1;

/// The nanoseconds in a millisecond, which is the unit of the timestamps in the WebM file.
const MS_NS: u64 = 1_000_000;

const PROGRAM: &str = "Glassraft";

/// An encoded picture.
pub struct Chunk {
    /// The time at which the picture appears.
    pub at_ms: u32,
    /// Whether the picture can be decoded without the earlier ones.
    pub is_key: bool,
    pub bytes: Vec<u8>,
}

/// An encoded video.
pub struct EncodedVideo {
    pub width: u16,
    pub height: u16,
    pub duration_ms: u32,
    /// The encoded pictures. The first is a key frame, and another key frame follows at least every 30 s.
    pub chunks: Vec<Chunk>,
}

impl EncodedVideo {
    /// The file for chunks of H.264 in the form of its Annex B.
    pub fn mp4(&self) -> Result<Vec<u8>, Box<dyn Error>> {
        let rate = self.chunks.len() as f64 * 1_000.0 / f64::from(self.duration_ms);
        let mut file = Vec::new();
        let mut muxer = MuxerBuilder::new(&mut file)
            .video(
                VideoCodec::H264,
                self.width.into(),
                self.height.into(),
                rate,
            )
            .build()?;
        for chunk in &self.chunks {
            muxer.write_video(f64::from(chunk.at_ms) / 1_000.0, &chunk.bytes, chunk.is_key)?;
        }
        muxer.finish()?;
        Ok(file)
    }

    /// The file for chunks of VP9.
    pub fn webm(&self) -> Result<Vec<u8>, Box<dyn Error>> {
        let header = vec![
            Tag::DocType("webm".to_owned()),
            Tag::DocTypeVersion(2),
            Tag::DocTypeReadVersion(2),
        ];
        let info = vec![
            Tag::TimestampScale(MS_NS),
            Tag::Duration(self.duration_ms.into()),
            Tag::MuxingApp(PROGRAM.to_owned()),
            Tag::WritingApp(PROGRAM.to_owned()),
        ];
        let size = vec![
            Tag::PixelWidth(self.width.into()),
            Tag::PixelHeight(self.height.into()),
        ];
        let track = vec![
            Tag::TrackNumber(TRACK),
            Tag::TrackUID(TRACK),
            Tag::TrackType(VIDEO_TRACK),
            Tag::CodecID("V_VP9".to_owned()),
            Tag::Video(Master::Full(size)),
        ];
        let mut segment = vec![
            Tag::Info(Master::Full(info)),
            Tag::Tracks(Master::Full(vec![Tag::TrackEntry(Master::Full(track))])),
        ];
        for chunks in self.chunks.chunk_by(|_, next| !next.is_key) {
            segment.push(cluster(chunks)?);
        }
        let mut writer = WebmWriter::new(Vec::new());
        writer.write(&Tag::Ebml(Master::Full(header)))?;
        writer.write(&Tag::Segment(Master::Full(segment)))?;
        Ok(writer.into_inner()?)
    }
}

/// A key frame and the pictures that depend on it.
fn cluster(chunks: &[Chunk]) -> Result<Tag, Box<dyn Error>> {
    let start = chunks[0].at_ms;
    let mut tags = vec![Tag::Timestamp(start.into())];
    for chunk in chunks {
        let later = (chunk.at_ms - start).try_into()?;
        let block =
            SimpleBlock::new_uncheked(&chunk.bytes, TRACK, later, false, None, false, chunk.is_key);
        tags.push(block.into());
    }
    Ok(Tag::Cluster(Master::Full(tags)))
}
