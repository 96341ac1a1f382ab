//! Makes `rand::rng()` and `getrandom` depend only on the seed of the running node.

use rand::Rng;

use crate::context;

/// The thread's generator takes entropy at its first use. Inside a node, that would make the first world differ.
pub fn install() {
    drop(rand::rng());
}

/// All nodes share the thread's generator, so each step seeds it again.
pub fn reseed() {
    rand::rng().reseed().expect("invariant: the kit's source of entropy never fails");
}

/// The custom backend of `getrandom` 0.3 and 0.4. Outside a node it gives zeros.
#[unsafe(no_mangle)]
unsafe extern "Rust" fn __getrandom_v03_custom(buffer: *mut u8, length: usize) -> Result<(), getrandom::Error> {
    // SAFETY: `getrandom` passes `length` writable bytes, and they are initialised before the slice is made.
    let buffer = unsafe {
        buffer.write_bytes(0, length);
        std::slice::from_raw_parts_mut(buffer, length)
    };
    context::try_with(|context| context.random.fill_bytes(buffer));
    Ok(())
}
