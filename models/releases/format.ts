/** Numbers in the events and the error messages of a release. */
import { type Duration, MILLISECOND, SECOND } from '../../src/model/index.js';

const rounded = (value: number): number => Number(value.toPrecision(3));

export const formatRatio = (ratio: number): string => `${rounded(100 * ratio)} %`;

export const formatDuration = (ns: Duration): string =>
  ns < SECOND ? `${rounded(ns / MILLISECOND)} ms` : `${Number((ns / SECOND).toFixed(2))} s`;
