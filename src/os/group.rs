//! A command in a process group of its own, which ends with kraftbed.
//!
//! Ctrl-C reaches kraftbed alone. A hung command does not notice that its input ends, and after SIGKILL kraftbed cannot
//! end it. So the group has a *guard*: a shell that waits for the end of a pipe from kraftbed, and then kills the
//! group.

use std::io;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};

use rustix::process::{Pid, Signal, kill_process_group};

/// The guard of a group. It keeps the group's id from being used again.
#[derive(Debug)]
pub(crate) struct Guard(Child);

impl Guard {
    /// Starts the command as the leader of a new group, and then the guard.
    pub fn start(command: &mut Command) -> io::Result<(Child, Guard)> {
        let mut leader = command.process_group(0).spawn()?;
        let guard = Command::new("sh")
            .args(["-c", "trap '' HUP INT TERM; read line; kill -9 0"])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .process_group(Pid::from_child(&leader).as_raw_pid())
            .spawn()
            .inspect_err(|_| drop(leader.kill().and_then(|()| leader.wait())))?;
        Ok((leader, Guard(guard)))
    }

    /// Kills every process of the group.
    pub fn kill(mut self, leader: &mut Child) {
        let _ = kill_process_group(Pid::from_child(leader), Signal::KILL);
        let _ = (leader.wait(), self.0.wait());
    }
}
