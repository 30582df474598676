/** The parts that all charts share: title and notes, labels of faults, and the periods of a bound. */
import { describe, expect, test } from 'vitest';
import { periodsOf } from '../../../reports/charts/bound.js';
import { faultLabels, faultsWithin } from '../../../reports/charts/fault-bands.js';
import { faultText } from '../../../reports/charts/fault-text.js';
import { frame, type Remarks } from '../../../reports/charts/frame.js';
import { textWidth } from '../../../reports/charts/theme.js';
import { loadFont } from '../../../reports/pages/font.js';

const fault = (text: string, nodes: readonly string[] = [], from_s = 10, to_s = 20) => ({
  text,
  kind: text.split(' ')[0]!,
  nodes,
  from_s,
  to_s,
  affected: 1,
  unit: 'nodes',
});

describe('the frame', () => {
  const SOURCE = 'Shop · seed 1 · foretell 1.0.0';
  const LONG = 'The queue of the payment service grows without limit while its database is slower than usual';
  const framed = (title: string, subtitle: Remarks = []) => {
    const spec = frame({ scenario: 'Shop', seeds: ['1'], version: '1.0.0' }, { title, subtitle }, {});
    return {
      ...(spec.title as { text: string[]; subtitle?: string[] }),
      ...(spec.usermeta as { notes: string[] }),
    };
  };

  test('the first remark stands under the title, and the others and the source are notes', () => {
    expect(framed('Title', [false, 'One.', 'Two.'])).toMatchObject({
      subtitle: ['One.'],
      notes: ['Two.', SOURCE],
    });
  });

  test('a remark that is too long is split only between sentences', () => {
    expect(framed('Title', [`${LONG}. ${LONG}.`])).toMatchObject({
      subtitle: [`${LONG}.`],
      notes: [`${LONG}.`, SOURCE],
    });
    expect(framed('Title', [`${LONG} and ${LONG}.`]).subtitle).toBeUndefined();
  });

  test('the clauses of a title that need a third line become a remark', () => {
    const { text, subtitle } = framed(`${LONG}; ${LONG}`);
    expect([text.length, text.join(' '), subtitle]).toEqual([2, LONG, [`${LONG}.`]]);
  });

  test('a title is never broken between a number and its unit', () => {
    for (let length = 40; length < 80; length++)
      expect(framed(`${'a'.repeat(length)} is 100 ms at most`).text[0]).not.toMatch(/100$/);
  });

  test('the estimated width of a text is at most a fifth above its width in the font', () => {
    for (const weight of ['normal', 'bold'] as const) {
      const ratio = textWidth(LONG, 12, weight) / loadFont(weight).width(LONG, 12);
      expect(ratio).toBeGreaterThanOrEqual(1);
      expect(ratio).toBeLessThan(1.2);
    }
  });
});

describe('faults', () => {
  test.each([
    ['crash redis at 10s for 10s', ['redis/1', 'redis/2'], 'redis crashes'],
    ['crash [db/1, db/2] (disk: lose) at 1s', ['db/1', 'db/2'], 'db/1 and db/2 crash'],
    ['partition isolate(leader(db)) at 10s for 10s', ['db/1'], 'db/1 is partitioned'],
    ['partition halves(db) at 1s', ['db/1', 'db/2', 'db/3'], 'db is partitioned'],
    ['partition split(region(us), region(eu)) at 1s', ['api/1', 'db/1'], 'us and eu are partitioned'],
    ['degrade db/1 (loss: 100%, flapping: 3s, share: 50%) at 1s', ['db/1'], 'links of db/1 flap'],
    ['slow payments by 5 at 30s for 1min', ['payments/1'], 'payments is 5× slower'],
    ['fail api (share: 20%) at 1s', ['api/1'], 'api fails 20% of requests'],
    ['respond origin (status: 503) at 20s for 20s', ['origin/1'], 'respond origin (status: 503)'],
  ])('%s is described by what happened', (text, nodes, label) => {
    expect(faultText(fault(text, nodes), true)).toBe(label);
  });

  test('a chart of several runs does not name the node that only one run chose', () => {
    expect(faultText(fault('crash leader(db) at 1s', ['db/3']), false)).toBe('db leader crashes');
    expect(faultText(fault('crash random(db) at 1s', ['db/3']), false)).toBe('a node of db crashes');
  });

  test('bands are clipped to the time range, and bands outside it are omitted', () => {
    const all = [fault('crash a', [], 0, 5), fault('crash a', [], 8, 20), fault('crash a', [], 30, 40)];
    expect(faultsWithin(all, [2, 10])).toMatchObject([
      { from_s: 2, to_s: 5 },
      { from_s: 8, to_s: 10 },
    ]);
  });

  const labelsAt = (starts: readonly number[]) =>
    faultLabels(
      starts.map((at, i) => fault(`crash service-${i}`, [], at, at + 1)),
      [0, 100],
      { width: 600 },
    );

  test('labels share a line if there is room, and are stacked otherwise', () => {
    expect(labelsAt([10, 60]).map(({ line }) => line)).toEqual([0, 0]);
    expect(labelsAt([1, 3, 5]).map(({ line }) => line)).toEqual([2, 1, 0]);
  });

  test('labels neither overlap nor leave the panel', () => {
    const labels = labelsAt(Array.from({ length: 30 }, (_, i) => (i * 37) % 100));
    expect(labels.length).toBeGreaterThan(3);
    for (const a of labels) {
      expect(a.left >= 0 && a.right <= 600).toBe(true);
      expect(labels.filter((b) => b.line === a.line && b.left < a.right && a.left < b.right)).toEqual([a]);
    }
  });

  test('a bound applies always, outside the faults, or during them', () => {
    const faults = [fault('crash a', [], 10, 20), fault('crash b', [], 15, 25), fault('crash c', [], 50, 70)];
    expect(periodsOf('always', faults, [5, 60])).toEqual([[5, 60]]);
    expect(periodsOf('outside faults', faults, [5, 60])).toEqual([
      [5, 10],
      [25, 50],
    ]);
    expect(periodsOf('during faults', faults, [5, 60])).toEqual([
      [10, 25],
      [50, 60],
    ]);
  });
});
