//! The bytes of numbers, texts and lists, and the macros that lay out structs and enums from them.
//!
//! | type | bytes |
//! |---|---|
//! | an integer | a varint; a signed one in zigzag form |
//! | an option | 0, or 1 and the value |
//! | a list | its length and its items |
//! | a text | 0, its length and its UTF-8; or n for the nth short text that was written in that way |
//! | a struct | its fields |
//! | an enum | its tag and the fields of the variant |

use std::any::type_name;
use std::time::Duration;

use crate::trace::codec::{DecodeError, Reader, Writer};

/// A value that a trace can store. It takes at least one byte, so the length of a list cannot make the reader allocate.
pub(in crate::trace) trait Coded: Sized {
    fn write(&self, writer: &mut Writer);
    fn read(reader: &mut Reader<'_>) -> Result<Self, DecodeError>;
}

/// Implements [`Coded`] for a struct. The fields are stored in the order in which they are listed.
macro_rules! struct_layout {
    ($name:ident $({ $($field:ident),* })? $(($item:ident))?) => {
        impl Coded for $name {
            fn write(&self, writer: &mut Writer) {
                let $name $({ $($field),* })? $(($item))? = self;
                $($($field.write(writer);)*)?
                $($item.write(writer);)?
            }

            fn read(reader: &mut Reader<'_>) -> Result<$name, DecodeError> {
                $($(let $field = Coded::read(reader)?;)*)?
                $(let $item = Coded::read(reader)?;)?
                Ok($name $({ $($field),* })? $(($item))?)
            }
        }
    };
}

/// Implements `Coded` for an enum, with the tag of each variant. `what` names the enum in errors.
macro_rules! enum_layout {
    ($name:ident, $what:literal: $($tag:literal => $variant:ident $({ $($field:ident),* })? $(($item:ident))?,)*) => {
        impl Coded for $name {
            fn write(&self, writer: &mut Writer) {
                match self {
                    $($name::$variant $({ $($field),* })? $(($item))? => {
                        writer.number($tag);
                        $($($field.write(writer);)*)?
                        $($item.write(writer);)?
                    })*
                }
            }

            fn read(reader: &mut Reader<'_>) -> Result<$name, DecodeError> {
                match reader.number($what)? {
                    $($tag => {
                        $($(let $field = Coded::read(reader)?;)*)?
                        $(let $item = Coded::read(reader)?;)?
                        Ok($name::$variant $({ $($field),* })? $(($item))?)
                    })*
                    other => Err(reader.error($what, format!("tag {other}"))),
                }
            }
        }
    };
}

pub(super) use {enum_layout, struct_layout};

macro_rules! integer_layout {
    ($wide:ident: $($narrow:ident),*) => {$(
        impl Coded for $narrow {
            fn write(&self, writer: &mut Writer) {
                (*self as $wide).write(writer);
            }

            fn read(reader: &mut Reader<'_>) -> Result<$narrow, DecodeError> {
                let number = $wide::read(reader)?;
                $narrow::try_from(number).map_err(|_| reader.error(type_name::<$narrow>(), number.to_string()))
            }
        }
    )*};
}

integer_layout!(u64: u32, usize);
integer_layout!(i64: i16, i32);

impl Coded for u64 {
    fn write(&self, writer: &mut Writer) {
        writer.number(*self);
    }

    fn read(reader: &mut Reader<'_>) -> Result<u64, DecodeError> {
        reader.number("number")
    }
}

impl Coded for i64 {
    fn write(&self, writer: &mut Writer) {
        writer.difference(0, *self as u64);
    }

    fn read(reader: &mut Reader<'_>) -> Result<i64, DecodeError> {
        Ok(reader.difference(0, "number")? as i64)
    }
}

impl Coded for bool {
    fn write(&self, writer: &mut Writer) {
        writer.number((*self).into());
    }

    fn read(reader: &mut Reader<'_>) -> Result<bool, DecodeError> {
        Ok(reader.optional("flag", |_| Ok(()))?.is_some())
    }
}

impl Coded for Duration {
    fn write(&self, writer: &mut Writer) {
        writer.number(u64::try_from(self.as_nanos()).unwrap_or(u64::MAX));
    }

    fn read(reader: &mut Reader<'_>) -> Result<Duration, DecodeError> {
        reader.number("duration").map(Duration::from_nanos)
    }
}

/// The names of files, APIs and errors come again and again, so each short text is spelled only once.
impl Coded for String {
    fn write(&self, writer: &mut Writer) {
        if let Some(&number) = writer.known_texts.get(self) {
            return writer.number(number);
        }
        writer.tagged_text(0, self);
        let count = writer.known_texts.len();
        if is_remembered(self, count) {
            writer.known_texts.insert(self.clone(), count as u64 + 1);
        }
    }

    fn read(reader: &mut Reader<'_>) -> Result<String, DecodeError> {
        if let Some(index) = usize::read(reader)?.checked_sub(1) {
            let known = reader.known_texts.get(index).cloned();
            return known.ok_or_else(|| reader.error("an earlier text", format!("number {}", index + 1)));
        }
        let text = reader.text("text")?;
        if is_remembered(&text, reader.known_texts.len()) {
            reader.known_texts.push(text.clone());
        }
        Ok(text)
    }
}

/// A fixed word, such as the name of a property. It is always spelled.
impl Coded for &'static str {
    fn write(&self, writer: &mut Writer) {
        writer.text(self);
    }

    fn read(reader: &mut Reader<'_>) -> Result<&'static str, DecodeError> {
        reader.word("word")
    }
}

impl<T: Coded> Coded for Option<T> {
    fn write(&self, writer: &mut Writer) {
        writer.optional(self.as_ref(), |writer, value| T::write(value, writer));
    }

    fn read(reader: &mut Reader<'_>) -> Result<Option<T>, DecodeError> {
        reader.optional("option", T::read)
    }
}

impl<T: Coded> Coded for Box<T> {
    fn write(&self, writer: &mut Writer) {
        T::write(self, writer);
    }

    fn read(reader: &mut Reader<'_>) -> Result<Box<T>, DecodeError> {
        T::read(reader).map(Box::new)
    }
}

impl<T: Coded> Coded for Vec<T> {
    fn write(&self, writer: &mut Writer) {
        writer.number(self.len() as u64);
        self.iter().for_each(|item| item.write(writer));
    }

    fn read(reader: &mut Reader<'_>) -> Result<Vec<T>, DecodeError> {
        let length = reader.number("length of a list")?;
        (0..length).map(|_| T::read(reader)).collect()
    }
}

impl<A: Coded, B: Coded> Coded for (A, B) {
    fn write(&self, writer: &mut Writer) {
        self.0.write(writer);
        self.1.write(writer);
    }

    fn read(reader: &mut Reader<'_>) -> Result<(A, B), DecodeError> {
        Ok((A::read(reader)?, B::read(reader)?))
    }
}

/// Whether later events can refer to this text, after so many others.
fn is_remembered(text: &str, count: usize) -> bool {
    text.len() <= KNOWN_TEXT_BYTES_MAX && count < KNOWN_TEXTS_MAX
}

/// These limits bound the memory of the writer, and the bytes that one byte of a trace can stand for.
const KNOWN_TEXT_BYTES_MAX: usize = 128;
const KNOWN_TEXTS_MAX: usize = 1 << 16;
