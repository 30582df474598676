/** Runs the designs at their full size, and prints the error of simulating one cell of the URL shortener. */
import { expect, test } from 'vitest';
import { result } from '../../../src/analysis/results/result.js';
import { foretellIn } from '../../support/foretell.js';

const TIMEOUT_MS = 1_800_000;
const foretell = foretellIn(new URL('../../..', import.meta.url).pathname);

function run(design: string, client: string, ...settings: readonly string[]) {
  const args = ['size=full', ...settings].flatMap((each) => ['--set', each]);
  const { stdout } = foretell(
    'run',
    `scenarios/designs/${design}.yaml`,
    ...args,
    '--json',
    '--no-report',
    '--no-advice',
  );
  const { verdict, rows, expectations } = result.parse(JSON.parse(stdout));
  const meanOf = (name: string, group: string) =>
    rows.find(({ metric, of }) => metric.includes(name) && of === group)?.value;
  return {
    verdict,
    rate: meanOf('throughput', client),
    p99: expectations[0]!.metric!,
    hits: meanOf('served from the cache', 'redis'),
  };
}

test.runIf(process.env.CAMPAIGN)(
  'the news feed serves 36,000 reads a second',
  () => {
    const { verdict, rate } = run('news-feed', 'readers');
    expect(verdict).toBe('pass');
    expect(rate).toBeGreaterThan(35_500);
  },
  TIMEOUT_MS,
);

const cellOf = (parts: number) => {
  const caches = Math.ceil(4 / parts);
  return [
    `clients.visitors.arrivals=poisson(${40_000 / parts}/s)`,
    `clients.visitors.keys=zipf(${10_000 / parts}M, 1)`,
    `nodes.api.count=${10 / parts}`,
    `nodes.redis.count=${caches}`,
    `nodes.redis.params.capacity=${100 / parts / caches}M`,
    `nodes.links.params.cores=${Math.round(16 / parts)}`,
  ];
};

test.runIf(process.env.CAMPAIGN)(
  'the URL shortener serves 40,000 redirects a second, and its cells are within 15 % of its p99',
  () => {
    const all = [1, 2, 5, 10].map((parts) => ({
      parts,
      ...run('url-shortener', 'visitors', ...cellOf(parts)),
    }));
    console.table(
      all.map(({ p99: { value, ciLow, ciHigh }, ...rest }) => ({ ...rest, p99: value, ciLow, ciHigh })),
    );
    const whole = all[0]!;
    expect(whole.verdict).toBe('pass');
    expect(whole.rate).toBeGreaterThan(39_500);
    for (const { p99 } of all) expect(Math.abs(p99.value! / whole.p99.value! - 1)).toBeLessThan(0.15);
  },
  TIMEOUT_MS,
);
