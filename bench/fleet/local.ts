/** A fleet on this machine: `redis-server` and two workers with one thread each, in a temporary folder. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const CLI = fileURLToPath(new URL('../../bundle/cli.js', import.meta.url));

export interface LocalFleet {
  readonly url: string;
  readonly folder: string;
  readonly workers: readonly ReturnType<typeof spawn>[];
}

export async function withFleet(use: (fleet: LocalFleet) => unknown): Promise<void> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  const url = `redis://127.0.0.1:${port}`;
  const folder = mkdtempSync(join(tmpdir(), 'foretell-bench-'));
  const redis = spawn(
    'redis-server',
    ['--bind', '127.0.0.1', '--port', String(port), '--dir', folder, '--save', ''],
    { stdio: 'ignore' },
  );
  await once(redis, 'spawn');
  const env = { ...process.env, TMPDIR: folder };
  const workers = [1, 2].map(() =>
    spawn(process.execPath, [CLI, 'worker', '--on', url, '--jobs', '1'], { env }),
  );
  try {
    await Promise.all(
      workers.map(
        ({ stderr }) =>
          new Promise((ready) =>
            stderr.on('data', (line) => line.includes('waiting for runs') && ready(line)),
          ),
      ),
    );
    await use({ url, folder, workers });
  } finally {
    for (const child of [...workers, redis]) child.kill('SIGKILL');
    rmSync(folder, { recursive: true });
  }
}
