/** Very cheap uniform draws in (0, 1), identical for every contender. Not for use in simulations. */
export function xorshift(): () => number {
  let x = 0x9e3779b9 | 0;
  return () => {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    return ((x >>> 0) + 0.5) / 2 ** 32;
  };
}
