/** A run without a history has the same events and metrics as a run with one, and stores no operations. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builtinModels } from '../../../../models/index.js';
import { linearizableIn } from '../../../../src/analysis/check/linearizable-object.js';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { summarise } from '../../../../src/experiment/run/summary.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import type { Scenario } from '../../../../src/scenario/scenario.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

function load(file: string): Scenario {
  const path = new URL(`../../../../scenarios/${file}`, import.meta.url);
  const readFile = () => undefined;
  const parsed = parseScenario(readFileSync(path, 'utf8'), { file, models, readFile });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return { ...parsed.scenario, expect: [], duration: 15e9, warmUp: 1e9 };
}

const keeping = (scenario: Scenario, history: boolean): Scenario => ({
  ...scenario,
  clients: scenario.clients.map((group) => ({ ...group, history })),
});

/** Includes faults, because attributing an operation to a fault must not depend on when that is computed. */
test.each(['examples/frontend.yaml', 'consensus/raft-leader-partition.yaml', 'examples/station.yaml'])(
  '%s gives the same result with and without a history',
  (file) => {
    const [kept, streamed] = [true, false].map((history) => {
      const scenario = keeping(load(file), history);
      const { record } = simulate(scenario, models, { seed: '3' });
      return { record, summary: summarise(scenario, record, linearizableIn(new Map())) };
    });
    expect(streamed!.record.digest).toBe(kept!.record.digest);
    expect(streamed!.summary.metrics).toEqual(kept!.summary.metrics);
    expect(kept!.record.clients.flatMap(({ operations }) => operations).length).toBeGreaterThan(1000);
    expect(streamed!.record.clients.flatMap(({ operations }) => operations)).toEqual([]);
    const during = [...streamed!.summary.metrics.clients.values()]
      .flatMap((operations) => [...operations.values()])
      .reduce((sum, each) => sum + each.during.ok + each.during.degraded + each.during.fail, 0);
    if (file !== 'examples/station.yaml') expect(during).toBeGreaterThan(100);
  },
);
