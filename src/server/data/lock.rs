//! A file lock that ends with its value, also while another thread starts a process.

use std::fs::File;

/// A file on which this process holds a lock.
///
/// Closing the file does not end the lock in time. A child process that another thread starts has a copy of each descriptor until
/// its `exec`, and the lock lasts as long as any copy.
#[derive(Debug)]
pub(crate) struct HeldLock(pub File);

impl Drop for HeldLock {
    fn drop(&mut self) {
        // If this fails, the lock still ends with the last descriptor.
        let _ = self.0.unlock();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_of_the_descriptor_does_not_keep_the_lock() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let locked = file.reopen().unwrap();
        locked.try_lock().unwrap();
        let _in_a_child = locked.try_clone().unwrap();
        drop(HeldLock(locked));
        file.reopen().unwrap().try_lock().expect("the lock has ended");
    }
}
