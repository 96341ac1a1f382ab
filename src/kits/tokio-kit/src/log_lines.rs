//! Turns a node's standard output, and its events of `tracing` from the level INFO up, into log lines. Spans are ignored.

use std::fmt::Debug;
use std::mem;

use tracing_core::span::{Attributes, Id, Record};
use tracing_core::{Dispatch, Event, Field, Interest, LevelFilter, Metadata, Subscriber, dispatcher};

use crate::context::{self, Context};
use crate::protocol::Output;

/// A subscriber that the adapter has set before stays.
pub fn install() {
    let _ = dispatcher::set_global_default(Dispatch::new(LogLines));
}

/// Takes bytes for standard output, if a node prints them and the simulator wants its log.
pub fn try_print(bytes: &[u8]) -> bool {
    let print = |context: &mut Context| {
        for &byte in bytes {
            if byte == b'\n' {
                let line = mem::take(&mut context.printed);
                context.emit(Output::Log { level: "INFO", text: &String::from_utf8_lossy(&line) });
            } else {
                context.printed.push(byte);
            }
        }
    };
    context::try_with(|context| context.is_logging.then(|| print(context))).flatten().is_some()
}

struct LogLines;

impl Subscriber for LogLines {
    fn max_level_hint(&self) -> Option<LevelFilter> {
        Some(LevelFilter::INFO)
    }

    fn register_callsite(&self, metadata: &'static Metadata) -> Interest {
        if metadata.is_event() { Interest::sometimes() } else { Interest::never() }
    }

    fn enabled(&self, _: &Metadata) -> bool {
        context::try_with(|context| context.is_logging).unwrap_or(false)
    }

    fn event(&self, event: &Event) {
        let mut parts = Vec::new();
        event.record(&mut |field: &Field, value: &dyn Debug| {
            parts.push(if field.name() == "message" { format!("{value:?}") } else { format!("{field}={value:?}") });
        });
        context::emit(Output::Log { level: event.metadata().level().as_str(), text: &parts.join(" ") });
    }

    fn new_span(&self, _: &Attributes) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record) {}
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn enter(&self, _: &Id) {}
    fn exit(&self, _: &Id) {}
}
