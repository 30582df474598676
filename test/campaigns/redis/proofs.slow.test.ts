/** Hunts with default settings find known hazards of Redis clients, and nothing in the controls: `npm run campaign -- redis`. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { ROOT } from '../../support/repository.js';

const CONTROL_SEEDS_MIN = 200;
const STEADY_CLOCK = 'nodes.cache.never=[clock]';

/** Returns the output of a hunt, and prints its first sentence. */
function hunt(file: string, ...options: string[]): string {
  const out = mkdtempSync(join(tmpdir(), 'foretell-proofs-'));
  const args = ['dist/bundle/cli.js', 'hunt', file, '--jobs', '1', '--out', out, ...options];
  const { stdout } = spawnSync('node', args, { cwd: ROOT, encoding: 'utf8' });
  rmSync(out, { recursive: true });
  console.log(stdout.split('\n\n')[0]);
  return stdout;
}

const optionsOf = (settings: readonly string[]) => settings.flatMap((each) => ['--set', each]);

const huntControl = (file: string, variable: string, seeds: number, assumptions: readonly string[] = []) =>
  hunt(file, '--runs', String(seeds), ...optionsOf([`nodes.web.env.${variable}`, ...assumptions]));

test.runIf(effort(false, true)).each<[string, string, RegExp, string, ...string[]]>([
  ['ioredis repeats INCRBY', 'scenarios/programs/ioredis.yaml', /counter\(app\) fails/, 'RESEND=false'],
  [
    'redlock returns an expired lock',
    'test/campaigns/redis/redlock.yaml',
    /the lock expired/,
    'CHECK_EXPIRATION=true',
  ],
  [
    'a lock has two holders after a failover',
    'test/campaigns/redis/failover.yaml',
    /counter\(app\) fails/,
    'FENCING=true',
  ],
  [
    'a mutex of redis-semaphore has two holders',
    'test/campaigns/redis/redis-semaphore.yaml',
    /has\s+two\s+holders/,
    'OWN_DEADLINE=true',
    STEADY_CLOCK,
  ],
  [
    'a lock of @sesamecare-oss/redlock has two holders',
    'test/campaigns/redis/sesamecare-redlock.yaml',
    /has\s+two\s+holders/,
    'CHECK_EXPIRATION=true',
    STEADY_CLOCK,
  ],
  [
    'rate-limiter-flexible consumes points twice',
    'test/campaigns/redis/rate-limiter-flexible.yaml',
    /counter\(app\) fails/,
    'RESEND=false',
  ],
])('%s', (_, file, failure, control, ...assumptions) => {
  // Only the remedy may separate the failure from its control, so they share the assumptions and the failing seed.
  const found = hunt(file, ...optionsOf(assumptions));
  expect(found).toMatch(failure);
  const seeds = Math.max(CONTROL_SEEDS_MIN, Number(/with\s+seed\s+(\d+)/.exec(found)![1]));
  expect(huntControl(file, control, seeds, assumptions)).toMatch(/^PASS/);
});

test.runIf(effort(false, true))(
  'a check in the caller does not protect against a clock jump of Redis',
  () => {
    const file = 'test/campaigns/redis/sesamecare-redlock.yaml';
    const found = huntControl(file, 'CHECK_EXPIRATION=true', CONTROL_SEEDS_MIN);
    expect(found).toMatch(/has\s+two\s+holders/);
    expect(found).toMatch(/Cause: clock cache\/1 \(jump/);
  },
);

describe.runIf(effort(false, true))('BullMQ', () => {
  const huntWith = (file: string, setting: string) =>
    hunt(file, '--runs', '50', '--no-shrink', '--set', setting);

  test('a stalled job counts twice, unless it is idempotent', () => {
    const file = 'scenarios/programs/bullmq.yaml';
    expect(huntWith(file, 'nodes.worker.env.IDEMPOTENT=false')).toMatch(/counter\(app\) fails/);
    expect(huntWith(file, 'nodes.worker.env.IDEMPOTENT=true')).toMatch(/^PASS/);
  });

  test.each([
    ['FEATURES=flows', /a\s+parent\s+waits/],
    ['FEATURES=events', /an\s+event\s+was\s+skipped/],
    ['REMEDIES=true', /^PASS/],
  ])('the hunt with %s reports %s', (variable, result) => {
    expect(huntWith('test/campaigns/redis/bullmq.yaml', `nodes.web.env.${variable}`)).toMatch(result);
  });
});
