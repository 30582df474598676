/** Benchmarks of whole commands, including start-up, module loading and JIT compilation. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { sumOf } from '../../src/kernel/collect.js';
import { measureNode } from '../process.js';

interface CommandRow {
  readonly unit: string;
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

const SERVICES = { by: 'all processors' } as const;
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

/** Both builds read the file of the other commit. */
const WEB_STACK = {
  ...SERVICES,
  scenario: (_: string, old: string) => readFileSync(`${old}/../scenarios/designs/web-stack.yaml`, 'utf8'),
};
const OVERLOADED = { ...WEB_STACK, scenario: ownFile('overloaded-chat'), args: ['run', '--runs', '1'] };
const WEB_SIZE = ['size', '--vary', 'nodes.postgres.count=3..5', '--slo', 'p99(users) < 100ms'];

function designsIn(old: string): readonly string[] {
  const folder = `${old}/../scenarios/designs`;
  return readdirSync(folder).flatMap((file) =>
    file.endsWith('.yaml') ? readFileSync(`${folder}/${file}`, 'utf8') : [],
  );
}

export const COMMANDS: Readonly<Record<string, CommandRow>> = {
  'web-run': { ...WEB_STACK, unit: 'run, report', args: ['run'] },
  'web-memory': { ...WEB_STACK, unit: 'run, report', args: ['run'], by: 'memory' },
  'web-size': { ...WEB_STACK, unit: 'search', args: WEB_SIZE },
  'web-limit': { ...WEB_STACK, unit: 'search', args: ['limit'] },
  designs: {
    ...WEB_STACK,
    scenario: (_, old) => designsIn(old),
    unit: 'run of each',
    args: ['run', '--runs', '1'],
  },
  overload: { ...OVERLOADED, unit: 'run, report' },
  'overload-memory': { ...OVERLOADED, unit: 'run, report', by: 'memory' },
  start: {
    unit: 'run of 1 s',
    scenario: SECOND_OF_QUEUE,
    args: ['run', '--no-report'],
    by: 'processor',
  },
  report: { unit: 'and report', scenario: SECOND_OF_QUEUE, args: ['run'], by: 'processor' },
  sweep: {
    unit: '200 runs',
    scenario: SHORT_RUNS,
    args: ['sweep', '--no-report', '--jobs', '2'],
    by: 'clock',
  },
  orders: { ...ORDERS, unit: 'long run', args: [...LONG_RUN, '--no-report'] },
  'orders-report': { ...ORDERS, unit: 'and report', args: LONG_RUN },
  'photo-feed': { ...PHOTO_FEED, unit: 'run of 30 s', args: ['run', '--no-report'] },
  'photo-feed-report': { ...PHOTO_FEED, unit: 'and report', args: ['run'] },
  size: { ...ORDERS, unit: 'search', args: SIZE },
  'size-memory': { ...ORDERS, unit: 'search', args: SIZE, by: 'memory' },
  limit: { ...ORDERS, unit: 'search', args: ['limit'] },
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
