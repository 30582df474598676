/** Compares the capacity curve of `foretell limit` with a service that computes, and has one core to itself. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { Result } from '../../src/analysis/results/result.js';
import { CAPACITY, CURVE, P99_MS_MAX } from './experiments.js';
import { measureCapacity, measurementOf, type Observed, record, repeat, storeIn } from './measure.js';
import { capacityIn, estimateIn, run, storePredictions } from './predict.js';
import type { Answer, Results } from './results.js';
import { type Changes, OVERLAY } from './settings.js';
import type { System } from './system.js';

const changes = { 'nodes.web.count': 1 };
/** Shows what a request costs on this machine, which gives the load of the recording. */
const PROBE = { ratePerS: 40, duration: 10, changes };

/** The imported file with what traces do not show: nginx, and the settings of the load test. Foretell chooses the times. */
function argumentsAt(imported: string, ratePerS: number): readonly string[] {
  const copied = ['nodes.nginx', 'clients.users.target', 'clients.users.operations', 'clients.users.timeout'];
  const settings: Changes = {
    ...Object.fromEntries(copied.map((path) => [path, OVERLAY[path]])),
    'clients.users.arrivals': `poisson(${ratePerS}/s)`,
    expect: [`p99(users) < ${P99_MS_MAX}ms`],
    duration: null,
    warmUp: null,
    unknown: [],
  };
  return [
    imported,
    ...Object.entries(settings).flatMap(([path, value]) => ['--set', `${path}=${JSON.stringify(value)}`]),
  ];
}

export async function recordCpu(system: System, results: Results, isBrief: boolean): Promise<void> {
  const { cpuMs } = await repeat(system, PROBE);
  const ratePerS = Math.round((1000 * CURVE.recordedUtilisation) / cpuMs!);
  await record(system, results, isBrief, { ratePerS, changes });
}

/** The curve has no mean, so that comes from a run at the same load. A correction keeps the loads, and takes both values from the run. */
export function predictCpu(results: Results, because: string | undefined): void {
  const { traces, imported, folder } = results;
  const json = <T>(command: string, ratePerS: number, ...options: readonly string[]): T =>
    JSON.parse(
      run([
        command,
        ...argumentsAt(imported, ratePerS),
        ...options,
        '--no-advice',
        '--json',
        '--out',
        join(folder, 'out'),
      ]),
    );
  storePredictions(results, because, () => {
    if (existsSync(traces))
      console.log(
        run(['import', traces, '--cores', 'web=1', '--sampling', '100%', '--out', imported, '--force']),
      );
    const recorded = results.read('recording').ratePerS!;
    const limit = json<LimitResult>('limit', recorded);
    const points = limit.curve!.filter(({ number }) => number !== recorded);
    const loads = CURVE.names.map((name, i): [string, Answer] => {
      const ratePerS = results.read('measured')[name]?.ratePerS ?? points[i]!.number;
      const { rows } = json<Result>('run', ratePerS, '--no-report');
      const point = points.find(({ number }) => number === ratePerS);
      return [
        name,
        {
          ratePerS,
          meanMs: estimateIn(rows, 'latency mean'),
          p99Ms: estimateIn(point?.rows ?? rows, 'latency', 0.99),
        },
      ];
    });
    return [[CAPACITY.name, capacityIn(limit)], ...loads];
  });
}

/** Each round measures every load once, so that a change in the speed of the machine widens the intervals and does not bend the curve. */
export async function measureCpu(system: System, results: Results, isBrief: boolean): Promise<void> {
  const loads = CURVE.names
    .filter((name) => results.measurement(name) === undefined)
    .map((name) => ({ name, ratePerS: results.read('first')[name]!.ratePerS!, all: [] as Observed[] }));
  for (let round = 0; round < (isBrief ? 1 : CURVE.repetitions); round++)
    for (const { ratePerS, all } of loads)
      all.push(await repeat(system, { ratePerS, duration: CURVE.duration, changes }));
  for (const { name, ratePerS, all } of loads)
    await storeIn(results, name, async () => ({ ...measurementOf(all), ratePerS }));
  const [low, high] = CURVE.range.map((factor) => factor * results.read('recording').ratePerS!);
  await storeIn(results, CAPACITY.name, () =>
    measureCapacity(system, isBrief ? 1 : CAPACITY.repetitions, [low!, high!], {
      duration: CURVE.duration,
      changes,
    }),
  );
}
