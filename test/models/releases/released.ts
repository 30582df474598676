/** Runs a scenario with a rollout, and records its events. */
import { alertEvents, releaseEvents, versionCounts } from '../../../models/releases/channels.js';
import { linearizableIn } from '../../../src/analysis/check/linearizable-object.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { defineFamily, eventsOf, type FamilyChart } from '../../../src/plugin.js';
import { parsed } from '../../support/evaluated.js';
import { S } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';

/** Makes a run record every channel of the family. */
const recording = defineFamily({
  name: 'recording',
  charts: [
    {
      name: 'all',
      dataset: { name: 'all', needs: [alertEvents, releaseEvents, versionCounts] },
    } as unknown as FamilyChart,
  ],
});

export function released(tree: object, seed = '1') {
  const read = parsed(JSON.stringify(tree));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const scenario = { ...read.scenario, families: [...read.scenario.families, recording], report: ['all'] };
  const { record } = simulate(scenario, models, { seed, freeze: true });
  if (record.violations.length > 0) throw new Error(JSON.stringify(record.violations));
  const counts = eventsOf(record, versionCounts);
  const countsAt = (seconds: number) => counts.findLast(({ at }) => at <= seconds * S)!.event.counts;
  return {
    record,
    evaluations: summarise(scenario, record, linearizableIn(new Map())).evaluations,
    /** The sizes of the versions, as in `8/5`. */
    sizesAt: (seconds: number, versions = ['v1', 'v2']) =>
      versions.map((version) => countsAt(seconds)[version]?.all ?? 0).join('/'),
    ready: counts.map(({ at, event }) => ({
      at: at / S,
      ready: Object.values(event.counts).reduce((sum, { ready }) => sum + ready, 0),
    })),
    events: eventsOf(record, releaseEvents).map(({ at, event }) => ({ ...event, at: Math.round(at / S) })),
    alerts: eventsOf(record, alertEvents).map(({ at }) => at / S),
    measured: (key: string, group = 'deploy') => {
      const { values, unfinished } = record.measures.find(
        (each) => each.group === group && each.key === key,
      )!;
      return unfinished ? Infinity : values[0];
    },
  };
}

export const rolloutOf = (params: object) => ({
  model: 'releases/rollout',
  params: { group: 'api', version: 'v2', at: '10s', ...params },
});

export const monitoringOf = (params: object = {}) => ({
  model: 'releases/monitoring',
  params: { targets: 'api', ...params },
});

export const apiOf = (
  count: number,
  versions: object,
  lifecycle: object = {},
  operations = 'compute 1ms',
) => ({
  model: 'service',
  count,
  lifecycle: { start: '0s', ...lifecycle },
  versions,
  params: { operations },
});

export const usersOf = (arrivals: string, more: object = {}) => ({
  target: 'api',
  arrivals,
  balance: 'round-robin',
  history: false,
  operations: { write: '100%' },
  ...more,
});
