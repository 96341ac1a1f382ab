//! Shows how far a long command is: a bar on a terminal, elsewhere a line now and then.
#![expect(clippy::disallowed_types, reason = "commands have a clock and a terminal")]

use std::io::IsTerminal;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

use indicatif::{ProgressBar, ProgressStyle};

use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::{complain, complain_lines};

/// The bar or the line of one command, on standard error.
pub struct ProgressLine {
    bar: Option<ProgressBar>,
    began: Instant,
    printed: AtomicU64,
    seconds_between_lines: f64,
}

impl ProgressLine {
    /// `template` is the text of the bar.
    pub fn new(template: &str, detail: Detail) -> ProgressLine {
        let style = ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_bar());
        let bar = std::io::stderr().is_terminal().then(|| ProgressBar::new(0).with_style(style));
        // A terminal whose type is unknown or `dumb` shows no bar.
        let bar = bar.filter(|bar| !bar.is_hidden());
        // Some build servers end a job that prints nothing for ten minutes.
        let seconds_between_lines = if detail == Detail::Verbose { 5.0 } else { 300.0 };
        ProgressLine { bar, began: Instant::now(), printed: AtomicU64::new(0), seconds_between_lines }
    }

    /// Seconds since the beginning; never zero.
    pub fn seconds(&self) -> f64 {
        self.began.elapsed().as_secs_f64().max(1e-3)
    }

    /// So much is done. `counted` says it in words where there is no bar.
    pub fn show(&self, (done, total): (u64, u64), counted: &str, message: String) {
        if let Some(bar) = &self.bar {
            bar.set_length(total);
            bar.set_position(done);
            return bar.set_message(message);
        }
        let slot = (self.seconds() / self.seconds_between_lines) as u64;
        if self.printed.fetch_max(slot, Ordering::Relaxed) < slot {
            complain(format_args!("{counted}  {message}"));
        }
    }

    /// Writes lines above the bar.
    pub(crate) fn print(&self, text: &str) {
        match &self.bar {
            Some(bar) => bar.suspend(|| complain_lines(text)),
            None => complain_lines(text),
        }
    }

    /// Takes the bar away.
    pub fn clear(&self) {
        if let Some(bar) = &self.bar {
            bar.finish_and_clear();
        }
    }
}
