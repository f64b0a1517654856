//! H.264 has two framings: each unit follows either its length or, as in Annex B, a start code. The MP4 writer takes the latter.

use crate::video::Chunk;

const START_CODE: [u8; 4] = [0, 0, 0, 1];

impl Chunk {
    /// Converts a chunk whose units follow their lengths, given the encoder's `AVCDecoderConfigurationRecord`. Any other chunk
    /// stays as it is.
    pub fn convert_to_annex_b(&mut self, record: &[u8]) {
        if let Some(bytes) = converted(self, record) {
            self.bytes = bytes;
        }
    }
}

fn converted(chunk: &Chunk, record: &[u8]) -> Option<Vec<u8>> {
    let mut sets = record.get(5..)?;
    let mut units = &chunk.bytes[..];
    let mut stream = Vec::new();
    if chunk.is_key {
        // The sequence and the picture parameter sets each follow their number, of five and eight bits.
        for mask in [0x1f, 0xff] {
            for _ in 0..sets.split_off_first()? & mask {
                move_unit(&mut sets, 2, &mut stream)?;
            }
        }
    }
    while !units.is_empty() {
        move_unit(&mut units, usize::from(record[4] & 3) + 1, &mut stream)?;
    }
    Some(stream)
}

fn move_unit(from: &mut &[u8], length_bytes: usize, to: &mut Vec<u8>) -> Option<()> {
    let length = from
        .split_off(..length_bytes)?
        .iter()
        .fold(0, |high, low| high << 8 | usize::from(*low));
    to.extend(START_CODE);
    to.extend(from.split_off(..length)?);
    Some(())
}
