/** Short hunts and single runs of the replication scenarios, for tests. */

import type { RunRecord } from '../../../src/analysis/run-record.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { effort } from '../../support/effort.js';
import { type Hunted, hunted as huntedFrom } from '../../support/hunted.js';
import { models, type Settings, scenarioOf } from '../../support/small-scenario.js';

export const P = 'nodes.db.params';
export const MS = 1_000_000;
export const S = 1_000_000_000;

/** Hunts seeds 1 to `seeds` of a replication scenario, stopping at the first that fails `until`. */
export const hunted = (file: string, settings: Settings, seeds: number, until?: string): Hunted =>
  huntedFrom(`replication/${file}.yaml`, settings, seeds, { until });

/** A hunt that should find nothing. Outside of campaigns it ends early, when it has reached all conditions. */
export const covered = (file: string, settings: Settings, seeds: number): Hunted =>
  huntedFrom(`replication/${file}.yaml`, settings, seeds, { seedsMin: effort(40, seeds) });

export const recordOf = (file: string, settings: Settings = {}, seed = '1'): RunRecord =>
  simulate(scenarioOf(`replication/${file}.yaml`, settings), models, { seed, freeze: true }).record;

/** The successful operations of that kind. */
export const succeeded = ({ clients }: RunRecord, f: string, client = 0) =>
  clients[client]!.operations.flatMap(({ completedAt, ...operation }) =>
    operation.outcome === 'ok' && operation.f === f && completedAt !== undefined
      ? [{ ...operation, completedAt }]
      : [],
  );

export const medianMs = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)]! / MS;
