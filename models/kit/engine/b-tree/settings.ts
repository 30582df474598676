/** The settings of the B-tree. Their names and defaults follow PostgreSQL. */
import { type Duration, type Given, SECOND } from '../../../../src/model/index.js';
import { durationOr, GIB, KIB, MIB, optional, sizeIn } from '../settings.js';
import type { CommonSettings } from '../types.js';

export interface Settings {
  readonly pageSize: number;
  readonly fillFactor: number;
  readonly fullPageWrites: boolean;
  readonly checkpointTimeout: Duration;
  readonly maxWalSize: number;
  /** The share of the interval over which a checkpoint spreads its writes; 0 for an immediate checkpoint. */
  readonly checkpointCompletionTarget: number;
}

export type BTreeSettings = CommonSettings & Settings;

export const KEYS = [
  'pageSize',
  'fillFactor',
  'fullPageWrites',
  'checkpointTimeout',
  'maxWalSize',
  'checkpointCompletionTarget',
];

export function readSettings(given: Given, { cache }: CommonSettings): Settings {
  const pageSize = sizeIn(given.get('pageSize'), 8 * KIB, 512, 256 * KIB, 'a size from 512B to 256KiB');
  if (cache < 16 * pageSize) given.get('cache').fail('a buffer pool of at least 16 pages');
  const fillFactor = optional(given.get('fillFactor'), 0.7, (each) => each.quantity('ratio'));
  if (fillFactor < 0.1) given.get('fillFactor').fail('a share from 10% to 100%');
  const checkpointTimeout = durationOr(given.get('checkpointTimeout'), 300 * SECOND);
  if (checkpointTimeout < SECOND) given.get('checkpointTimeout').fail('a duration of at least 1s');
  return {
    pageSize,
    fillFactor,
    checkpointTimeout,
    fullPageWrites: optional(given.get('fullPageWrites'), true, (each) =>
      typeof each.json === 'boolean' ? each.json : each.fail('true or false'),
    ),
    maxWalSize: sizeIn(given.get('maxWalSize'), GIB, 2 * MIB, Infinity, 'a size of at least 2MiB'),
    checkpointCompletionTarget: optional(given.get('checkpointCompletionTarget'), 0.9, (each) =>
      each.quantity('ratio'),
    ),
  };
}
