/** Labels and colours that the diagrams and tables of systems share. */

import type { Spec } from '../../../src/analysis/results/chart.js';
import type { CriticalPath, EdgeMetrics, Part, System } from '../../../src/analysis/results/system.js';
import { byName } from '../frame.js';
import { percent, quantity } from '../text.js';
import { INK, OKABE_ITO } from '../theme.js';

/** One design of a sweep or a comparison. A single run is one variant without a name. */
export interface Variant {
  readonly name: string;
  readonly system: System;
}

export const PARTS: Readonly<Record<Part, { readonly label: string; readonly color: string }>> = {
  work: { label: 'working', color: OKABE_ITO.blue },
  queue: { label: 'waiting in a queue', color: OKABE_ITO.orange },
  blocked: { label: 'waiting for a lock, commit or event', color: OKABE_ITO.vermillion },
  pool: { label: 'waiting for a connection', color: OKABE_ITO.sky },
  backoff: { label: 'backoff', color: OKABE_ITO.green },
  network: { label: 'network', color: INK.soft },
  silence: { label: 'no response', color: OKABE_ITO.purple },
};

/** The colour scale for rows whose `part` is one of these labels. */
export function partColors(rows: readonly { readonly part: string }[]): Spec {
  const used = Object.values(PARTS).filter(({ label }) => rows.some(({ part }) => part === label));
  return byName(
    'part',
    used.map(({ label }) => label),
    null,
    used.map(({ color }) => color),
  );
}

/** Formats milliseconds. Values below 1 ns are shown as 0, because they come only from the minimum retry delay. */
export const ms = (value: number): string => quantity(value < 1e-6 ? 0 : value, 'ms');

export const percentileText = ({ value_ms, missing }: EdgeMetrics['p99']): string =>
  value_ms !== null ? ms(value_ms) : missing === 'too few' ? missing : 'no response';

/** Names the operations that a critical path covers, such as `shoppers` or `shoppers.browse`. */
export const pathName = ({ client, operation, isEndToEnd }: CriticalPath): string =>
  [client, ...(isEndToEnd ? ['end-to-end'] : []), ...(operation === 'all' ? [] : [operation])].join('.');

/** Describes the longest hop of a path, for example `queue for threads at shop (62 %)`. */
export const longestHop = (path: CriticalPath | undefined): string =>
  path?.hops[0] === undefined ? '–' : `${path.hops[0].hop} (${percent(path.hops[0].mean_ms / path.mean_ms)})`;
