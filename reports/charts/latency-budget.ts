/**
 * Latency budget: the time of an operation by hop.
 *
 * Means add up and are drawn as a waterfall; 99th percentiles do not, so each is drawn separately.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { figuresUpTo, highest, nameAxis } from './axes.js';
import { byName, notDrawn, runFrame, sentences, stacked } from './frame.js';
import { group } from './marks.js';
import { INK, OKABE_ITO, textWidth } from './theme.js';
import { atMost, number, quantity, shortNames } from './words.js';

type Part = ReportData['latencyBudget'][number];

const PARTS = {
  wait: { label: 'waiting', color: OKABE_ITO.orange },
  service: { label: 'service', color: OKABE_ITO.blue },
  calls: { label: 'calls to others', color: OKABE_ITO.green },
  rest: { label: 'network and the rest', color: INK.line },
};
const CLIENTS_MAX = 3;
const HOPS_MAX = 14;
const ROW_HEIGHT = 34;
const [LEFT, RIGHT, NAMES] = [420, 270, 180];
const WHOLE = 'the whole';

export const latencyBudget: Chart = {
  name: 'latency-budget',
  title: 'Latency budget',
  question: 'Where does the time go, and which hop has to get faster?',
  howToRead: (data) =>
    sentences(
      'Left: the mean time of an operation, each hop beginning where the one before it ends; the parts add up to the whole. Right: the 99th percentile of each hop alone. Percentiles do not add up, since an operation is rarely slow at every hop.',
      data.latencyBudget.some(({ part }) => part === 'calls') &&
        'A call lasts as long as its caller waits for the answer: the way there and back, queues and work of the callee, and retries.',
      (data.budgetLimits ?? []).length > 0 && 'Dashed: the limit that was set for the whole.',
    ),
  needs: 'operations whose time can be told apart by hops',
  applies: (data) => data.latencyBudget.length > 0,
  finding,
  spec,
};

interface Hop {
  readonly name: string;
  readonly parts: readonly { readonly part: Part['part']; readonly from: number; readonly to: number }[];
  readonly from: number;
  readonly to: number;
  readonly p99: number | null;
  /** Whether the hop has percentiles; the remainder has none. */
  readonly measured: boolean;
}

interface Budget {
  readonly client: string;
  readonly hops: readonly Hop[];
  readonly mean: number;
  readonly p99: number | null;
  readonly limit: number | null;
}

function budgets(data: ReportData): readonly Budget[] {
  const clients = [...new Set(data.latencyBudget.map(({ client }) => client))];
  return clients.map((client): Budget => {
    const own = data.latencyBudget.filter((row) => row.client === client);
    const named = [...new Set(own.map(({ hop }) => hop))];
    const names = shortNames(named, 26);
    let at = 0;
    const hops = named.map((hop, i): Hop => {
      const from = at;
      const rows = own.filter((row) => row.hop === hop);
      const parts = rows.map(({ part, mean_ms }) => {
        const start = at;
        at += Math.max(0, mean_ms);
        return { part, from: start, to: at };
      });
      const p99 = rows.find(({ p99_ms }) => p99_ms !== null)?.p99_ms ?? null;
      const measured = rows.some(({ part }) => part !== 'rest');
      return { name: names[i]!, parts, from, to: at, p99, measured };
    });
    const whole = data.latencyPercentiles.find(
      (row) => row.client === client && row.operation === 'all' && row.quantile === 0.99,
    );
    const limit = data.budgetLimits?.find((row) => row.client === client)?.limit_ms ?? null;
    return { client, hops, mean: at, p99: whole?.latency_ms ?? null, limit };
  });
}

/** `An operation of app takes 21 ms on average, 46 % of it in ranking; p99 48 ms, within the limit of 60 ms`. */
function finding(data: ReportData): string {
  const { client, hops, mean, p99, limit } = budgets(data)[0]!;
  const most = hops.reduce((a, b) => (b.to - b.from > a.to - a.from ? b : a));
  const share =
    mean > 0
      ? `, ${quantity(Number(((most.to - most.from) / mean).toFixed(2)), 'ratio')} of it in ${most.name.includes(' ') ? `"${most.name}"` : most.name}`
      : '';
  const against =
    limit === null || p99 === null
      ? ''
      : `, ${p99 < limit ? 'within' : 'beyond'} the limit of ${quantity(limit, 'ms')}`;
  const rare = p99 === null ? '' : `; its p99 is ${quantity(p99, 'ms')}${against}`;
  return `An operation of ${client} takes ${quantity(mean, 'ms')} on average${share}${rare}`;
}

function spec(data: ReportData): Spec {
  const all = budgets(data);
  const drawn = all.slice(0, CLIENTS_MAX);
  const cut = drawn.reduce((sum, { hops }) => sum + Math.max(0, hops.length - HOPS_MAX), 0);
  return runFrame(
    data,
    {
      title: finding(data),
      subtitle: [
        ...drawn.map(waits),
        notDrawn(all.length - drawn.length, 'more client group'),
        notDrawn(cut, 'hop'),
      ],
    },
    stacked(drawn.map((budget) => panel(budget, drawn.length > 1))),
  );
}

/** How much time is spent in queues, which more servers would reduce, and in calls. */
function waits({ client, hops, mean }: Budget): string | false {
  const parts = hops.flatMap((hop) => hop.parts);
  const shareOf = (kind: Part['part']): string | undefined => {
    const own = parts.filter(({ part }) => part === kind);
    if (!(mean > 0) || own.length === 0) return undefined;
    const share = own.reduce((sum, { from, to }) => sum + to - from, 0) / mean;
    return quantity(Number(share.toFixed(3)), 'ratio');
  };
  const [wait, calls] = [shareOf('wait'), shareOf('calls')];
  if (wait === undefined) return false;
  const called = calls === undefined ? '' : `; ${calls} is calls to others, with the queues there`;
  return `Of the mean of ${client}, ${wait} is waiting in queues${called}.`;
}

function panel(budget: Budget, named: boolean): Spec {
  const byLength = budget.hops.toSorted((a, b) => b.to - b.from - (a.to - a.from));
  const hops = atMost(budget.hops, HOPS_MAX, byLength);
  const names = [...hops.map(({ name }) => name), WHOLE];
  const height = ROW_HEIGHT * names.length;
  // Aligns the titles: that of the right panel is above the label of the limit.
  const title = {
    text: `${named ? `${budget.client}: ` : ''}mean time (ms)`,
    offset: budget.limit === null ? 6 : 21,
  };
  return {
    hconcat: [
      { title, width: LEFT, height, layer: waterfall(budget, hops, names) },
      { title: 'p99 of each alone (ms)', width: RIGHT, height, layer: percentiles(budget, hops, names) },
    ],
    spacing: 24,
  };
}

function rowAxis(names: readonly string[], labels: boolean): Spec {
  const room = labels ? { minExtent: NAMES, maxExtent: NAMES, labelLimit: NAMES } : { labels: false };
  const axis = nameAxis('name', names, { grid: false, ...room });
  return { ...axis, scale: { domain: [...names], padding: 0.25 } };
}

/** Labels to the right of their bars. */
const AFTER = { type: 'text', align: 'left', dx: 4 };

function waterfall({ mean }: Budget, hops: readonly Hop[], names: readonly string[]): Spec[] {
  const x = figuresUpTo(mean, null, 1.18);
  const y = rowAxis(names, true);
  const bars = hops.flatMap(({ name, parts }) =>
    parts.map(({ part, from, to }) => ({ name, from, to, part: PARTS[part].label })),
  );
  const used = Object.values(PARTS).filter(({ label }) => bars.some(({ part }) => part === label));
  const color = byName(
    'part',
    used.map(({ label }) => label),
    null,
    used.map((part) => part.color),
  );
  const texts = [...hops, { name: WHOLE, from: 0, to: mean }].map(({ name, from, to }) => ({
    ...{ name, to, text: number(to - from) },
  }));
  // Connects the end of each hop with the start of the next.
  const steps = hops.map(({ name, to }, i) => ({ name, at: to, next: names[i + 1]! }));
  const between = { y, x: { ...x, field: 'from' }, x2: { field: 'to' } };
  return [
    ...group(steps, { x: { ...x, field: 'at' }, y, y2: { field: 'next' } }, [
      { mark: { type: 'rule', strokeWidth: 1, strokeDash: [2, 2], color: INK.line } },
    ]),
    ...group(bars, { ...between, color }, [{ mark: { type: 'bar', stroke: 'white', strokeWidth: 0.5 } }]),
    ...group([{ name: WHOLE, from: 0, to: mean }], between, [{ mark: { type: 'bar', color: INK.soft } }]),
    ...group(texts, { y, x: { ...x, field: 'to' }, text: { field: 'text' } }, [{ mark: AFTER }]),
  ];
}

function percentiles({ p99, limit }: Budget, hops: readonly Hop[], names: readonly string[]): Spec[] {
  const rows = [...hops, { name: WHOLE, p99, measured: true }];
  const top = highest([...rows.map((row) => row.p99 ?? 0), limit ?? 0]);
  const x = figuresUpTo(top, null, 1.25);
  const y = rowAxis(names, false);
  const bars = rows.flatMap((row) => (row.p99 === null ? [] : [{ name: row.name, from: 0, p99: row.p99 }]));
  const texts = rows
    .filter((row) => row.p99 !== null || row.measured)
    .map((row) => ({
      ...{ name: row.name, p99: row.p99 ?? 0, text: row.p99 === null ? 'too few' : number(row.p99) },
    }));
  return [
    ...group(bars, { y, x: { ...x, field: 'from' }, x2: { field: 'p99' } }, [
      { mark: { type: 'bar', color: OKABE_ITO.sky } },
    ]),
    ...(limit === null ? [] : limitLine(limit, 1.25 * top || 1, x)),
    ...group(texts, { y, x: { ...x, field: 'p99' }, text: { field: 'text' } }, [
      { mark: { ...AFTER, style: 'halo' } },
      { mark: AFTER },
    ]),
  ];
}

function limitLine(limit: number, ceiling: number, x: Spec): Spec[] {
  const text = `limit ${quantity(limit, 'ms')}`;
  const align = limit / ceiling + textWidth(text, 11) / 2 / RIGHT > 1 ? 'right' : 'center';
  return group([{ limit, text }], { x: { ...x, field: 'limit' } }, [
    { mark: { type: 'rule', strokeDash: [5, 4], strokeWidth: 1.5, color: INK.text } },
    {
      mark: { type: 'text', align, baseline: 'bottom' },
      encoding: { y: { value: -4 }, text: { field: 'text' } },
    },
  ]);
}
