/** Runs a membership model, and logs every change in the views of its members. */
import { heartbeats } from '../../../models/coordination/heartbeats.js';
import type { Change } from '../../../models/coordination/membership/view.js';
import { swim } from '../../../models/coordination/swim.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel } from '../../../src/model/index.js';

/** Times are in seconds, and members are numbered from 0. */
export interface Logged {
  readonly at: number;
  readonly observer: number;
  readonly kind: Change['kind'];
  readonly member: number;
}

export interface Setup {
  readonly model?: 'swim' | 'heartbeats';
  readonly count?: number;
  readonly params?: string;
  readonly seconds: number;
  readonly faults?: string;
  /** Further lines of the scenario. */
  readonly more?: string;
}

export function parse(setup: Setup, log: Logged[] = []) {
  const { model = 'swim', count = 12, params = 'like: serf@0.9', seconds, faults = '', more = '' } = setup;
  const models = new Map([swim, heartbeats].map((each) => [each.name, logging(each, log)]));
  const text = `
duration: ${seconds}s
nodes:
  g: { model: coordination/${model}, count: ${count}, params: { ${params} } }
network: { latency: 0.1ms }
faults: [ ${faults} ]
${more}`;
  return { models, parsed: parseScenario(text, { file: 'test', models }) };
}

export function runs(times: number, setup: Setup) {
  const log: Logged[] = [];
  const { models, parsed } = parse(setup, log);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return Array.from({ length: times }, (_, i) => {
    const { record } = simulate(parsed.scenario, models, { seed: String(i + 1), freeze: i === 0 });
    if (record.stopped !== undefined) throw new Error(JSON.stringify(record.violations));
    const changes = log.splice(0);
    return {
      changes,
      verdicts: changes.filter(({ kind }) => kind === 'failed'),
      failedProbes: record.counters.reduce(
        (sum, { name, value }) => sum + (name === 'failed probes' ? value : 0),
        0,
      ),
      /** The values of a measure, with durations in seconds. */
      values(key: string): number[] {
        const { values, unit } = record.measures.find((each) => each.key === key)!;
        return [...values].map((value) => (unit === 'duration' ? value / 1e9 : value));
      },
    };
  });
}

export type Run = ReturnType<typeof runs>[number];

export const valuesOf = (all: readonly Run[], key: string): number[] => all.flatMap((run) => run.values(key));

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1]!;

const logging = (model: AnyModel, log: Logged[]): AnyModel => ({
  ...model,
  monitor(group) {
    const monitor = model.monitor!(group);
    const after = monitor.after.bind(monitor);
    monitor.after = (node, state, now) => {
      for (const change of state.changes)
        log.push({ at: now / 1e9, observer: node - group.members[0]!, ...change });
      return after(node, state, now);
    };
    return monitor;
  },
});
