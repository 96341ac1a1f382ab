//! Broker events as bytes. They follow the courses in a trace.
//!
//! ```text
//!  count ┤ per broker event: event │ place │ its JSON as a text ├
//! ```

use crate::trace::EventId;
use crate::trace::brokers::PlacedBrokerEvent;
use crate::trace::codec::{DecodeError, Reader, Writer};

impl Writer {
    pub(super) fn broker_events(&mut self, events: &[PlacedBrokerEvent]) {
        self.number(events.len() as u64);
        for PlacedBrokerEvent { event, place, what } in events {
            self.number(event.0);
            self.place(*place);
            self.text(&serde_json::to_string(what).expect("invariant: all keys are texts"));
        }
    }
}

impl Reader<'_> {
    pub(in crate::trace) fn broker_events(&mut self) -> Result<Vec<PlacedBrokerEvent>, DecodeError> {
        let count = self.number("count of broker events")?;
        (0..count).map(|_| self.broker_event()).collect()
    }

    fn broker_event(&mut self) -> Result<PlacedBrokerEvent, DecodeError> {
        let (event, place, json) = (EventId(self.number("event id")?), self.place()?, self.text("broker event")?);
        let what = serde_json::from_str(&json).map_err(|error| self.error("broker event", error.to_string()))?;
        Ok(PlacedBrokerEvent { event, place, what })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::codec::{decode_with_states, write};
    use crate::trace::states::NodeStates;
    use crate::trace::{Event, Place};

    #[test]
    fn broker_events_are_read_back_and_no_prefix_of_them_is() {
        let json =
            r#"{"event":"appended","partition":"t-0","offset":5,"epoch":1,"records":[[5,"9"]],"about":[{"value":9}]}"#;
        let what = serde_json::from_str(json).expect("a broker event");
        let brokers = vec![PlacedBrokerEvent { event: EventId(7), place: Place::Node(1), what }];
        let (states, mut bytes) = (NodeStates { brokers, ..NodeStates::default() }, Vec::new());
        write(0, std::iter::empty::<Event>(), Some(&states), &mut bytes).expect("memory can be written");
        assert_eq!(decode_with_states(&bytes).expect("a trace").1, states);
        assert!((0..bytes.len()).all(|length| decode_with_states(&bytes[..length]).is_err()));
    }
}
