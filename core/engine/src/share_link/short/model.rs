//! Predicts the next bit of a scenario by context mixing, as the PAQ compressors do.
//!
//! 1. Each *context*, such as the last two bytes or the current word, selects a *state* in a hash table. A state counts
//!    the zeros and ones that have followed this context.
//! 2. A learned table turns each state into a probability. The `matcher` adds a prediction of its own.
//! 3. The *mixer* converts these probabilities to logits (`stretch`), sums them with weights, and converts the sum back
//!    (`squash`).
//! 4. The actual bit updates the weights, the tables and the states.
//!
//! All numbers are fixed-point, so all machines get the same result. Probabilities have 16 fractional bits, but only 12
//! inside the mixer. Logits have 8, and weights 16.
//!
//! The model is part of the form `s2.`. Any change of its predictions makes existing links unreadable. The tests with
//! golden links of version 2 detect this.

mod contexts;
mod matcher;

use alloc::vec;
use alloc::vec::Vec;

use self::contexts::{CONTEXTS, History, MAX_ORDER};
use self::matcher::Matcher;
use super::coder::Coder;

/// The mixer has an input for each context, and then these two.
const MATCH_INPUT: usize = CONTEXTS;
const BIAS_INPUT: usize = CONTEXTS + 1;
const INPUTS: usize = CONTEXTS + 2;
/// The constant input: a logit of 1.
const BIAS: i32 = 256;

/// A set of weights is chosen by the mode (statements or prose), the length class of the match, and the highest order
/// whose context has occurred before.
const WEIGHT_SETS: usize = MODES * MATCH_CLASSES * ORDERS;
const MODES: usize = 2;
const MATCH_CLASSES: usize = 4;
const ORDERS: usize = MAX_ORDER + 1;

const WEIGHT_BITS: u32 = 16;
const INITIAL_WEIGHT: i32 = 20_000;
/// The rate at which weights learn is `RATE / 2^RATE_BITS`.
const RATE: i32 = 5;
const RATE_BITS: u32 = 14;
const STATE_SLOWNESS: u32 = 6;

/// The fractional bits of a probability in the mixer, and the further bits of all other probabilities.
const MIXER_BITS: u32 = 12;
const EXTRA_BITS: u32 = 4;
const MAX_LOGIT: i32 = 2047;
/// The minimum distance of a prediction from certainty.
const MARGIN: i32 = 24;

/// A check byte of the context's hash, and a binary tree of 15 states for the four bits of a nibble.
type Bucket = [u8; 16];
const BUCKET_INDEX_BITS: u32 = 17;
const NIBBLE_BITS: u32 = 4;

/// The state of the model after the text so far.
#[derive(Clone)]
pub struct Model {
    stretch_table: Vec<i16>,
    buckets: Vec<Bucket>,
    /// For each mode and context, the probability of a one in each state.
    probabilities: Vec<[u16; 256]>,
    weights: Vec<[i32; INPUTS]>,
    history: History,
    matcher: Matcher,

    /// A one, followed by the bits of the current byte so far.
    partial_byte: u32,
    /// The bucket of each context for the current nibble.
    bucket_indexes: [usize; CONTEXTS],

    /// The mixer's inputs, weights and result, which `predict` leaves for `learn`.
    inputs: [i32; INPUTS],
    weight_set: usize,
    mixed: i32,
}

impl Model {
    pub fn new() -> Model {
        // (ones + 0.4) / (zeros + ones + 0.8)
        let initial_probability = |state: usize| {
            let (zeros, ones) = counts(state);
            ((ones * 10 + 4) * 65_535 / ((zeros + ones) * 10 + 8)) as u16
        };

        let mut model = Model {
            stretch_table: stretch_table(),
            buckets: vec![Bucket::default(); 1 << BUCKET_INDEX_BITS],
            probabilities: vec![core::array::from_fn(initial_probability); MODES * CONTEXTS],
            weights: vec![[INITIAL_WEIGHT; INPUTS]; WEIGHT_SETS],
            history: History::default(),
            matcher: Matcher::new(),
            partial_byte: 1,
            bucket_indexes: [0; CONTEXTS],
            inputs: [0; INPUTS],
            weight_set: 0,
            mixed: 0,
        };
        model.find_buckets();
        model
    }

    /// Codes a byte and returns it. A reader ignores `byte`.
    pub fn code(&mut self, coder: &mut dyn Coder, byte: u8) -> u8 {
        for shift in (0..u8::BITS).rev() {
            let probability = self.predict();
            let bit = coder.bit(byte >> shift & 1 == 1, probability);
            self.learn(bit);

            self.partial_byte = self.partial_byte << 1 | u32::from(bit);
            if shift == NIBBLE_BITS {
                self.find_buckets();
            }
        }

        let byte = self.partial_byte as u8;
        self.history.push(byte);
        self.matcher.advance(&self.history.bytes);
        self.partial_byte = 1;
        self.find_buckets();
        byte
    }

    /// Finds the buckets for the next nibble.
    fn find_buckets(&mut self) {
        const SALT: u32 = 0x0100_0193;

        for (n, context) in self.history.contexts().into_iter().enumerate() {
            let key = hash(context.wrapping_add(n as u32 * SALT), self.partial_byte);
            let index = (key >> (u32::BITS - BUCKET_INDEX_BITS)) as usize;
            self.bucket_indexes[n] = index;

            // After a collision, the new context takes the bucket over.
            let bucket = &mut self.buckets[index];
            let check_byte = key as u8 | 1;
            if bucket[0] != check_byte {
                *bucket = Bucket::default();
                bucket[0] = check_byte;
            }
        }
    }

    /// Returns the index of the current state in each bucket: a one, followed by the bits of the nibble so far.
    fn node(&self) -> usize {
        let leading_one = 1 << (self.partial_byte.ilog2() % NIBBLE_BITS);
        (leading_one | (self.partial_byte & (leading_one - 1))) as usize
    }

    /// Returns the probability that the next bit is a one.
    fn predict(&mut self) -> u32 {
        let mode = usize::from(self.history.is_prose);
        let order = self.set_context_inputs(mode);
        let match_class = self.set_match_input();
        self.inputs[BIAS_INPUT] = BIAS;

        self.weight_set = (mode * MATCH_CLASSES + match_class) * ORDERS + order;
        let weighted = self.weights[self.weight_set].iter().zip(self.inputs);
        let sum: i64 = weighted.map(|(weight, input)| i64::from(*weight) * i64::from(input)).sum();
        let logit = (sum >> WEIGHT_BITS).clamp((-MAX_LOGIT).into(), MAX_LOGIT.into());

        self.mixed = squash(logit as i32);
        (self.mixed << EXTRA_BITS).clamp(MARGIN, 65_536 - MARGIN) as u32
    }

    /// Sets the input of each context. Returns the highest order whose context has occurred before.
    fn set_context_inputs(&mut self, mode: usize) -> usize {
        let node = self.node();
        let tables = &self.probabilities[mode * CONTEXTS..];

        let mut order = 0;
        for (n, (bucket, probabilities)) in self.bucket_indexes.into_iter().zip(tables).enumerate() {
            let state = usize::from(self.buckets[bucket][node]);
            let has_occurred = state > 0;
            self.inputs[n] = if has_occurred { self.stretch(probabilities[state]) } else { 0 };
            if has_occurred && n <= MAX_ORDER {
                order = n;
            }
        }
        order
    }

    /// Sets the input of the matcher. Returns the length class of the match, which is 0 without one.
    fn set_match_input(&mut self) -> usize {
        let Some((expects_one, hit_rate)) = self.matcher.predict(self.partial_byte) else {
            self.inputs[MATCH_INPUT] = 0;
            return 0;
        };

        let confidence = self.stretch(hit_rate);
        self.inputs[MATCH_INPUT] = if expects_one { confidence } else { -confidence };
        match self.matcher.length {
            0..10 => 1,
            10..20 => 2,
            _ => 3,
        }
    }

    fn stretch(&self, probability: u16) -> i32 {
        i32::from(self.stretch_table[usize::from(probability >> EXTRA_BITS)])
    }

    fn learn(&mut self, bit: bool) {
        // One rounded step of gradient descent. The number of bits in a link is limited, so no weight overflows.
        let error = (i32::from(bit) << MIXER_BITS) - self.mixed;
        let step = error * RATE;
        for (weight, input) in self.weights[self.weight_set].iter_mut().zip(self.inputs) {
            *weight += (input * step + (1 << (RATE_BITS - 1))) >> RATE_BITS;
        }

        let node = self.node();
        let tables = &mut self.probabilities[usize::from(self.history.is_prose) * CONTEXTS..];
        let next_states = &NEXT_STATES[usize::from(bit)];
        for (bucket, probabilities) in self.bucket_indexes.into_iter().zip(tables) {
            let state = &mut self.buckets[bucket][node];
            if *state > 0 {
                adapt(&mut probabilities[usize::from(*state)], bit, STATE_SLOWNESS);
            }
            *state = next_states[usize::from(*state)];
        }

        self.matcher.learn(self.partial_byte, bit);
    }
}

/// Returns the zeros and the ones of a state, which has a nibble for each.
const fn counts(state: usize) -> (usize, usize) {
    (state >> NIBBLE_BITS, state & 0xF)
}

/// The next state for each bit and state. The count of the other bit is discounted, so that recent bits weigh more.
const NEXT_STATES: [[u8; 256]; 2] = {
    const DISCOUNTED: [u8; 16] = [0, 1, 2, 2, 3, 3, 3, 4, 4, 4, 4, 5, 5, 5, 5, 5];
    const fn incremented(count: usize) -> u8 {
        if count < 0xF { count as u8 + 1 } else { 0xF }
    }

    let mut next = [[0; 256]; 2];
    let mut state = 0;
    while state < 256 {
        let (zeros, ones) = counts(state);
        next[0][state] = incremented(zeros) << NIBBLE_BITS | DISCOUNTED[ones];
        next[1][state] = DISCOUNTED[zeros] << NIBBLE_BITS | incremented(ones);
        state += 1;
    }
    next
};

/// Moves a probability towards the actual bit, by `1 / 2^slowness` of the distance.
pub fn adapt(probability: &mut u16, bit: bool, slowness: u32) {
    let current = i32::from(*probability);
    let goal = if bit { 65_535 } else { 0 };
    *probability = (current + ((goal - current) >> slowness)) as u16;
}

/// Returns `4096 / (1 + exp(-logit / 256))` for a logit within [`MAX_LOGIT`], by linear interpolation.
fn squash(logit: i32) -> i32 {
    /// The results from -2048 to 2048.
    const SAMPLES: [i32; 33] = [
        1, 2, 3, 6, 10, 16, 27, 45, 73, 120, 194, 310, 488, 747, 1101, 1546, 2047, 2549, 2994, 3348, 3607, 3785, 3901,
        3975, 4022, 4050, 4068, 4079, 4085, 4089, 4092, 4093, 4094,
    ];
    const SPACING: i32 = 128;

    let offset = logit + MAX_LOGIT + 1;
    let below = (offset / SPACING) as usize;
    let distance = offset % SPACING;
    (SAMPLES[below] * (SPACING - distance) + SAMPLES[below + 1] * distance + SPACING / 2) / SPACING
}

/// Returns the inverse of [`squash`]: for each probability, the lowest logit that reaches it.
fn stretch_table() -> Vec<i16> {
    let mut table = vec![MAX_LOGIT as i16; 1 << MIXER_BITS];
    let mut filled = 0;
    for logit in -MAX_LOGIT..=MAX_LOGIT {
        let probability = squash(logit) as usize;
        while filled <= probability {
            table[filled] = logit as i16;
            filled += 1;
        }
    }
    table
}

fn hash(a: u32, b: u32) -> u32 {
    let mixed = a.wrapping_mul(0x9E37_79B1) ^ b.wrapping_mul(0x85EB_CA6B);
    mixed ^ (mixed >> 15)
}
