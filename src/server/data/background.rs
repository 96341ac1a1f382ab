//! The thread that raises the recovery point, so that no append waits for the two syncs of a raise.
//!
//! **Invariants**
//! - After the first error the thread carries out nothing more (R9).
#![expect(clippy::disallowed_types, reason = "three threads share the queue")]

use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use mio::Waker;

use crate::log::{BackgroundQueue, FileOp};
use crate::server::data::files::{DataDirectory, FileError};

/// The state that this thread shares with the node's thread and the disk thread.
#[derive(Debug, Default)]
pub(super) struct Background {
    state: Mutex<State>,
    changed: Condvar,
}

/// The raises, and the progress of the thread.
#[derive(Debug, Default)]
struct State {
    queue: BackgroundQueue,
    is_working: bool,
    /// Whether an operation of the ordinary queue waits for the raises.
    is_awaited: bool,
    is_closed: bool,
    error: Option<FileError>,
}

impl Background {
    /// Carries out raises until [`Background::close`] or an error. `waker` interrupts the node's poll after an error.
    pub fn serve(&self, mut directory: DataDirectory, waker: &Waker) {
        while let Some(operation) = self.take() {
            let error = directory.perform(&operation).err();
            directory.take_sync_times().for_each(drop);
            let mut state = self.lock();
            state.is_working = false;
            if error.is_some() {
                (state.is_closed, state.error) = (true, error);
                let _ = waker.wake();
            }
            self.changed.notify_all();
            // The sync of the directory is the last operation of a raise.
            if matches!(operation, FileOp::SyncDirectory(_)) {
                drop(self.changed.wait_timeout_while(state, PAUSE, |state| !state.is_awaited && !state.is_closed));
            }
        }
    }

    /// Hands the operations of a raise to the thread.
    pub fn push(&self, raise: Vec<FileOp>) {
        self.lock().queue.push(raise);
        self.changed.notify_all();
    }

    /// Waits until this operation of the ordinary queue may be carried out.
    pub fn await_turn(&self, operation: &FileOp) -> Result<(), FileError> {
        if !BackgroundQueue::must_finish_before(operation) {
            return Ok(());
        }
        self.lock().is_awaited = true;
        self.changed.notify_all();
        let mut state = self.wait_while(|state| state.is_working || !(state.queue.is_empty() || state.is_closed));
        state.is_awaited = false;
        state.error.take().map_or(Ok(()), Err)
    }

    /// The error that has ended the thread, once.
    pub fn check(&self) -> Result<(), FileError> {
        self.lock().error.take().map_or(Ok(()), Err)
    }

    /// Ends the thread after its present operation.
    pub fn close(&self) {
        self.lock().is_closed = true;
        self.changed.notify_all();
    }

    fn take(&self) -> Option<FileOp> {
        let mut state = self.wait_while(|state| state.queue.is_empty() && !state.is_closed);
        state.is_working = !state.is_closed;
        if state.is_closed { None } else { state.queue.take() }
    }

    fn wait_while(&self, must_wait: impl Fn(&State) -> bool) -> MutexGuard<'_, State> {
        self.changed.wait_while(self.lock(), |state| must_wait(state)).unwrap_or_else(PoisonError::into_inner)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The least time between two raises. They share the disk with the appends, and a busy node asks for a hundred in a second.
const PAUSE: Duration = Duration::from_millis(100);

#[cfg(test)]
#[expect(clippy::disallowed_methods, reason = "a real directory is looked at")]
mod tests {
    use std::{fs, thread};

    use mio::{Poll, Token};

    use super::*;
    use crate::log::FileName;
    use crate::log::file::{Directory, Replaced};

    const TEMPORARY: FileName = FileName::Temporary(Replaced::RecoveryPoint);

    fn write(point: &'static str) -> Vec<FileOp> {
        let (file, bytes) = (TEMPORARY, vec![point.into()]);
        let rename = FileOp::Rename { from: file, to: FileName::RecoveryPoint };
        vec![FileOp::Write { file, at: 0, bytes }, rename, FileOp::SyncDirectory(Directory::Root)]
    }

    /// Runs a test beside the thread. Returns the file of the recovery point after the thread has ended.
    fn beside_thread(test: impl FnOnce(&Background, &mut DataDirectory)) -> String {
        let root = tempfile::tempdir().unwrap();
        let (mut directory, background) = (DataDirectory::open(root.path()).unwrap(), Background::default());
        let (poll, twin) = (Poll::new().unwrap(), directory.twin());
        let waker = Waker::new(poll.registry(), Token(0)).unwrap();
        thread::scope(|scope| {
            scope.spawn(|| background.serve(twin, &waker));
            test(&background, &mut directory);
            background.close();
        });
        fs::read_to_string(root.path().join(FileName::RecoveryPoint.to_string())).unwrap_or_default()
    }

    #[test]
    fn no_raise_overtakes_a_lowering() {
        let last = beside_thread(|background, directory| {
            background.push(write("20"));
            background.await_turn(&write("10")[0]).unwrap();
            // The thread pauses after a raise, so this one still waits when the lowering comes.
            background.push(write("30"));
            background.await_turn(&write("10")[0]).unwrap();
            assert_eq!(fs::read(directory.root().join(FileName::RecoveryPoint.to_string())).unwrap(), b"30");
            directory.perform_all(&write("10")).unwrap();
        });
        assert_eq!(last, "10");
    }

    #[test]
    fn nothing_follows_a_failed_operation() {
        let last = beside_thread(|background, _| {
            background.push([&write("20")[1..2], &write("20")].concat());
            assert_eq!(background.await_turn(&write("10")[0]).unwrap_err().operation, "rename");
        });
        assert_eq!(last, "");
    }
}
