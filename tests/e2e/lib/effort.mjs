// The size of a long sweep: a sample by default, and all cases with `THOROUGH=1`, as in `tests/effort`.

const IS_THOROUGH = Number(process.env.THOROUGH ?? 0) > 0;

/**
 * Returns all cases of a sweep in a thorough run, and otherwise each `step`th. With the index of an outer loop as its
 * `turn`, an inner loop takes other cases each time.
 */
export const sample = (cases, step, turn = 0) =>
  IS_THOROUGH ? cases : cases.filter((_, index) => index % step === turn % step);

/** Returns the length of a random test. */
export const count = ({ quick, thorough }) => (IS_THOROUGH ? thorough : quick);
