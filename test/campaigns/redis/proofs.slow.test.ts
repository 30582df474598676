/** Hunts with default settings find known hazards of Redis clients, and nothing in the controls: `npm run campaign -- redis`. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { ROOT } from '../../support/repository.js';

const CONTROL_SEEDS = '200';

function hunt(file: string, ...options: string[]): string {
  const out = mkdtempSync(join(tmpdir(), 'foretell-proofs-'));
  const args = ['dist/bundle/cli.js', 'hunt', file, '--jobs', '1', '--out', out, ...options];
  const { stdout } = spawnSync('node', args, { cwd: ROOT, encoding: 'utf8' });
  rmSync(out, { recursive: true });
  return stdout;
}

test.runIf(effort(false, true)).each([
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
  ],
  [
    'a lock of @sesamecare-oss/redlock has two holders',
    'test/campaigns/redis/sesamecare-redlock.yaml',
    /has\s+two\s+holders/,
    'CHECK_EXPIRATION=true',
  ],
  [
    'rate-limiter-flexible consumes points twice',
    'test/campaigns/redis/rate-limiter-flexible.yaml',
    /counter\(app\) fails/,
    'RESEND=false',
  ],
])('%s', (_, file, failure, control) => {
  expect(hunt(file)).toMatch(failure);
  expect(hunt(file, '--runs', CONTROL_SEEDS, '--set', `nodes.web.env.${control}`)).toMatch(/^PASS/);
});
