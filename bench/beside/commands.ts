/** Benchmarks of whole commands, including start-up, module loading and JIT compilation. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { sumOf } from '../../src/kernel/collect.js';
import { measureNode } from '../process.js';

interface CommandRow {
  readonly unit: string;
  /** The maximum ratio of the new build's time to the old build's. */
  readonly target: number;
  /** The commit to compare with, if it is not the default one. */
  readonly commit?: string;
  /** The text of the scenario, or a function that reads one or several, given the measured and the earlier build. */
  readonly scenario: string | ((folder: string, old: string) => string | readonly string[]);
  readonly args: readonly string[];
  /** CPU time on one core or on all cores, wall-clock time, or peak memory. */
  readonly by: 'processor' | 'all processors' | 'clock' | 'memory';
}

const SECOND_OF_QUEUE = `
duration: 1s
nodes: { server: { model: queueing/station, params: { service: exponential(1ms) } } }
clients: { app: { target: server, arrivals: poisson(500/s), operations: { request: 100% } } }
`;

/** A sweep of forty points with five seeds each. */
const SHORT_RUNS = `
duration: 1s
runs: 5
nodes: { server: { model: queueing/station, params: { service: exponential(1ms) } } }
clients: { app: { target: server, arrivals: poisson(500/s), operations: { request: 100% }, history: false } }
sweep:
  clients.app.arrivals: [${Array.from({ length: 40 }, (_, i) => `poisson(${100 + 20 * i}/s)`).join(', ')}]
`;

/** The baseline for systems of services. */
const SERVICES = { commit: '76d25c97', by: 'all processors' } as const;
/** Each build reads the copy in its own checkout. */
const ORDERS = {
  ...SERVICES,
  scenario: (folder: string) => readFileSync(`${folder}/../scenarios/services/orders.yaml`, 'utf8'),
};
const ownFile = (name: string) => () =>
  readFileSync(new URL(`../../../bench/beside/${name}.yaml`, import.meta.url), 'utf8');
const PHOTO_FEED = { ...SERVICES, scenario: ownFile('photo-feed') };
const LONG_RUN = ['run', '--set', 'duration=4000s', '--runs', '1'];
const SIZE = [
  'size',
  '--vary',
  'nodes.api.count',
  '--set',
  'clients.shoppers.arrivals=poisson(750/s)',
  '--slo',
  'p99(shoppers) < 900ms',
  '--slo',
  'availability(shoppers) > 99.9%',
];

/** The baseline for the commands of the README. Both builds read its files. */
const ofBaseline = (file: string) =>
  ({
    commit: 'b81aa6f7',
    by: 'all processors',
    scenario: (_: string, old: string) => readFileSync(`${old}/../scenarios/${file}.yaml`, 'utf8'),
  }) as const;
const WEB_STACK = ofBaseline('designs/web-stack');
const OVERLOADED = { ...WEB_STACK, scenario: ownFile('overloaded-chat'), args: ['run', '--runs', '1'] };
const WEB_SIZE = ['size', '--vary', 'nodes.postgres.count=3..5', '--slo', 'p99(users) < 100ms'];

function designsIn(old: string): readonly string[] {
  const folder = `${old}/../scenarios/designs`;
  return readdirSync(folder).flatMap((file) =>
    file.endsWith('.yaml') ? readFileSync(`${folder}/${file}`, 'utf8') : [],
  );
}

export const COMMANDS: Readonly<Record<string, CommandRow>> = {
  'web-run': { ...WEB_STACK, unit: 'run, report', target: 0.35, args: ['run'] },
  'web-memory': { ...WEB_STACK, unit: 'run, report', target: 1, args: ['run'], by: 'memory' },
  'web-size': { ...WEB_STACK, unit: 'search', target: 0.2, args: WEB_SIZE },
  'web-limit': { ...WEB_STACK, unit: 'search', target: 0.1, args: ['limit'] },
  designs: {
    ...WEB_STACK,
    scenario: (_, old) => designsIn(old),
    unit: 'run of each',
    target: 0.5,
    args: ['run', '--runs', '1'],
  },
  overload: { ...OVERLOADED, unit: 'run, report', target: 0.33 },
  'overload-memory': { ...OVERLOADED, unit: 'run, report', target: 1, by: 'memory' },
  requests: {
    ...ofBaseline('services/orders'),
    unit: 'long run',
    target: 0.5,
    args: [...LONG_RUN, '--no-report'],
  },
  start: {
    unit: 'run of 1 s',
    target: 0.4,
    scenario: SECOND_OF_QUEUE,
    args: ['run', '--no-report'],
    by: 'processor',
  },
  report: { unit: 'and report', target: 0.5, scenario: SECOND_OF_QUEUE, args: ['run'], by: 'processor' },
  sweep: {
    unit: '200 runs',
    target: 0.55,
    scenario: SHORT_RUNS,
    args: ['sweep', '--no-report', '--jobs', '2'],
    by: 'clock',
  },
  orders: { ...ORDERS, unit: 'long run', target: 0.33, args: [...LONG_RUN, '--no-report'] },
  'orders-report': { ...ORDERS, unit: 'and report', target: 0.25, args: LONG_RUN },
  'photo-feed': { ...PHOTO_FEED, unit: 'run of 30 s', target: 0.33, args: ['run', '--no-report'] },
  'photo-feed-report': { ...PHOTO_FEED, unit: 'and report', target: 0.33, args: ['run'] },
  size: { ...ORDERS, unit: 'search', target: 0.2, args: SIZE },
  'size-memory': { ...ORDERS, unit: 'search', target: 0.4, args: SIZE, by: 'memory' },
  limit: { ...ORDERS, unit: 'search', target: 0.2, args: ['limit'] },
};

/** The nanoseconds that the command takes with the build in that folder, or its peak memory in bytes. */
export function measureCommand(name: string, folder: string, old: string): number {
  const { scenario, args, by } = COMMANDS[name]!;
  const bundled = `${folder}/bundle/cli.js`;
  const cli = existsSync(bundled) ? bundled : `${folder}/src/host/cli/main.js`;
  return sumOf([typeof scenario === 'string' ? scenario : scenario(folder, old)].flat(), (text) => {
    const { cpuMs, clockMs, peakBytes } = measureNode([cli, ...args, 'scenario.yaml'], {
      scenario: text,
      isPinned: by === 'processor',
      // Earlier builds have no search for remedies. Only `limit` and `size` count it, for their bottleneck.
      env: args[0] === 'run' ? { FORETELL_NO_ADVICE: '1' } : {},
    });
    return by === 'memory' ? peakBytes : (by === 'clock' ? clockMs : cpuMs) * 1e6;
  });
}
