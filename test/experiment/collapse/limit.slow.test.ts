/** What the commands say about a design whose retries sustain a collapse. */
import { describe, expect, test, vi } from 'vitest';
import { marginText } from '../../../reports/charts/stability-text.js';
import { renderLimit } from '../../../reports/pages/index.js';
import { limitResult } from '../../../src/analysis/results/limit.js';
import { sizingResult } from '../../../src/analysis/results/sweep.js';
import { designs } from '../../support/designs.js';
import { effort } from '../../support/effort.js';
import { RARE_COLLAPSE, REDELIVERY } from './designs.js';

vi.stubEnv('FORETELL_NO_ADVICE', undefined);

const { runCommand, saved } = designs();
const FEW = ['--runs', '5', '--precision', '20%'];

function limit(...args: string[]) {
  const { json, output } = runCommand('limit', RARE_COLLAPSE, ...FEW, ...args);
  const result = limitResult.parse(json);
  return { result, output, ...result.stability! };
}

describe('limit', () => {
  test('names the collapse, its loop, a remedy and the load to shed, and each result can be replayed', () => {
    const { output, trials, shed, advice } = limit();
    expect(output).toMatch(/Answer: .* it is vulnerable: it stays down after a spike/);
    expect(output).toContain('sustained by the retries of c → s');
    // A full queue drains only if five attempts of each request are within the capacity. Some retries are rejected.
    expect(shed!.load).toBeGreaterThan(0.9 * (10 / 5));
    expect(shed!.load).toBeLessThan(1.3 * (10 / 5));
    expect(advice!.map(({ set }) => set)).toContainEqual({ 'clients.c.budget': 'share(10%)' });
    const down = saved(trials[0]!.replay);
    const recovered = saved(shed!.replay);
    expect([down, recovered].map((text) => runCommand('run', text, '--no-advice').status)).toEqual([1, 0]);
  });

  test('offers no remedy that takes away the retries which the SLO needs', () => {
    const flaky = ['--set', 'nodes.s.params.operations=[wait exponential(100ms), fail 20%]'];
    const { output, advice } = limit(...flaky, '--set', 'clients.c.arrivals=poisson(5/s)');
    const paths = advice!.flatMap(({ set }) => Object.keys(set));
    expect(output).toContain('vulnerable');
    expect(paths).not.toContain('clients.c.budget');
    // Two attempts leave 4 % of errors, and three leave 0.8 %.
    expect(advice!.filter(({ set }) => Number(set['clients.c.attempts']) < 3)).toEqual([]);
  });

  test('without retries, names the triggers that were survived, and estimates no time to a collapse', () => {
    const { output, shed, meanTimes } = limit('--set', 'clients.c.attempts=1', '--mean-time', '--no-advice');
    expect(output).toMatch(/it recovers from a spike to twice the load/);
    expect(output).not.toContain('vulnerable');
    expect(output).toContain('is not estimated');
    expect([shed, meanTimes![0]!.mean_s]).toEqual([undefined, null]);
  });

  test('--margin finds that a lower load needs a longer stall, and its scenarios repeat the collapse', async () => {
    const { result, margin } = limit('--margin', '--no-advice');
    const stalls = margin!.filter(({ kind, size_s }) => kind === 'stall' && size_s !== null);
    const [low, high] = stalls
      .toSorted((a, b) => a.load - b.load)
      .filter((_, i) => i % (stalls.length - 1) === 0);
    expect(low!.size_s).toBeGreaterThan(high!.size_s!);
    expect(high!.size_s! / high!.survived_s!).toBeLessThanOrEqual(1.25);
    expect(runCommand('run', saved(high!.replay!), '--no-advice').status).toBe(1);
    // An interrupt leaves the lower loads out.
    const partial = { ...result, load: { ...result.load!, stated: 1 } };
    expect(marginText(partial)).toMatch(
      /^At 1\/s, the load in the file, the tests cannot tell whether it recovers from /,
    );
    const { files } = await renderLimit(result);
    for (const region of ['stable', 'vulnerable', 'overloaded'])
      expect(files.get('charts/margin.svg')).toContain(`>${region}<`);
  });
});

test('a run with no-collapse passes if a backlog still drains behind a full prefetch buffer', () => {
  const spike = 'profile(10s 36/s, 10s 72/s, 30s 72/s, 30s 36/s)';
  const sets = [
    'duration=120s',
    'nodes.jobs.params.prefetch=20',
    `clients.users.arrivals=${spike}`,
    'expect=[no-collapse]',
  ];
  const { status, output } = runCommand('run', REDELIVERY, ...sets.flatMap((each) => ['--set', each]));
  expect([status, output]).toEqual([0, expect.stringContaining('the backlog drains in about')]);
});

describe('the expectation stable', () => {
  const text = RARE_COLLAPSE.replace('expect: [', 'expect: [ stable,');

  test('is enough for size, which rejects one thread although it is only 70 % busy', () => {
    const args = [
      '--set',
      'expect=[stable]',
      '--set',
      'duration=1min',
      '--no-advice',
      '--vary',
      'nodes.s.params.threads=1..4',
    ];
    expect(sizingResult.parse(runCommand('size', text, ...args).json).answer!.number).toBeGreaterThan(1);
  });

  test('gets a remedy from run', () => {
    const { status, output } = runCommand('run', text, '--runs', '1');
    expect([status, output]).toEqual([1, expect.stringContaining('clients.c.budget')]);
  });

  const endless = ['--set', 'nodes.s.params.queueLimit=unlimited', '--no-advice'];

  test.runIf(effort(false, true))(
    'lets size find the number of threads that can serve all 35 attempts a second',
    () => {
      const { json } = runCommand(
        'size',
        text,
        ...endless,
        '--set',
        'expect=[stable]',
        '--vary',
        'nodes.s.params.threads=1..8',
      );
      expect(sizingResult.parse(json).answer!.number).toBe(4);
    },
  );

  test.runIf(effort(false, true))('lets limit find the load at which every attempt can be served', () => {
    const args = [...endless, '--set', 'nodes.s.params.threads=4', '--precision', '10%'];
    const { answer } = limitResult.parse(runCommand('limit', text, ...args).json);
    expect(answer!.number).toBeLessThanOrEqual(40 / 5);
    expect(answer!.number).toBeGreaterThan(0.85 * (40 / 5));
  });
});
