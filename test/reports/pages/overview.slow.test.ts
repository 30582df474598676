/** The overview: what the default terminal output says, what it cuts first, and which chart proves the answer. */

import { describe, expect, test } from 'vitest';
import { chooseCharts } from '../../../reports/charts/index.js';
import { notReachedText } from '../../../reports/follow-up-text.js';
import { comparisonSummary } from '../../../reports/pages/comparison-page.js';
import { huntSummary } from '../../../reports/pages/hunt-page.js';
import { composePage, summary } from '../../../reports/pages/run-page.js';
import { sizingSummary } from '../../../reports/pages/search-pages.js';
import { reasonText } from '../../../reports/reason-text.js';
import type { ExpectationResult, ReportData, Result } from '../../../src/analysis/results/result.js';
import { sweepSummary } from '../../../src/host/builtin.js';
import { leadOf } from '../../support/blocks.js';
import { BACKLOG, unmet } from '../../support/reasons.js';
import { heightOf } from '../../support/terminal.js';
import { comparison, sizing } from './fixture-decisions.js';
import { severalClients } from './fixture-edges.js';
import { cleanHunt, crowdedHunt, failingHunt } from './fixture-hunts.js';
import { guaranteesSweep } from './fixture-informational.js';
import { hockeyStick, range } from './fixture-sweeps.js';
import { healthyRun, staleRead } from './fixtures.js';

const plain = { width: 80, color: false };
const healthy = healthyRun();
const stale = staleRead();
const flat = (text: string) => text.replace(/\s+/g, ' ');
const changed = (data: ReportData, change: Partial<Result>): ReportData => ({
  ...data,
  result: { ...data.result, ...change },
});
const overviewOf = (data: ReportData) => leadOf(composePage(data, { charts: [], missing: [] }));

function bounded(name: string, unit: 'ms' | 'ratio', value: number, bound: number): ExpectationResult {
  const better = unit === 'ms' ? 'lower' : 'higher';
  const holds = better === 'lower' ? value < bound : value > bound;
  const row = { metric: name, of: 'app', operation: 'all' };
  return {
    text: `${name} ${better === 'lower' ? '<' : '>'} ${bound}`,
    verdict: holds ? 'pass' : 'fail',
    observed: String(value),
    checked: 1000,
    seeds: [],
    metric: {
      name,
      unit,
      better,
      bound,
      value,
      ciLow: null,
      ciHigh: null,
      maximum: false,
      population: 1000,
      row,
    },
  };
}

/** A run whose only failure is this expectation. */
function failing(expectation: ExpectationResult): ReportData {
  const { text, observed } = expectation;
  const failure = {
    title: text,
    expectation: text,
    explanation: observed,
    context: '',
    operations: [],
    replay: 'foretell run a.yaml',
  };
  const data = changed(healthy, {
    verdict: 'fail',
    expectations: [expectation],
    reasons: [{ kind: 'expectation', expectation }],
  });
  return { ...data, detail: { ...data.detail, failure } };
}

describe('the answer', () => {
  const loose = bounded('p50(app)', 'ms', 5, 100);
  const withBounds = (p99: number, availability: number) =>
    changed(healthy, {
      expectations: [
        loose,
        bounded('p99(app)', 'ms', p99, 100),
        bounded('availability(app)', 'ratio', availability, 0.99),
      ],
    });

  test('of a passing run names the first bound, whose chart comes first, and the tightest', () => {
    const lead = (data: ReportData) =>
      JSON.stringify(chooseCharts(data, undefined, []).drawn[0]!.spec(data).title);
    expect(overviewOf(withBounds(90, 0.999)).answer).toBe(
      'All 3 expectations pass: p50(app) is 5.00 ms (bound: 100 ms), and p99(app) is 90.0 ms (bound: 100 ms).',
    );
    expect(lead(withBounds(90, 0.999))).toContain('p50(app) is 5 ms');
    expect(overviewOf(withBounds(20, 0.992)).answer).toContain('availability(app) is 99.2 % (bound: 99 %)');
  });

  test('of a failing run has the value and the bound, with enough digits to tell them apart', () => {
    const { answer, steps } = overviewOf(failing(bounded('p99(app)', 'ms', 100.2, 100)));
    expect(answer).toBe('p99(app) is 100.2 ms, above its bound of 100 ms.');
    expect(steps.map(({ label }) => label)).toEqual(['Replay']);
  });

  test('of a sweep says where the expectation fails', () => {
    const sweep = hockeyStick({ loads: [20, 50, 80, 90] });
    const failingAt = (indices: readonly number[]) => {
      const points = sweep.points.map((point, i) => ({
        ...point,
        expectations: [bounded('p99(users)', 'ms', indices.includes(i) ? 200 : 50, 100)],
      }));
      return flat(sweepSummary({ ...sweep, points, verdict: 'fail' }, plain));
    };
    expect(failingAt([2, 3])).toContain('fails at 2 of 4 points: at users arrivals 80/s and above.');
    expect(failingAt([1, 3])).toContain(
      'fails at 2 of 4 points: at users arrivals 50/s and users arrivals 90/s.',
    );
  });

  test('of a failing sweep also says why another point is inconclusive', () => {
    const sweep = hockeyStick({ loads: [20, 50] });
    const points = [
      { ...sweep.points[0]!, verdict: 'fail', reasons: [unmet('p99', 'too slow')] } as const,
      {
        ...sweep.points[1]!,
        verdict: 'inconclusive',
        reasons: [unmet('p99', 'too few operations', 'inconclusive')],
      } as const,
    ];
    expect(flat(sweepSummary({ ...sweep, points, verdict: 'fail' }, plain))).toContain('few operations; at');
  });

  test('of a sweep says where and why it fails, even if no expectation fails', () => {
    const sweep = hockeyStick({ loads: [20, 50, 80, 90] });
    const failingFrom = (first: number) => {
      const failure = { verdict: 'fail', reasons: [{ kind: 'growing backlog', backlog: BACKLOG }] } as const;
      const points = sweep.points.map((point, i) => (i < first ? point : { ...point, ...failure }));
      return flat(sweepSummary({ ...sweep, points, verdict: 'fail' }, plain));
    };
    expect(failingFrom(3)).toContain(
      'users notice? The design fails at 1 of 4 points: at users arrivals 90/s. The backlog of b (threads) grows without bound',
    );
    expect(failingFrom(2)).toContain(
      'users notice? The design fails at 2 of 4 points: at users arrivals 80/s and above. At users arrivals 80/s, the backlog of b (threads) grows',
    );
  });
});

describe('the default output in a terminal', () => {
  const many = Array.from({ length: 100 }, (_, i) => bounded(`p${i}(app)`, 'ms', i, 1000));
  const long = 'many words '.repeat(200);
  const crowded = changed(severalClients(), { expectations: many, question: long, scenario: long });
  const outputs: readonly (readonly [
    string,
    number,
    (options: typeof plain & { verbose?: boolean }) => string,
  ])[] = [
    ['a run with 100 expectations', 30, (options) => summary(crowded, options)],
    [
      'a run with 100 reasons',
      45,
      (options) =>
        summary(
          changed(stale, {
            reasons: many.map(({ text }) => ({ kind: 'lost', why: text + long, seeds: ['1'] })),
          }),
          options,
        ),
    ],
    [
      'a sweep of 200 points',
      25,
      (options) => sweepSummary(hockeyStick({ loads: range(0.5, 0.49, 200) }), options),
    ],
    ['a sweep with observations', 25, (options) => sweepSummary(guaranteesSweep(), options)],
    ['a comparison', 25, (options) => comparisonSummary(comparison(), options)],
    ['a passing hunt', 25, (options) => huntSummary(cleanHunt(), options)],
    ['a failing hunt', 40, (options) => huntSummary(failingHunt(), options)],
    ['a hunt with many failures', 45, (options) => huntSummary(crowdedHunt(), options)],
  ];

  test.each(outputs)('of %s has at most %d lines', (_, max, print) => {
    expect(heightOf(print(plain))).toBeLessThanOrEqual(max);
    expect(heightOf(print({ ...plain, verbose: true }))).toBeGreaterThan(max); // negative control
    expect(
      print({ ...plain, color: true }).replace(new RegExp(`${String.fromCharCode(27)}\\[\\d+m`, 'g'), ''),
    ).toBe(print(plain));
    expect(print(plain)).not.toMatch(/ \n/);
  });

  test('counts the expectations that it leaves out', () => {
    const text = flat(summary(crowded, plain));
    const shown = text.match(/✓/g)!.length;
    expect(text).toContain(`--verbose shows ${100 - shown} more expectations`);
  });

  test('lists a failed expectation before passing ones', () => {
    const failed = bounded('mean(app)', 'ms', 7, 5);
    const data = changed(failing(failed), { expectations: [...many, failed] });
    expect(flat(summary(data, plain))).toContain('✗ mean(app) < 5 7 ✓');
  });

  test('cuts everything else before a warning', () => {
    const followUp = { notReached: [{ kind: 'timer', name: 'ttl', at_s: 3600 }] } as const;
    expect(flat(summary(changed(crowded, { followUp }), plain))).toContain(
      notReachedText(followUp)!.slice(1),
    );
    expect(summary(crowded, plain)).not.toContain('Warning');
    const idle = { kind: 'idle fault', fault: 'crash db at 1s', seeds: ['3'] } as const;
    const data = changed(stale, {
      reasons: [...stale.result.reasons, idle],
      expectations: [...stale.result.expectations, ...many],
    });
    expect(flat(summary(data, plain))).toContain(reasonText(idle).slice(1));
  });

  test('of a failure has the evidence, the next step and the command that replays it', () => {
    const text = flat(summary(stale, plain));
    expect(text).toMatch(
      /^FAIL .* ✗ linearizable\(app\) .* Evidence: fails in 1 of 5 runs .* Replay: foretell run /,
    );
  });

  test('of a sizing has the answer and the values next to it', () => {
    const text = flat(sizingSummary(sizing(), plain));
    expect(text).toMatch(/Answer: The smallest value .* 3 99\.3 ms .* FAIL 4 51\.1 ms .* PASS \(answer\)/);
  });

  test('of a sizing keeps the answer and the first failure, however many warnings it has', () => {
    const base = sizing();
    const verdicts = ['pass', 'pass', 'pass', 'inconclusive', 'inconclusive', 'fail', 'fail'] as const;
    const steps = verdicts.map((verdict, i) => ({
      ...base.answer!,
      number: i + 1,
      text: `n${i + 1}`,
      verdict,
    }));
    const notes = Array.from({ length: 12 }, (_, i) => `Warning ${i} ${'is long '.repeat(20)}`);
    const result = {
      ...base,
      goal: 'largest' as const,
      variants: steps,
      answer: steps[2]!,
      nextCheaper: steps[3]!,
      notes,
    };
    const text = sizingSummary(result, plain);
    expect(text.match(/^ +n\d/gm)!.map((row) => row.trim())).toEqual(['n3', 'n6']);
    expect(flat(text)).toContain('4 more values');
  });
});
