//! The courses of lasting faults as bytes. They follow the states in a trace.
//!
//! ```text
//!  count ┤ per course: event │ node │ the nodes of a cut, if any │ time of its beginning │ of its end, if any ├
//! ```

use crate::time::Instant;
use crate::trace::EventId;
use crate::trace::codec::{DecodeError, Reader, Writer};
use crate::trace::states::{Course, NodeSet};

impl Writer {
    pub(super) fn courses(&mut self, courses: &[Course]) {
        self.number(courses.len() as u64);
        for &Course { event, node, cut_from, began_at, ended_at } in courses {
            self.numbers(&[event.0, node.into()]);
            self.optional(cut_from.map(|nodes| nodes.0.into()), Writer::number);
            self.number(began_at.0);
            self.optional(ended_at.map(|at| at.0), Writer::number);
        }
    }
}

impl Reader<'_> {
    pub(in crate::trace) fn courses(&mut self) -> Result<Vec<Course>, DecodeError> {
        let count = self.number("count of faults")?;
        (0..count).map(|_| self.course()).collect()
    }

    fn course(&mut self) -> Result<Course, DecodeError> {
        let (event, node) = (EventId(self.number("event of a fault")?), self.small("node")?);
        let cut_from = self.optional("set of nodes", |reader| reader.small("set of nodes").map(NodeSet))?;
        let began_at = Instant(self.number("time")?);
        let ended_at = self.optional("time", |reader| reader.number("time").map(Instant))?;
        Ok(Course { event, node, cut_from, began_at, ended_at })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::Event;
    use crate::trace::codec::{decode_with_states, write};
    use crate::trace::states::NodeStates;

    #[test]
    fn courses_are_read_back_and_no_prefix_of_them_is() {
        let cut = Course {
            event: EventId(7),
            node: 1,
            cut_from: Some(NodeSet(0b101)),
            began_at: Instant(5),
            ended_at: Some(Instant(900)),
        };
        let courses = vec![cut, Course { cut_from: None, ended_at: None, ..cut }];
        let (states, mut bytes) = (NodeStates { courses, ..NodeStates::default() }, Vec::new());
        write(0, std::iter::empty::<Event>(), Some(&states), &mut bytes).expect("memory can be written");
        assert_eq!(decode_with_states(&bytes).expect("a trace").1, states);
        assert!((0..bytes.len()).all(|length| decode_with_states(&bytes[..length]).is_err()));
    }
}
