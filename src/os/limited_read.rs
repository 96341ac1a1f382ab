//! Reads a user's file up to a limit, so that a huge or endless file is refused at once.
#![expect(clippy::disallowed_methods, reason = "users' files are read here")]

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// The bytes of a file, which may be a pipe. A larger file is an error of the kind [`io::ErrorKind::FileTooLarge`].
pub(crate) fn read(file: &Path, mebibytes_max: u64) -> io::Result<Vec<u8>> {
    let (bytes_max, mut bytes) = (mebibytes_max.saturating_mul(1 << 20), Vec::new());
    File::open(file)?.take(bytes_max.saturating_add(1)).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > bytes_max {
        let why = format!("found more than {bytes_max} bytes, expected a file of at most {mebibytes_max} MiB");
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, why));
    }
    Ok(bytes)
}
