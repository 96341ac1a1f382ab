//! The kit's only unsafe code: it calls the C library, and replaces some of its functions.
//!
//! The linker prefers a function of the program to one of a shared library. So `std` and all crates call the
//! functions below, which ask the kit's safe modules and otherwise go on to the C library.
#![expect(unsafe_code, reason = "the C library has no safe interface")]

use std::fs::File;
use std::os::fd::AsFd;
use std::time::Duration;
use std::{io, mem, slice};

use crate::random;

/// Returns standard output, and sends all later output of others to standard error.
pub fn take_stdout() -> io::Result<File> {
    let stdout = io::stdout().as_fd().try_clone_to_owned()?;
    // SAFETY: both descriptors stay open.
    match unsafe { libc::dup2(libc::STDERR_FILENO, libc::STDOUT_FILENO) } {
        -1 => Err(io::Error::last_os_error()),
        _ => Ok(stdout.into()),
    }
}

/// The CPU time of all threads together.
pub fn cpu_time() -> Duration {
    // SAFETY: a `timespec` consists of integers, and the call writes only to it.
    unsafe {
        let mut time = mem::zeroed();
        libc::clock_gettime(libc::CLOCK_PROCESS_CPUTIME_ID, &mut time);
        duration(time)
    }
}

fn duration(time: libc::timespec) -> Duration {
    Duration::new(time.tv_sec as u64, time.tv_nsec as u32)
}

/// The custom backend of `getrandom` 0.3 and 0.4.
#[unsafe(no_mangle)]
unsafe extern "Rust" fn __getrandom_v03_custom(buffer: *mut u8, length: usize) -> Result<(), getrandom::Error> {
    // SAFETY: `getrandom` passes `length` writable bytes.
    unsafe { fill(buffer, length) };
    Ok(())
}

/// Returns `length`. With a length of 0, the buffer may be null.
unsafe fn fill(buffer: *mut u8, length: usize) -> usize {
    if length > 0 {
        // SAFETY: the caller passes `length` writable bytes, and they are initialised before the slice is made.
        random::fill(unsafe {
            buffer.write_bytes(0, length);
            slice::from_raw_parts_mut(buffer, length)
        });
    }
    length
}

#[cfg(all(target_os = "linux", target_env = "gnu", target_pointer_width = "64", not(target_feature = "crt-static")))]
mod replaced {
    use std::sync::atomic::{AtomicPtr, Ordering};
    use std::{mem, ptr, slice};

    use libc::{c_int, c_long, c_uint, c_void, clockid_t, time_t, timespec, timeval};

    use super::{duration, fill};
    use crate::{clock, log_lines, unsupported};

    /// Defines C functions. If a body gives `None`, the C library's function of that name is called.
    macro_rules! replace {
        ($(fn $name:ident($($argument:ident: $kind:ty),*) -> $result:ty $body:block)*) => {$(
            #[unsafe(no_mangle)]
            unsafe extern "C" fn $name($($argument: $kind),*) -> $result {
                // A lock would call `syscall`.
                static ORIGINAL: AtomicPtr<c_void> = AtomicPtr::new(ptr::null_mut());
                type Original = unsafe extern "C" fn($($kind),*) -> $result;
                // SAFETY: a body uses pointers only as the C function does. glibc has that function, with this signature.
                unsafe {
                    let result: Option<$result> = $body;
                    result.unwrap_or_else(|| {
                        if ORIGINAL.load(Ordering::Acquire).is_null() {
                            let name = concat!(stringify!($name), "\0").as_ptr().cast();
                            ORIGINAL.store(libc::dlsym(libc::RTLD_NEXT, name), Ordering::Release);
                        }
                        mem::transmute::<*mut c_void, Original>(ORIGINAL.load(Ordering::Acquire))($($argument),*)
                    })
                }
            }
        )*};
    }

    replace! {
        fn getrandom(buffer: *mut u8, length: usize, flags: c_uint) -> isize {
            Some(fill(buffer, length) as isize)
        }

        fn getentropy(buffer: *mut u8, length: usize) -> c_int {
            // The C library refuses more.
            (length <= 256).then(|| {
                fill(buffer, length);
                0
            })
        }

        // In C it is variadic, and passes on six arguments however many it got.
        fn syscall(number: c_long, a: usize, b: usize, c: usize, d: usize, e: usize, f: usize) -> c_long {
            let operation = b as c_int & libc::FUTEX_CMD_MASK;
            if number == libc::SYS_futex && matches!(operation, libc::FUTEX_WAIT | libc::FUTEX_WAIT_BITSET) && d != 0 {
                unsupported::refuse("blocks its thread with a timeout", "`tokio::sync` and `tokio::time`");
            }
            (number == libc::SYS_getrandom).then(|| fill(a as *mut u8, b) as c_long)
        }

        fn clock_gettime(id: clockid_t, time: *mut timespec) -> c_int {
            let is_cpu_time = matches!(id, ..0 | libc::CLOCK_PROCESS_CPUTIME_ID | libc::CLOCK_THREAD_CPUTIME_ID);
            clock::read().filter(|_| !is_cpu_time).map(|now| {
                time.write(timespec { tv_sec: now.as_secs() as time_t, tv_nsec: now.subsec_nanos().into() });
                0
            })
        }

        fn gettimeofday(time: *mut timeval, zone: *mut c_void) -> c_int {
            clock::read().filter(|_| !time.is_null()).map(|now| {
                time.write(timeval { tv_sec: now.as_secs() as time_t, tv_usec: now.subsec_micros().into() });
                0
            })
        }

        fn time(copy: *mut time_t) -> time_t {
            clock::read().map(|now| {
                copy.as_mut().into_iter().for_each(|copy| *copy = now.as_secs() as time_t);
                now.as_secs() as time_t
            })
        }

        fn nanosleep(time: *const timespec, rest: *mut timespec) -> c_int {
            clock::read().map(|now| {
                clock::sleep_until(now.saturating_add(duration(*time)));
                0
            })
        }

        fn clock_nanosleep(id: clockid_t, flags: c_int, time: *const timespec, rest: *mut timespec) -> c_int {
            clock::read().map(|now| {
                let time = duration(*time);
                clock::sleep_until(if flags == libc::TIMER_ABSTIME { time } else { now.saturating_add(time) });
                0
            })
        }

        fn write(file: c_int, bytes: *const c_void, length: usize) -> isize {
            let is_printed = file == libc::STDOUT_FILENO && length > 0;
            (is_printed && log_lines::try_print(slice::from_raw_parts(bytes.cast(), length))).then_some(length as isize)
        }

        fn pthread_create(id: *mut c_void, options: *const c_void, start: *const c_void, data: *mut c_void) -> c_int {
            unsupported::refuse("starts a thread", "a task");
            None
        }

        fn socket(domain: c_int, kind: c_int, protocol: c_int) -> c_int {
            unsupported::refuse("opens a real socket", "`kit::network`");
            None
        }
    }
}
