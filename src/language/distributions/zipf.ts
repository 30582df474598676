/**
 * The Zipf distribution, which models the popularity of keys. Rank i has a probability proportional to (i + 1)^-exponent.
 *
 * The first ranks have a table. The others are sampled by inverting the integral of x^-exponent, as in rejection-inversion
 * (W. Hörmann & G. Derflinger, ACM TOMACS 6, 1996). Beyond the table, that method would reject fewer than one draw in
 * 10^8 for exponents up to 5. The test is therefore left out, and each key takes exactly one random number.
 */
import { expm1, log1p, pow } from '../../kernel/math.js';
import type { Law } from './law.js';

/** A table of this size stays in the cache of the processor. */
const TABLE_MAX = 16_384;
/** Maximum size of the index into the cumulative table. */
const GUIDE_CELLS_MAX = 4096;

/** Time and memory do not grow with `count` beyond the table. */
export function zipfLaw(count: number, exponent: number): Pick<Law, 'quantile' | 'below'> {
  const size = Math.min(count, TABLE_MAX);
  const sums = partialSums(size, exponent);
  const tail = tailAfter(size, exponent);
  const total = sums[size - 1]! + tail.weightOf(count - size);
  const cumulative = sums.map((sum) => sum / total);
  const head = cumulative[size - 1]!;
  const inTable = searchIn(cumulative);
  return {
    quantile: (u) =>
      u < head ? inTable(u) : Math.min(count - 1, size + Math.floor(tail.ranksWith((u - head) * total))),
    below(x) {
      if (x < 0 || x >= count - 1) return Number(x >= 0);
      return x < size ? cumulative[Math.floor(x)]! : head + tail.weightOf(Math.floor(x) + 1 - size) / total;
    },
  };
}

function partialSums(count: number, exponent: number): Float64Array {
  const sums = new Float64Array(count);
  for (let rank = 0, sum = 0; rank < count; rank++) {
    sum += pow(rank + 1, -exponent);
    sums[rank] = sum;
  }
  return sums;
}

/** The total weight of a number of ranks after the first `size`, and its inverse. */
function tailAfter(size: number, exponent: number) {
  const start = size + 0.5;
  const power = 1 - exponent;
  const scale = pow(start, power);
  return {
    weightOf(ranks: number): number {
      const length = log1p(ranks / start);
      return scale * (power === 0 ? length : expm1(power * length) / power);
    },
    ranksWith(weight: number): number {
      const share = weight / scale;
      return start * expm1(power === 0 ? share : log1p(Math.max(-1, power * share)) / power);
    },
  };
}

/**
 * Inversion by binary search in the cumulative table. An index by the leading part of u keeps the search short for all
 * ranks (H.-C. Chen & Y. Asau, "On generating random variates from an empirical distribution", AIIE Transactions 6,
 * 1974).
 */
function searchIn(cumulative: Float64Array): (u: number) => number {
  const cells = Math.min(cumulative.length, GUIDE_CELLS_MAX);
  const guide = new Int32Array(cells + 1);
  for (let cell = 0, rank = 0; cell <= cells; cell++) {
    while (rank < cumulative.length - 1 && cumulative[rank]! <= cell / cells) rank++;
    guide[cell] = rank;
  }
  const widest = guide.reduce((most, rank, cell) => Math.max(most, rank - (guide[cell - 1] ?? rank)), 1);
  const firstStep = 1 << (31 - Math.clz32(widest));
  const padded = new Float64Array(cumulative.length + 2 * firstStep).fill(Infinity);
  padded.set(cumulative);
  return (u) => {
    let low = guide[(u * cells) | 0]!;
    // Every search takes the same steps without a branch, so that the processor can overlap several of them.
    for (let step = firstStep; step > 0; step >>= 1) low += step * +(padded[low + step - 1]! <= u);
    return low;
  };
}
