//! Reports tasks that panic or never wait.
//!
//! tokio would swallow a panic; here it crashes the node. Tasks that wake each other for ever end it, too.

use std::backtrace::Backtrace;
use std::panic::{self, Location};

use crate::protocol::Output;
use crate::{context, unsupported, watchdog};

pub fn install() {
    let print = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        let place = panic.location().map(place).unwrap_or_default();
        let formatted = panic.payload().downcast_ref().map(String::as_str);
        let message = formatted.or(panic.payload().downcast_ref().copied()).unwrap_or("no message");
        unsupported::on_panic(message);
        let function = function_at(&place).map(|function| format!(" in {function}")).unwrap_or_default();
        let text = format!("panic{function} at {place}: {message}");
        context::try_with(|context| context.emit(Output::Crashed { text: &text }));
        print(panic);
    }));
}

pub fn on_endless_step(polls: usize) {
    let place = watchdog::running_task().map(place).unwrap_or_default();
    let text = format!("the tasks do not wait after {polls} polls; the last one was spawned at {place}");
    context::emit(Output::Spins { text: &text });
}

/// The function on the stack that has this place. `None` without debug information: the symbols alone would name the
/// function into which it was inlined, and any edit can change that.
fn function_at(place: &str) -> Option<String> {
    let (stack, place) = (Backtrace::force_capture().to_string(), format!("/{place}:"));
    let (frame, _) = stack.lines().zip(stack.lines().skip(1)).find(|(_, source)| source.contains(&place))?;
    // The body of an async function is a closure.
    let function = frame.split_once(": ")?.1.split("::{").next()?;
    function.contains("::").then(|| function.to_owned())
}

/// File and line, from the crate's folder on, so that the text is the same on every machine.
pub fn place(location: &Location) -> String {
    let file = location.file();
    let start = file.rfind("/src/").and_then(|end| file[..end].rfind('/')).map_or(0, |slash| slash + 1);
    format!("{}:{}", &file[start..], location.line())
}
