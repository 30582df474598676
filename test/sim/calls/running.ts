/** Runs a small system of services once, from a scenario file and models that the test defines. */
import { builtinModels } from '../../../models/index.js';
import type { Operation } from '../../../src/analysis/history/history.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel, Request } from '../../../src/model/index.js';
import type { Metrics } from '../../models/queueing/simulated.js';
import { type Ctx, modelOf } from '../../support/world.js';

const S = 1e9;

/** A server model that calls `handle` for each request, and records the requests in `got`. */
export function server(
  handle: (request: Request, ctx: Ctx, nth: number) => unknown,
): AnyModel & { readonly got: (Request & { readonly at: number; readonly by: number })[] } {
  const got: (Request & { at: number; by: number })[] = [];
  const model = modelOf({
    request(_: unknown, request: Request, ctx: Ctx) {
      got.push({ ...request, at: ctx.monotonicClock(), by: ctx.self });
      return handle(request, ctx, got.length);
    },
    answer: (_: unknown, { request }: { request: Request }, ctx: Ctx) => ctx.ok(request, 'late'),
  });
  return { ...model, got };
}

/** Forwards every request to the group `next`, using the scenario's policy for that group. */
export const passing: AnyModel = modelOf(
  { request: (_: unknown, request: Request, ctx: Ctx) => ctx.forward(request, ctx.params.next) },
  { params: { next: { kind: 'nodes', default: '', doc: 'The group that receives the requests.' } } },
);

/** Runs a scenario whose nodes have these models, by name. */
export function run(text: string, models: Readonly<Record<string, AnyModel>>, seed = '1') {
  const own = Object.entries(models).map(([name, model]) => [name, { ...model, name }] as const);
  const all = new Map([...builtinModels.map((model) => [model.name, model] as const), ...own]);
  const parsed = parseScenario(text, { file: 'x', models: all });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems, null, 1));
  const { record } = simulate(parsed.scenario, all, { seed, freeze: true });
  if (record.violations.length > 0) throw new Error(record.violations[0]!.explanation);
  return { ...record, operations: record.clients[0]!.operations };
}

/** Collects the same metrics from runs with seeds 1, 2, …, for `misfits` to check. */
export function over(
  runs: number,
  text: string,
  models: Readonly<Record<string, AnyModel>>,
  take: (record: ReturnType<typeof run>) => Readonly<Record<string, number>>,
): Metrics {
  const taken = Array.from({ length: runs }, (_, i) => take(run(text, models, String(i + 1))));
  return Object.fromEntries(Object.keys(taken[0]!).map((name) => [name, taken.map((each) => each[name]!)]));
}

/** Latencies in seconds of all operations started in a time range. Runs continue until these operations have ended. */
export const latencies = (
  operations: readonly Pick<Operation, 'invokedAt' | 'completedAt'>[],
  [from, to]: readonly [number, number],
): readonly number[] =>
  operations
    .filter(({ invokedAt }) => invokedAt >= from * S && invokedAt < to * S)
    .map(({ invokedAt, completedAt }) => (completedAt! - invokedAt) / S);
