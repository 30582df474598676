/** A slider that selects a time in the run, drawn over a sketch of throughput and faults. */
import type { ReportData } from '../../../analysis/results/result.js';
import { byId, refill, svg } from '../dom.js';

export function createTimeline() {
  const input = byId<HTMLInputElement>('time');
  const now = () => Number(input.valueAsNumber.toPrecision(3));
  const pointAt = (time_s: number) => {
    input.valueAsNumber = time_s;
    input.ariaValueText = byId('now').textContent = `${now()} s`;
  };
  input.oninput = () => pointAt(now());
  return {
    /** The selected time, in seconds. */
    now,
    pointAt,
    show(report: ReportData): void {
      const { duration_s } = report.detail;
      refill(byId('rates'), [sketch(report)]);
      if (input.max === String(duration_s)) return;
      input.max = String(duration_s);
      pointAt(duration_s / 2);
    },
  };
}

function sketch({ throughputOverTime, detail: { duration_s, faults } }: ReportData): SVGElement {
  const windows = new Map<number, { ok: number; all: number }>();
  for (const { time_s, outcome, rate_per_s } of throughputOverTime) {
    const { ok, all } = windows.get(time_s) ?? { ok: 0, all: 0 };
    windows.set(time_s, { ok: ok + (outcome === 'ok' ? rate_per_s : 0), all: all + rate_per_s });
  }
  const times = [...windows.keys()].sort((a, b) => a - b);
  const top = 1.15 * Math.max(0, ...[...windows.values()].map(({ all }) => all)) || 1;
  const bar = (name: string, from: number, to: number, low: number, high: number) =>
    svg('rect', { class: name, x: from, width: Math.max(0, to - from), y: top - high, height: high - low });
  return svg(
    'svg',
    {
      viewBox: `0 0 ${duration_s} ${top}`,
      preserveAspectRatio: 'none',
      'shape-rendering': 'crispEdges',
      'aria-hidden': 'true',
    },
    ...faults.map(({ from_s, to_s }) => bar('band', from_s, to_s, 0, top)),
    ...times.flatMap((from, i) => {
      const { ok, all } = windows.get(from)!;
      const to = times[i + 1] ?? duration_s;
      return [bar('answered', from, to, 0, ok), bar('unanswered', from, to, ok, all)];
    }),
  );
}
