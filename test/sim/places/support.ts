/** Parses and simulates small scenarios with regions. */
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { MILLISECOND } from '../../../src/kernel/time.js';
import type { AnyModel } from '../../../src/model/index.js';
import { models as builtin, type Settings } from '../../support/small-scenario.js';

type Models = ReadonlyMap<string, AnyModel>;

const parse = (text: string, set: Settings, models: Models) =>
  parseScenario(text, {
    file: 's.yaml',
    models,
    settings: Object.entries(set).map(([path, value]) => ({ path, value })),
  });

/** The problems of a file, each as `line:column path: expected`. */
export function problemsOf(text: string, set: Settings = {}, models: Models = builtin): readonly string[] {
  const parsed = parse(text, set, models);
  return parsed.ok
    ? []
    : parsed.problems.map(({ line, column, path, expected }) => `${line}:${column} ${path}: ${expected}`);
}

export function scenarioOf(text: string, set: Settings = {}, models: Models = builtin) {
  const parsed = parse(text, set, models);
  if (!parsed.ok) throw new Error(problemsOf(text, set, models).join('\n'));
  return parsed.scenario;
}

/** Simulates one run. `operations` are those of the first client group, with times in ms. */
export function run(text: string, set: Settings = {}, models: Models = builtin, seed = '1') {
  const { record } = simulate(scenarioOf(text, set, models), models, { seed });
  const operations = record.clients[0]!.operations.map(
    ({ invokedAt, completedAt = Infinity, outcome, node, error }) => ({
      at: invokedAt / MILLISECOND,
      latency: (completedAt - invokedAt) / MILLISECOND,
      isOk: outcome === 'ok',
      node,
      error,
    }),
  );
  return { record, operations };
}

export const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)].sort();
