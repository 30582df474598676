/** Negative controls: the comparison of generated systems catches each slip that is planted in a copy of the compiled tier. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/repository.js';

const SYSTEMS_MAX = 150;
/** A slip may make its copy loop forever, and the test runner cannot interrupt a synchronous call. */
const COPY_MS_MAX = 600_000;

/** A file in a folder `compiled/`, a text in it, and its replacement. If two files have the name, the end of its path is given. */
const SLIPS = {
  'a message loses a tie with work': ['loop', 'seqOf(this.firstInOrder) < seqOf(wheel.first)', 'false'],
  'simultaneous work ends in reverse order': ['wheel', 'next.at <= at', 'next.at < at'],
  'a queue admits one request too many': ['station', 'beyond < this.queue', 'beyond <= this.queue'],
  'waiting jobs are busy': ['level', 'cell.busy += present - waiting', 'cell.busy += present'],
  'a level that lasts for no time is a maximum': ['level', 'else if (time > 0)', 'else'],
  'a timeout is 1 ns late': [
    'sim/compiled/direct',
    'request.sentAt + timeout',
    'request.sentAt + timeout + 1',
  ],
  'the wait for a pool counts towards the timeout': [
    'sim/compiled/direct',
    'request.sentAt + timeout',
    'request.dueAt + timeout',
  ],
  'a fallback of a direct call is not counted': ['route', "flow.count(dueAt, 'fallbacks');", ''],
  'a refused request has not arrived': ['server', 'tier.world.work.arrived(', 'Boolean('],
  'a crash resets no direct call': ['route', 'request.outcome === null', 'false'],
  'a failure after a write has no effect': ['task', 'if (isRead === false) this.hasChanged = true;', ''],
  'a client keeps a session with an unknown outcome': ['clients', "outcome !== 'info' && ", ''],
  'a balancer does not see that a request has ended': ['load-balancer', 'server.load--;', ''],
  'a new session repeats its first number': ['clients', 'status === undefined ? 0 : 1', '0'],
  'a cached null is a miss': ['cache', 'value === null ? KNOWN_NULL : OK', 'OK'],
  'a commit does not wait for the replicas': [
    'databases/compiled/log',
    'Math.min(this.durable, copied)',
    'this.durable',
  ],
  'the last waiter gets a row': ['writes', 'waiters.shift()', 'waiters.pop()'],
  'a gateway does not meter its decisions': [
    'gateway',
    'meterDecision(state, request.shared, decision, ctx);',
    '',
  ],
  'a gateway counts only the requests that wait': ['gateway', 'if (this.hasQueue)', 'if (false)'],
  'a database with faults loses its rows': ['recoverable', 'contents.data.rows.set(key, command);', ''],
  'deliveries overtake each other': ['courier', ', last.at + 1)', ')'],
  'a consumer does not end its job': ['courier', 'tier.world.work.responded(', 'void ('],
  'the syncs of a disk are not measured': ['server', 'if (time > 0)', 'if (false)'],
  'a queue for threads ignores priorities and keys': ['ordered', '!== id &&', '=== id &&'],
  'a running query is checked only once': [
    'database',
    'if (isRunning && hasClient) server.later(this.connectionCheck, check);\n      else ',
    'if (hasClient) return;\n      ',
  ],
  'distance takes no time': ['tier', 'world.topology === undefined', 'true'],
} as const;

/** The generated brokers catch these. */
const SLIPS_IN_BROKERS = {
  'a reading misses the direct messages': ['broker', 'server.tier.loop.onReturn.push(', 'void ('],
  'an autoscaler misses them': ['queue', '(behaviour as Broker).promoteMessages()', 'behaviour'],
  'a direct message never times out': [
    'messaging/compiled/direct',
    ' || now + this.timeout < state.tickAt',
    '',
  ],
  'a direct message ignores the limit of unacknowledged ones': [
    'messaging/compiled/direct',
    'subscription.unacked >= this.maxUnacked || ',
    '',
  ],
  'a direct message is not delayed': ['messaging/compiled/direct', ' || message.delay > 0', ''],
  'an acknowledged message has no duration': ['effects', 'this.done.reportElapsed(', 'void ('],
  'the observer misses a success': ['watchers', 'this.deliveries.succeeded(', 'void ('],
} as const;

/** The generated databases catch these. */
const SLIPS_IN_DATABASES = {
  'a slow node syncs at full speed': ['transport', ' || node.slowness !== 1', ''],
  'a partition lets the log through': ['transport', ' || tier.mayDisturb(id, to)', ''],
  'a written key has no row': ['written-keys', '|= 1 << key', '|= 2 << key'],
} as const;

/** The generated pipelines catch these. */
const SLIPS_IN_PIPELINES = {
  'a log does not recognise the retry of a direct call': ['route', 'operation.firstId = ', ''],
  'a batch has no operation': ['streaming/compiled/log', 'world.operation = request.f', '{}'],
} as const;

/** The generated releases catch these. */
const SLIPS_IN_RELEASES = {
  'the usage of a version misses what a station holds back': ['deployments/sizes', 'station.settle();', ';'],
} as const;

/** The systems of `shortcuts.ts` catch these. */
const SLIPS_IN_SHORTCUTS = {
  'a timeout loses a tie with a later event': ['loop', 'this.wheel.hasEventAt(at) || ', ''],
  'a crash misses the threads of requests without a job': [
    'station',
    'this.createJobs();\n    const h',
    'const h',
  ],
  'a balancer always begins with its first level': [
    'load-balancer',
    'state.levels[drawn]',
    'state.levels[0]',
  ],
  'a reading misses them': ['station', 'if (each.isMessage) served.push(each);', ';'],
  'a tally drops what it has held back': ['tally', 'this.record(this.count)', '{}'],
  'the timeout of a client is not a failed attempt': [
    'route',
    'flow.attemptFailed(dueAt, reasonOf(failure, cause));',
    '',
  ],
} as const;

const DIFFERENCE = /:\n {2}general: .*\n {2}compiled: /;

const onGenerated = (shrinks: boolean, family = 'systems') =>
  `assertEnginesAgree(${SYSTEMS_MAX}, 1, '${family}', ${shrinks})`;

let copies = 0;

/** Returns the first difference, and the system on its last line. */
async function failureWith(
  [file, text, slip]: readonly [string, string, string],
  check = onGenerated(false),
): Promise<string> {
  const outfile = `${ROOT}/out/slips/${process.pid}-${copies++}.mjs`;
  const plant = ({ path }: { path: string }) => {
    const source = readFileSync(path, 'utf8');
    expect(source).toContain(text);
    return { contents: source.replace(text, slip), loader: 'ts' as const };
  };
  mkdirSync(`${ROOT}/out/slips`, { recursive: true });
  await build({
    entryPoints: [`${ROOT}/test/sim/compiled/property.ts`],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    define: { 'import.meta.url': JSON.stringify(new URL('../../support/', import.meta.url).href) },
    tsconfig: `${ROOT}/tsconfig.json`,
    plugins: [
      {
        name: 'slip',
        setup: (each) =>
          each.onLoad(
            { filter: new RegExp(`/${file.includes('/') ? '' : 'compiled/'}${file}\\.ts$`) },
            plant,
          ),
      },
    ],
  });
  const script = `import * as property from ${JSON.stringify(outfile)};
    try { await property.${check}; } catch (error) { console.log(error.cause.message); }`;
  try {
    return execFileSync(process.execPath, ['--input-type=module', '-e', script], {
      encoding: 'utf8',
      timeout: COPY_MS_MAX,
    }).trim();
  } finally {
    rmSync(outfile);
  }
}

test.each(Object.entries(SLIPS))('it is caught if %s', async (_, slip) => {
  expect(await failureWith(slip)).toMatch(DIFFERENCE);
});

test.each(Object.entries(SLIPS_IN_BROKERS))('it is caught if %s', async (_, slip) => {
  expect(await failureWith(slip, onGenerated(false, 'brokers'))).toMatch(DIFFERENCE);
});

test.each(Object.entries(SLIPS_IN_DATABASES))('it is caught if %s', async (_, slip) => {
  expect(await failureWith(slip, onGenerated(false, 'databases'))).toMatch(DIFFERENCE);
});

test.each(Object.entries(SLIPS_IN_PIPELINES))('it is caught if %s', async (_, slip) => {
  expect(await failureWith(slip, onGenerated(false, 'pipelines'))).toMatch(DIFFERENCE);
});

test.each(Object.entries(SLIPS_IN_RELEASES))('it is caught if %s', async (_, slip) => {
  expect(await failureWith(slip, onGenerated(false, 'releases'))).toMatch(DIFFERENCE);
});

test.each(Object.entries(SLIPS_IN_SHORTCUTS))('it is caught if %s', async (_, slip) => {
  expect(await failureWith(slip, 'assertShortcutsAgree()')).toMatch(DIFFERENCE);
});

test('a copy without a slip passes on the same systems', async () => {
  expect(await failureWith(['loop', 'Loop', 'Loop'])).toBe('');
});

test('a failure shrinks, and shows the first differing operation', async () => {
  const slip = ['loop', 'const at = this.now + delay;', 'const at = this.now + delay + 1;'] as const;
  const [found, shrunk] = [await failureWith(slip), await failureWith(slip, onGenerated(true))];
  const sizeOf = (failure: string) => failure.split('\n').at(-1)!.length;
  expect(shrunk).toMatch(/^The first differing operation:\n {2}general: {2}\{"id":0,/);
  expect(sizeOf(shrunk)).toBeLessThan(sizeOf(found) / 2);
});
