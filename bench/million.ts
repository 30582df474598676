/**
 * Measures the coordinator's peak memory in a sweep of a million points. The target is 1 GiB, in any result order.
 *
 *     npm run bench -- million [points to run] [thousands of points in all]
 *
 * Two workers run 12,000 of the points. One of them is paused again and again, so that later outcomes wait for its chunk.
 * The other points are stored beforehand and out of order, as copies of a real one with its clients' rows, and `--resume`
 * reads them. The command then writes the result, the report and all rows. Needs `redis-server`, minutes and 3 GB of disk.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { SweepPoint, SweepResult } from '../src/analysis/results/sweep.js';
import { writeFile } from '../src/host/files/write/file.js';
import { CLI, withFleet } from './fleet/local.js';

const [toRun = 12_000, thousands = 1000] = process.argv.slice(2).map(Number);
const POINTS = thousands * 1000;
/** A prime: its multiples visit all points, out of order. */
const STRIDE = 618_041;
const PAUSE_MS = 10_000;

const SCENARIO = `
duration: 100ms
nodes: { server: { model: queueing/station, params: { service: exponential(1ms) } } }
clients: { app: { target: server, arrivals: poisson(500/s), operations: { request: 100% }, history: false } }
sweep:
  nodes.server.params.service: exponential(1us..1000us:${thousands})
  clients.app.arrivals: poisson(100/s..900/s:1000)
`;

const NOTE_PEAK = `data:text/javascript,${encodeURIComponent(`
  import { writeFileSync } from 'node:fs';
  process.on('exit', () => writeFileSync('peak', String(process.resourceUsage().maxRSS / 1024)));
`)}`;

function* copiesOf(line: string): Iterable<string> {
  const point: SweepPoint = JSON.parse(line);
  const copy = JSON.stringify({ ...point, rows: point.rows.filter(({ of }) => of === 'app') });
  const rest = copy.slice(copy.indexOf(']'));
  for (let i = toRun; i < POINTS; i++) {
    const index = (i * STRIDE) % POINTS;
    yield `{"at":[${Math.floor(index / 1000)},${index % 1000}${rest}\n`;
  }
}

await withFleet(async ({ url, folder, workers: [paused] }) => {
  writeFileSync(join(folder, 'million.yaml'), SCENARIO);
  const args = ['--import', NOTE_PEAK, CLI, 'sweep', 'million.yaml', '--on', url, '--resume'];
  const sweep = () => spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
  const home = join(folder, 'out/million');
  const pathOf = (name: string) => join(home, readdirSync(home)[0] ?? '', name);
  const hasPoint = () =>
    existsSync(home) && statSync(pathOf('points.jsonl'), { throwIfNoEntry: false })?.size;
  const first = sweep();
  while (first.exitCode === null && !hasPoint()) await setTimeout(100);
  if (first.kill('SIGKILL')) await once(first, 'exit');
  writeFile(pathOf('points.jsonl'), copiesOf(readFileSync(pathOf('points.jsonl'), 'utf8').split('\n')[0]!), {
    force: true,
  });

  let signals = 0;
  const pausing = setInterval(() => paused!.kill(signals++ % 2 === 0 ? 'SIGSTOP' : 'SIGCONT'), PAUSE_MS);
  await once(sweep(), 'exit');
  clearInterval(pausing);
  const { points, unlisted }: SweepResult = JSON.parse(readFileSync(pathOf('result.json'), 'utf8'));
  const done = points.length + (unlisted?.points ?? 0);
  const peakMiB = Number(readFileSync(join(folder, 'peak'), 'utf8'));
  const sizes = ['points.jsonl', 'rows.csv'].map(
    (name) => `${name} ${(statSync(pathOf(name)).size / 1e9).toFixed(1)} GB`,
  );
  console.log(`${done} points, ${toRun} of them run now; ${sizes.join(', ')}`);
  console.log(`the sender's peak: ${peakMiB.toFixed(0)} MiB, at most 1024 are wanted`);
  if (done !== POINTS || peakMiB > 1024) process.exitCode = 1;
});
