/** Runs the designs at their full size. */
import { expect, test } from 'vitest';
import { result } from '../../../src/analysis/results/result.js';
import { foretellIn } from '../../support/foretell.js';

const TIMEOUT_MS = 1_800_000;
const foretell = foretellIn(new URL('../../..', import.meta.url).pathname);

function run(design: string, client: string) {
  const args = ['size=full', 'scaleDown=1'].flatMap((each) => ['--set', each]);
  const { stdout } = foretell(
    'run',
    `scenarios/designs/${design}.yaml`,
    ...args,
    '--json',
    '--no-report',
    '--no-advice',
  );
  const { verdict, rows } = result.parse(JSON.parse(stdout));
  const meanOf = (name: string, group: string) =>
    rows.find(({ metric, of }) => metric.includes(name) && of === group)?.value;
  return {
    verdict,
    rate: meanOf('throughput', client),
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

test.runIf(process.env.CAMPAIGN)(
  'the URL shortener serves 40,000 redirects a second',
  () => {
    const { verdict, rate } = run('url-shortener', 'visitors');
    expect(verdict).toBe('pass');
    expect(rate).toBeGreaterThan(39_500);
  },
  TIMEOUT_MS,
);
