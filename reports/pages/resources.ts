/** The table of resources in the page of a run. */
import { formatNumber, formatRate, formatRatio } from '../../src/analysis/format.js';
import type { ResourceResult } from '../../src/analysis/results/result.js';
import { type Block, capped, right, table, titled } from './page.js';

const BUSY_MIN = 0.1;
const QUEUE_MIN = 1;
/** The completed rate may be this share below the offered rate, because some work is still in progress when a run ends. */
const SHORTFALL_MIN = 0.02;

const fallsShort = ({ offered_per_s, completed_per_s }: ResourceResult): boolean =>
  completed_per_s < (1 - SHORTFALL_MIN) * offered_per_s;

const isNotable = (each: ResourceResult): boolean =>
  fallsShort(each) || each.queue >= QUEUE_MIN || (each.utilisation ?? 0) >= BUSY_MIN;

/** Builds the table of resources. Returns no blocks if the table of queueing metrics already covers them. */
export function resourceBlocks(resources: readonly ResourceResult[] = []): Block[] {
  const shown = resources.filter(isNotable);
  if (shown.every((each) => each.isStation && !fallsShort(each))) return [];
  const rejects = shown.some(({ rejected_per_s }) => rejected_per_s > 0);
  // Requests that a fault rejects never reach a resource. The table of phases counts them for the group.
  const titles = ['Reached it', 'Completed', ...(rejects ? ['Rejected'] : []), 'Mean queue', 'Utilisation'];
  const rows = shown.map((each) => [
    `${each.group} ${each.resource}`,
    ...[each.offered_per_s, each.completed_per_s, ...(rejects ? [each.rejected_per_s] : [])].map((rate) =>
      formatRate(rate),
    ),
    each.queue < 0.01 ? '0' : formatNumber(each.queue),
    each.utilisation === null ? '–' : formatRatio(each.utilisation),
  ]);
  return titled('Resources', capped(table(['Resource', ...titles.map((title) => right(title))], rows)));
}
