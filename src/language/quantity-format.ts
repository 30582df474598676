/** Formats quantities exactly in scenario notation, which `quantity.ts` parses. */

import { inPercent } from '../kernel/text.js';
import type { QuantityKind } from './quantity.js';

type Scale = readonly (readonly [unit: string, size: number])[];

const EXACT_UNITS: Readonly<Record<QuantityKind, Scale>> = {
  duration: [
    ['h', 3600e9],
    ['min', 60e9],
    ['s', 1e9],
    ['ms', 1e6],
    ['us', 1e3],
    ['ns', 1],
  ],
  ratio: [],
  rate: [],
  size: [
    ['GiB', 1024 * 1024 * 1024],
    ['MiB', 1024 * 1024],
    ['KiB', 1024],
    ['B', 1],
  ],
  bandwidth: [
    ['GB/s', 1e9],
    ['MB/s', 1e6],
    ['kB/s', 1e3],
    ['B/s', 1],
  ],
};

export const isQuantityKind = (kind: unknown): kind is QuantityKind =>
  typeof kind === 'string' && Object.hasOwn(EXACT_UNITS, kind);

/** Durations up to this are written in seconds even if they are whole minutes: `60s`, `90s`. */
const SECONDS_UNTIL = 600e9;

/**
 * Formats a quantity exactly in scenario notation. A duration uses the largest unit that divides it, as in `150ms`. A
 * ratio uses percent or ppm if that is exact.
 */
export function notation(kind: QuantityKind, value: number): string {
  if (value === Infinity) return 'unlimited';
  if (kind === 'rate') return `${value}/s`;
  if (kind === 'ratio') return ratioNotation(value);
  for (const [unit, size] of EXACT_UNITS[kind]) {
    if (kind === 'duration' && size >= 60e9 && Math.abs(value) < SECONDS_UNTIL) continue;
    if (Math.abs(value) >= size && Number.isInteger(value / size)) return `${value / size}${unit}`;
  }
  const smallest = { duration: 'ns', size: 'B', bandwidth: 'B/s' }[kind];
  return value === 0 && kind === 'duration' ? '0s' : `${value}${smallest}`;
}

/** Formats a duration exactly in scenario notation: `150ms`. */
export const durationNotation = (ns: number): string => notation('duration', ns);

/** Formats a ratio as an argument of a command: `99.9%`. */
export const percentNotation = (ratio: number): string => `${inPercent(ratio)}%`;

function ratioNotation(value: number): string {
  if (Math.abs(value) >= 1e-4 && Number(`${inPercent(value)}e-2`) === value) return percentNotation(value);
  const ppm = Number((value * 1e6).toPrecision(12));
  return value !== 0 && Math.abs(value) >= 1e-9 && Number(`${ppm}e-6`) === value
    ? `${ppm}ppm`
    : String(value);
}
