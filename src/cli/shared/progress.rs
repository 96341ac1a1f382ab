//! Shows the [tasks](crate::progress) of a command on standard error: a bar on a terminal, elsewhere a line now and then.
//!
//! A thread of its own does that, so a command is never silent for long, whatever it waits for.
#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "commands have a clock and a terminal")]

use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::thread::{Builder, sleep};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::cli::shared::stdout::complain;
use crate::progress::{NOTICED_AFTER, Status, status};
use crate::text::plain;

/// No progress is shown while such a value exists.
#[must_use]
pub(crate) struct Pause(());

struct Screen {
    bar: Option<ProgressBar>,
    pauses: u32,
    began: Instant,
    /// Without a bar, the next line is due at this time after `began`.
    line_due: Duration,
}

/// Shows progress from here on.
pub(crate) fn start() {
    restart_clock();
    // Without the thread, the command still does its work.
    let _ = Builder::new().name("progress".to_owned()).spawn(show);
}

/// The shown time counts from this moment.
pub(crate) fn restart_clock() {
    let mut screen = screen();
    (screen.began, screen.line_due) = (Instant::now(), FIRST_LINE_AFTER);
}

/// Writes a line of progress at once.
pub(crate) fn write_line() {
    let mut screen = screen();
    screen.line_due = screen.began.elapsed() + BETWEEN_LINES;
    let line = screen.status().words;
    drop(screen);
    complain(format_args!("kraftbed: {line}"));
}

/// Shows no more progress.
pub(crate) fn stop() {
    std::mem::forget(pause());
}

/// Takes the bar away, so that the caller can write to the terminal or ask a question.
pub(crate) fn pause() -> Pause {
    let mut screen = screen();
    screen.pauses += 1;
    screen.bar.take().into_iter().for_each(|bar| bar.finish_and_clear());
    Pause(())
}

impl Drop for Pause {
    fn drop(&mut self) {
        screen().pauses -= 1;
    }
}

fn show() {
    // A pipe has no bar, and neither has a terminal whose type is unknown or `dumb`.
    let has_bar = !ProgressDrawTarget::stderr().is_hidden();
    sleep(NOTICED_AFTER);
    loop {
        sleep(TICK);
        let mut screen = screen();
        if screen.pauses > 0 {
            continue;
        }
        if has_bar {
            screen.draw();
        } else if screen.began.elapsed() >= screen.line_due {
            drop(screen);
            write_line();
        }
    }
}

impl Screen {
    /// Its words begin with the time.
    fn status(&self) -> Status {
        let Status { words, share } = status().unwrap_or(Status { words: "still working".to_owned(), share: None });
        let seconds = self.began.elapsed().as_secs();
        Status { words: format!("[{}:{:02}] {words}", seconds / 60, seconds % 60), share }
    }

    fn draw(&mut self) {
        let Status { words, share } = self.status();
        let template = if share.is_some() { "{bar:10} {wide_msg}" } else { "{wide_msg}" };
        let (bar, (done, total)) = (self.bar.get_or_insert_with(ProgressBar::no_length), share.unwrap_or_default());
        bar.set_style(ProgressStyle::with_template(template).expect("invariant: the template is constant"));
        bar.set_length(total);
        bar.set_position(done);
        bar.set_message(plain::line(words));
    }
}

fn screen() -> MutexGuard<'static, Screen> {
    static SCREEN: LazyLock<Mutex<Screen>> = LazyLock::new(|| {
        Mutex::new(Screen { bar: None, pauses: 0, began: Instant::now(), line_due: FIRST_LINE_AFTER })
    });
    SCREEN.lock().unwrap_or_else(PoisonError::into_inner)
}

const TICK: Duration = Duration::from_millis(200);

const FIRST_LINE_AFTER: Duration = Duration::from_secs(10);

/// The manual promises 30 seconds, also on a busy machine.
const BETWEEN_LINES: Duration = Duration::from_secs(20);
