//! Old paths in `protocol`.

impl crate::protocol::Api {
    /// The former name of [`Self::OF_SESSIONS`].
    #[doc(hidden)]
    pub const ALL: [Self; 6] = Self::OF_SESSIONS;

    /// The former name of [`Self::spoken`].
    #[doc(hidden)]
    pub fn versions(self) -> (i16, i16) {
        self.spoken()
    }
}
