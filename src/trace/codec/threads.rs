//! Thread dumps as bytes. They come last in a trace.
//!
//! ```text
//!  count ┤ per dump: place │ its JSON as a text ├
//! ```

use crate::trace::codec::{DecodeError, Reader, Writer};
use crate::trace::threads::PlacedDump;

impl Writer {
    pub(super) fn thread_dumps(&mut self, dumps: &[PlacedDump]) {
        self.number(dumps.len() as u64);
        for PlacedDump { place, dump } in dumps {
            self.place(*place);
            self.text(&serde_json::to_string(dump).expect("invariant: all keys are texts"));
        }
    }
}

impl Reader<'_> {
    pub(in crate::trace) fn thread_dumps(&mut self) -> Result<Vec<PlacedDump>, DecodeError> {
        let count = self.number("count of thread dumps")?;
        (0..count).map(|_| self.thread_dump()).collect()
    }

    fn thread_dump(&mut self) -> Result<PlacedDump, DecodeError> {
        let (place, json) = (self.place()?, self.text("thread dump")?);
        let dump = serde_json::from_str(&json).map_err(|error| self.error("thread dump", error.to_string()))?;
        Ok(PlacedDump { place, dump })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::codec::{decode_with_states, write};
    use crate::trace::states::NodeStates;
    use crate::trace::{Event, Place};

    #[test]
    fn dumps_are_read_back_and_no_prefix_of_them_is() {
        let json = r#"{"reason":"overdue","at":9,"waiters":1,"threads":[{"name":"main","awaits":"lock","owner":0}]}"#;
        let dumps = vec![PlacedDump { place: Place::Client(1), dump: serde_json::from_str(json).expect("a dump") }];
        let (states, mut bytes) = (NodeStates { dumps, ..NodeStates::default() }, Vec::new());
        write(0, std::iter::empty::<Event>(), Some(&states), &mut bytes).expect("memory can be written");
        assert_eq!(decode_with_states(&bytes).expect("a trace").1, states);
        assert!((0..bytes.len()).all(|length| decode_with_states(&bytes[..length]).is_err()));
    }
}
