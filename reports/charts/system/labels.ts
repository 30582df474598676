/** Writes the texts of the system diagram, for its phase or for one moment. */

import type { Factor } from '../../../src/analysis/results/advice.js';
import type {
  Diagram,
  DiagramEdge,
  DiagramFault,
  DiagramGroup,
} from '../../../src/analysis/results/diagram.js';
import { greatest, sumOf } from '../../../src/kernel/collect.js';
import { isBottleneck, placeOfFactor } from '../../advice-text.js';
import { number, percent, seconds } from '../text.js';
import { textWidth } from '../theme.js';

/** `fault` marks injected faults and errors. `cause` marks what made an expectation fail. */
export type Tone = 'ink' | 'soft' | 'fault' | 'cause';

/** The index of a time window, or `undefined` for the phase of the diagram. */
export type Window = number | undefined;

/** Smaller shares of errors and retries are not shown. */
const ERRORS_MIN = 0.001;
const RETRIES_MIN = 0.05;

const valueIn = (window: Window, whole: number, windows: readonly number[]) =>
  window === undefined ? whole : (windows[window] ?? 0);

/** The lines of an edge's label: its rate, its latency or error rate, and its retries if there are many. */
export function edgeLines(edge: DiagramEdge, window: Window): readonly { text: string; tone: Tone }[] {
  const rate = valueIn(window, edge.rate_per_s, edge.rates_per_s);
  const failed = valueIn(window, edge.failed, edge.failures);
  const retries = valueIn(window, edge.retries_per_s, edge.retryRates_per_s);
  const { p50_ms, p99_ms } = edge;
  const latency = p99_ms !== null ? `p99 ${time(p99_ms)}` : p50_ms !== null && `p50 ${time(p50_ms)}`;
  return [
    { text: `${compact(rate)}/s`, tone: 'ink' as const },
    failed >= ERRORS_MIN
      ? { text: `${percent(failed)} fail`, tone: 'fault' as const }
      : window === undefined && latency !== false && { text: latency, tone: 'soft' as const },
    retries > RETRIES_MIN * rate &&
      edge.retries_per_s > RETRIES_MIN * edge.rate_per_s && {
        text: `+${compact(retries)}/s retries`,
        tone: 'soft' as const,
      },
  ].filter((line) => line !== false);
}

/** The bar of a group: its busiest resource with a limited capacity. */
export function barOf({ resources }: DiagramGroup, window: Window) {
  const bars = resources.flatMap(({ name, utilisation, utilisations }) =>
    utilisation === null ? [] : { name, utilisation: valueIn(window, utilisation, utilisations) },
  );
  return greatest(bars, ({ utilisation }) => utilisation);
}

/**
 * The line under a group's name, such as `service × 4 · 120 queued`. If it does not fit, the icon alone shows the kind.
 */
export function groupLine(group: DiagramGroup, window: Window, fits: (text: string) => boolean): string {
  const { kind, count, countMin = count } = group;
  const replicas =
    countMin < count ? `× ${compact(countMin)}–${compact(count)}` : count > 1 ? `× ${compact(count)}` : '';
  const name = kind === 'client' ? 'clients' : `${kind === 'dns' ? 'DNS' : kind} ${replicas}`.trim();
  const state = stateText(group, window);
  if (state === '') return name;
  const whole = `${name} · ${state}`;
  return fits(whole) ? whole : `${replicas && `${replicas} · `}${state}`;
}

function stateText({ resources, throttled }: DiagramGroup, window: Window): string {
  if (window === undefined && throttled !== undefined) return `${wholePercent(throttled)} throttled`;
  const queue = sumOf(resources, (each) => valueIn(window, each.queue, each.queues));
  return queue >= 1 ? `${compact(Math.round(queue))} queued` : '';
}

export const wholePercent = (share: number): string =>
  share > 0 && share < 0.005 ? '< 1 %' : `${Math.round(100 * share)} %`;

/** What a fault did to a node. Other kinds of faults are shown by their name. */
const HAPPENED: Readonly<Record<string, string>> = {
  crash: 'crashed',
  outage: 'lost',
  restart: 'restarted',
  pause: 'paused',
  hold: 'cut off',
  delay: 'delayed',
  degrade: 'links degraded',
  clock: 'clock wrong',
  disk: 'disk faulty',
  request: 'got a command',
  partition: 'cut off',
  slow: 'slowed',
  fail: 'failing',
};

const hitIn = ({ name }: DiagramGroup, { nodes }: DiagramFault) =>
  nodes.filter((node) => node === name || node.startsWith(`${name}/`));

export const faultsOf = ({ faults }: Diagram, group: DiagramGroup): readonly DiagramFault[] =>
  faults.filter((fault) => hitIn(group, fault).length > 0);

/** Describes a fault of a group, such as `1 of 3 crashed at 20 s`. */
export function faultLine(group: DiagramGroup, fault: DiagramFault): string {
  const hit = hitIn(group, fault).length;
  const { count, countMin = count } = group;
  const part = countMin < count ? `${hit} ` : hit < count ? `${hit} of ${count} ` : '';
  return `${part}${HAPPENED[fault.kind] ?? `${fault.kind} fault`} at ${seconds(fault.from_s, 1)}`;
}

/** The part of the confirmed cause that lies at a group or an edge. */
export const factorAt = ({ failure }: Diagram, name: string): Factor | undefined =>
  failure?.cause?.find((factor) => placeOfFactor(factor) === name);

/** Marks the group that is the confirmed cause of a failure. */
export function causeLine(diagram: Diagram, { name }: DiagramGroup): string | undefined {
  const factor = factorAt(diagram, name);
  return factor && (isBottleneck([factor]) ? 'bottleneck' : 'cause');
}

/** At most three digits: `0.25`, `41.2`, `980`, `12.5k`, `1.2M`. */
export function compact(value: number): string {
  if (value >= 999.5) return value >= 999_500 ? `${number(value / 1e6)}M` : `${number(value / 1e3)}k`;
  return number(Number(value.toPrecision(value < 100 ? 2 : 3)));
}

export function time(ms: number): string {
  if (ms >= 999.5) return `${compact(ms / 1000)} s`;
  return ms < 0.1 ? `${compact(Math.round(ms * 1000))} µs` : `${compact(ms)} ms`;
}

/** Cuts out the middle of a text that is wider than `room`, because names usually differ at their ends. */
export function fitted(text: string, room: number, size: number, weight?: 'bold'): string {
  const chars = [...text];
  let cut = text;
  for (let kept = chars.length - 1; kept > 1 && textWidth(cut, size, weight) > room; kept--)
    cut = `${chars.slice(0, Math.ceil(kept / 2)).join('')}…${chars.slice(-Math.floor(kept / 2)).join('')}`;
  return cut;
}
