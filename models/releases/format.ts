/** Numbers in the events and the error messages of a release, with three significant digits as in reports. */
import { type Duration, MILLISECOND, SECOND } from '../../src/model/index.js';

const digits = (value: number): string =>
  value === 0 || value >= 100 ? value.toFixed(0) : value.toPrecision(3);

export const formatRatio = (ratio: number): string => `${digits(100 * ratio)} %`;

export const formatDuration = (ns: Duration): string =>
  ns < SECOND ? `${digits(ns / MILLISECOND)} ms` : `${digits(ns / SECOND)} s`;
