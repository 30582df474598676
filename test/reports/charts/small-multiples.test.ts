/** Tests that many variants get a small panel each, that constant variants get a mark, and that noisy metrics are omitted. */
import { expect, test } from 'vitest';
import { measuresByValue } from '../../../reports/charts/sweep-charts.js';
import type { SweepResult } from '../../../src/analysis/results/sweep.js';
import { placement } from '../pages/fixture-placement.js';
import { texts } from './contract.js';

type Panel = Record<string, unknown> & {
  readonly title?: string | { readonly text: string };
  readonly concat?: readonly Panel[];
};

const MANY = ['ring', 'a', 'b', 'c', 'd', 'e', 'f', 'g'];
const headingOf = ({ title }: Panel) => (typeof title === 'object' ? title.text : title);
const panelsOf = (result: SweepResult): readonly Panel[] =>
  measuresByValue.spec(result).vconcat as unknown as readonly Panel[];

/** Every variant changes along the axis. */
function sloping(algorithms: readonly string[]): SweepResult {
  const result = placement({ algorithms });
  return {
    ...result,
    points: result.points.map((each) => ({
      ...each,
      rows: each.rows.map((row) => ({ ...row, value: (row.value ?? 0) * (1 + each.at[1]!) })),
    })),
  };
}

test('more curves than there are colours get a panel each, with their own name, on the same scales', () => {
  const result = sloping(MANY);
  const [first] = panelsOf(result);
  expect(headingOf(first!)).toContain('Standard error of the loads');
  expect(first!.concat!.map(headingOf)).toEqual(MANY);
  const text = JSON.stringify(first);
  const domains = [...text.matchAll(/"scale":(\{"type":"log"[^}]*\}|\{"domain"[^}]*\})/g)].map(
    ([, it]) => it,
  );
  expect(new Set(domains).size).toBe(2); // one for each axis
  expect(measuresByValue.howToRead(result)).toContain('Each small panel highlights one variant');
});

test('negative control: curves share one panel if there are enough colours', () => {
  const result = sloping(MANY.slice(0, 7));
  expect(panelsOf(result).every(({ concat }) => concat === undefined)).toBe(true);
  expect(measuresByValue.howToRead(result)).toContain('Each line is one variant');
});

test('among many variants, those that are constant along the axis are bars below the curves', () => {
  const panels = panelsOf(placement({ algorithms: MANY }));
  expect(panels.map(headingOf)).toEqual([
    'Standard error of the loads',
    'Keys on the fullest member relative to the mean',
    undefined,
  ]);
  const named = (panel: Panel) => MANY.filter((name) => JSON.stringify(panel).includes(`"${name}"`));
  expect(named(panels[0]!)).toEqual(['ring']);
  expect(named(panels[2]!)).toEqual(MANY.slice(1));
});

test('a metric that varies by less than its intervals is not drawn', () => {
  const noise = (width: number): SweepResult => {
    const result = placement();
    return {
      ...result,
      points: result.points.map((each, i) => ({
        ...each,
        rows: each.rows.map((row) =>
          row.metric === 'keys on the fullest member relative to the mean'
            ? { ...row, value: 1 + i / 100, ciLow: 1 + i / 100 - width, ciHigh: 1 + i / 100 + width }
            : row,
        ),
      })),
    };
  };
  const isDrawn = (width: number) =>
    texts(measuresByValue.spec(noise(width)))
      .join()
      .includes('fullest member');
  expect([isDrawn(0.5), isDrawn(0.001)]).toEqual([false, true]);
});

test('a variant without values for a metric has no bar in its column', () => {
  const result = placement({ points: [100], algorithms: ['ring', 'jump', 'maglev'] });
  const without = {
    ...result,
    points: result.points.map((each) => ({
      ...each,
      rows: each.rows.filter(
        ({ metric }) => metric !== 'keys on the fullest member relative to the mean' || each.at[0] !== 1,
      ),
    })),
  };
  const dashes = (sweep: SweepResult) => texts(measuresByValue.spec(sweep)).filter((text) => text === '–');
  expect([dashes(without).length, dashes(result).length]).toEqual([1, 0]);
});
