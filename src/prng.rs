//! Random integers from a seed.
//!
//! Every link, disk, client and start of a node has its own stream of ChaCha8, so an additional draw in one place changes no
//! draw elsewhere. The distributions are written here and never change, because a seed must give the same run for years.
//! Libraries may change theirs in a minor release.
//!
//! [`Prng`] also implements the traits of the crate `rand`, so that code outside the simulator can draw from it with
//! `rand`'s distributions.

use std::convert::Infallible;
use std::ops::Range;

use rand::{Rng, SeedableRng, TryRng};
use rand_chacha::ChaCha8Rng;

/// One stream of random integers.
#[derive(Clone, Debug)]
pub struct Prng {
    stream: ChaCha8Rng,
    /// Changes every word, in a branch of a simulated run; 0 changes none.
    salt: u64,
}

impl Prng {
    /// The stream `stream` of `seed`.
    pub fn new(seed: u64, stream: u64) -> Prng {
        let mut key = [0u8; 32];
        key[..8].copy_from_slice(&seed.to_le_bytes());
        let mut chacha = ChaCha8Rng::from_seed(key);
        chacha.set_stream(stream);
        Prng { stream: chacha, salt: 0 }
    }

    /// From here on, each word is another one for each salt. The stream advances as without a salt.
    pub(crate) fn set_salt(&mut self, salt: u64) {
        self.salt = salt;
    }

    /// Grows with each draw.
    pub(crate) fn position(&self) -> u128 {
        self.stream.get_word_pos()
    }

    /// 64 random bits.
    #[inline]
    pub fn word(&mut self) -> u64 {
        let word = self.stream.next_u64();
        if self.salt == 0 { word } else { salted(word, self.salt) }
    }

    /// A number below `bound`, which must not be zero. (Lemire's multiply-and-shift; the bias is below 2⁻³² for the
    /// bounds used here and the cost is one draw, always.)
    pub fn below(&mut self, bound: u64) -> u64 {
        assert!(bound > 0, "no number is below a bound of 0");
        ((u128::from(self.word()) * u128::from(bound)) >> 64) as u64
    }

    /// A number in the range, which must not be empty.
    pub fn range(&mut self, range: Range<u64>) -> u64 {
        range.start + self.below(range.end - range.start)
    }

    /// True `numerator` times in `denominator`.
    pub fn chance(&mut self, numerator: u64, denominator: u64) -> bool {
        self.below(denominator) < numerator
    }

    /// One element of a slice that is not empty.
    pub fn pick<'a, T>(&mut self, from: &'a [T]) -> &'a T {
        &from[self.below(from.len() as u64) as usize]
    }

    /// Puts a slice in random order (Fisher and Yates).
    pub fn shuffle<T>(&mut self, slice: &mut [T]) {
        for last in (1..slice.len()).rev() {
            slice.swap(last, self.below(last as u64 + 1) as usize);
        }
    }
}

/// A word that is independent of this one, and of those with other salts.
#[cold]
fn salted(word: u64, salt: u64) -> u64 {
    // The finalizer of SplitMix64, whose every output bit depends on every input bit.
    let mixed = word ^ salt.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let mixed = (mixed ^ mixed >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    mixed ^ mixed >> 31
}

/// With this, [`Prng`] is a [`rand::Rng`]. 32 bits are the lower half of a word, so that they cost one draw too.
impl TryRng for Prng {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        Ok(self.word() as u32)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        Ok(self.word())
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        for chunk in bytes.chunks_mut(8) {
            let word = self.word().to_le_bytes();
            chunk.copy_from_slice(&word[..chunk.len()]);
        }
        Ok(())
    }
}

impl SeedableRng for Prng {
    type Seed = [u8; 32];

    fn from_seed(seed: [u8; 32]) -> Prng {
        Prng { stream: ChaCha8Rng::from_seed(seed), salt: 0 }
    }

    /// Stream 0 of the seed, as [`Prng::new`] has it.
    fn seed_from_u64(seed: u64) -> Prng {
        Prng::new(seed, 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stream_repeats_and_differs_from_others() {
        assert_eq!(Prng::new(1, 2).word(), Prng::new(1, 2).word());
        assert_ne!(Prng::new(1, 2).word(), Prng::new(1, 3).word());
        assert_ne!(Prng::new(1, 2).word(), Prng::new(2, 2).word());
    }

    #[test]
    fn numbers_below_a_bound_reach_all_of_them() {
        let mut prng = Prng::new(7, 0);
        let mut seen = [false; 5];
        for _ in 0..200 {
            seen[prng.below(5) as usize] = true;
        }
        assert_eq!(seen, [true; 5]);
    }

    /// Stored seeds replay only as long as these draws stay.
    #[test]
    fn draws_never_change() {
        let mut prng = Prng::new(7, 3);
        let drawn = [prng.word(), prng.below(1_000_000), prng.range(10..1_000_000), u64::from(prng.chance(1, 2))];
        assert_eq!(drawn, [12_228_748_295_295_190_366, 504_500, 736_054, 1]);
    }

    #[test]
    fn traits_of_rand_draw_the_same_words() {
        let (mut own, mut theirs) = (Prng::new(7, 0), Prng::seed_from_u64(7));
        assert_eq!(theirs.next_u64(), own.word());
        assert_eq!(theirs.next_u32(), own.word() as u32);
        let mut bytes = [0; 11];
        theirs.fill_bytes(&mut bytes);
        assert_eq!(bytes[..8], own.word().to_le_bytes());
        assert_eq!(bytes[8..], own.word().to_le_bytes()[..3]);
        assert_eq!(theirs.word(), own.word());
    }

    #[test]
    fn a_salt_changes_the_words_only_while_it_is_set() {
        let words = |salt| {
            let mut prng = Prng::new(1, 2);
            [0, salt, 0].map(|salt| {
                prng.set_salt(salt);
                prng.word()
            })
        };
        let [plain, one, other] = [0, 1, 2].map(words);
        assert_eq!([one[0], one[2]], [plain[0], plain[2]]);
        assert!(one[1] != plain[1] && one[1] != other[1]);
    }
}
