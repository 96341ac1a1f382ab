//! `kraftbed sweeps`: one sweep after another, with the same processes of cores. The tests of a Kafka application call it.
//!
//! Each line of standard input has the arguments of one `sweep`, with NUL between two words. After the output of that sweep,
//! standard error gets a line of NUL and the exit code. No other output has a NUL. The end of the input counts as SIGTERM, so
//! that a caller which is killed leaves no process behind.
#![expect(clippy::disallowed_methods, reason = "one thread waits for the input")]

use std::error::Error;
use std::io::{Write, stderr, stdin};
use std::sync::mpsc::channel;
use std::time::Duration;

use clap::Parser;
use signal_hook::consts::SIGTERM;
use signal_hook::low_level::raise;

use crate::campaign::store::results;
use crate::cli::shared::progress;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::complain_lines;
use crate::cli::simulate::sweep;
use crate::cli::simulate::sweep_log::Caller;
use crate::outcome::Exit;

#[derive(Parser)]
#[command(name = "kraftbed sweep", no_binary_name = true)]
struct Line {
    #[command(flatten)]
    sweep: sweep::Arguments,
}

type Ended = Result<Exit, Box<dyn Error>>;

/// Runs it. `conclude` prints the warnings and the error of a sweep.
pub(crate) fn run(conclude: fn(Ended) -> Exit) -> Ended {
    results::silence_panics();
    let (interrupted, (sender, lines)) = (Interrupted::catch()?, channel());
    // The channel stays open after the end of the input, so that the loop goes on to wait.
    let of_reader = sender.clone();
    std::thread::spawn(move || {
        stdin().lines().map_while(Result::ok).for_each(|line| drop(of_reader.send(line)));
        raise(SIGTERM)
    });
    let mut idle = progress::pause();
    loop {
        if let Some(exit) = interrupted.exit() {
            return Ok(exit);
        }
        let Ok(line) = lines.recv_timeout(SIGNAL_INTERVAL) else { continue };
        progress::restart_clock();
        drop(idle);
        let exit = match Line::try_parse_from(line.split('\0')) {
            Ok(line) => conclude(sweep::run_for(Caller::Test, &line.sweep, &interrupted)),
            Err(error) => {
                complain_lines(error);
                Exit::Usage
            }
        };
        idle = progress::pause();
        writeln!(stderr(), "\0{}", exit.code())?;
    }
}

/// Between two sweeps, the command looks for a signal at this interval.
const SIGNAL_INTERVAL: Duration = Duration::from_millis(100);
