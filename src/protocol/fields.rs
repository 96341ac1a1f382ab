//! Reads the fields of a frame one by one, for the few messages that are decoded without `kafka-protocol`.

/// The rest of a frame whose version is flexible: lengths are compact, and structures end with tagged fields.
///
/// Every method returns `None` if the rest is too short, and takes its field from the rest otherwise.
#[derive(Clone, Copy, Debug)]
pub struct Fields<'a> {
    /// The bytes that were not read yet.
    pub rest: &'a [u8],
}

impl<'a> Fields<'a> {
    /// A number of bytes.
    #[inline]
    pub fn bytes(&mut self, count: usize) -> Option<&'a [u8]> {
        let (field, rest) = self.rest.split_at_checked(count)?;
        self.rest = rest;
        Some(field)
    }

    /// A field of fixed size.
    #[inline]
    pub fn array<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (field, rest) = self.rest.split_first_chunk::<N>()?;
        self.rest = rest;
        Some(*field)
    }

    /// A byte that must have this value.
    #[inline]
    pub fn expect(&mut self, value: u8) -> Option<()> {
        (self.u8()? == value).then_some(())
    }

    /// An unsigned number of one byte.
    #[inline]
    pub fn u8(&mut self) -> Option<u8> {
        self.array().map(|[byte]| byte)
    }

    /// A number of two bytes.
    #[inline]
    pub fn i16(&mut self) -> Option<i16> {
        self.array().map(i16::from_be_bytes)
    }

    /// A number of four bytes.
    #[inline]
    pub fn i32(&mut self) -> Option<i32> {
        self.array().map(i32::from_be_bytes)
    }

    /// A number of eight bytes.
    #[inline]
    pub fn i64(&mut self) -> Option<i64> {
        self.array().map(i64::from_be_bytes)
    }

    /// An unsigned number of variable length, below 2^28.
    #[inline]
    pub fn varint(&mut self) -> Option<u32> {
        let mut value = 0;
        for shift in [0, 7, 14, 21] {
            let byte = self.u8()?;
            value |= u32::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Some(value);
            }
        }
        None
    }

    /// Bytes or a string after their compact length. `None` also for null.
    #[inline]
    pub fn compact_bytes(&mut self) -> Option<&'a [u8]> {
        let length = self.varint()?.checked_sub(1)?;
        self.bytes(length as usize)
    }

    /// The content of the tagged field 0, if a structure ends here and has it.
    pub(crate) fn first_tag(&mut self) -> Option<Fields<'a>> {
        self.varint().filter(|&count| count > 0)?;
        self.expect(0)?;
        let size = self.varint()?;
        Some(Fields { rest: self.bytes(size as usize)? })
    }

    /// A string after its compact length. `None` also for null.
    #[inline]
    pub fn compact_text(&mut self) -> Option<&'a str> {
        std::str::from_utf8(self.compact_bytes()?).ok()
    }
}

/// A compact string, array or structure that is null. Compact lengths and counts are written as one more than they are.
pub const NULL: u8 = 0;
/// The compact length of an empty string.
pub const EMPTY_TEXT: u8 = 1;
/// The compact count of an empty array.
pub const NO_ELEMENTS: u8 = 1;
/// The compact count of an array with one element.
pub const ONE_ELEMENT: u8 = 2;
/// The end of a structure without tagged fields.
pub const NO_TAGS: u8 = 0;
