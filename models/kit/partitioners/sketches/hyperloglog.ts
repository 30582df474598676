/**
 * HyperLogLog: estimates the number of distinct items with a few thousand small registers.
 *
 * Flajolet, Fusy, Gandouet & Meunier, "HyperLogLog: the analysis of a near-optimal cardinality estimation algorithm",
 * AofA 2007, figure 3: each of m = 2^p registers records the longest run of leading zeros among its hashes. The
 * standard error is about 1.04/√m. Small numbers are estimated from the empty registers (linear counting, Whang et al.
 * 1990); near the switch at 2.5 m items, estimates are about 2 % too high (Heule, Nunkesser & Hall, EDBT 2013, §5.2).
 * With 64-bit hashes, large numbers need no correction (§5.1 there).
 */
import { invariant } from '../../../../src/kernel/invariant.js';
import { log } from '../../../../src/kernel/math.js';
import type { Word } from './hashed.js';

/** Linear counting is used while the estimate is at most this multiple of the number of registers. */
const LINEAR_COUNTING_MAX = 2.5;

export interface HyperLogLog {
  readonly precision: number;
  readonly registers: number[];
}

export function create(precision: number): HyperLogLog {
  invariant(precision >= 4 && precision <= 18, 'the precision is between 4 and 18');
  return { precision, registers: new Array<number>(1 << precision).fill(0) };
}

export function add({ precision, registers }: HyperLogLog, { high, low }: Word): void {
  const register = high >>> (32 - precision);
  const rest = (high << precision) >>> 0;
  const zeros = rest !== 0 ? Math.clz32(rest) : 32 - precision + Math.clz32(low);
  registers[register] = Math.max(registers[register]!, zeros + 1);
}

export function estimate({ registers }: HyperLogLog): number {
  const m = registers.length;
  const empty = registers.filter((register) => register === 0).length;
  const sum = registers.reduce((total, register) => total + halved(register), 0);
  const raw = (alpha(m) * m * m) / sum;
  return raw <= LINEAR_COUNTING_MAX * m && empty > 0 ? m * log(m / empty) : raw;
}

/** The sketch for the union of both sets. */
export function merge(a: HyperLogLog, b: HyperLogLog): HyperLogLog {
  invariant(a.precision === b.precision, 'merged sketches have the same precision');
  return { ...a, registers: a.registers.map((register, i) => Math.max(register, b.registers[i]!)) };
}

/** Corrects the bias of the harmonic mean. */
function alpha(m: number): number {
  if (m === 16) return 0.673;
  if (m === 32) return 0.697;
  return m === 64 ? 0.709 : 0.7213 / (1 + 1.079 / m);
}

/** Returns 2 to the power of `-times`. */
function halved(times: number): number {
  let value = 1;
  for (let i = 0; i < times; i++) value /= 2;
  return value;
}
