/** The units of the metrics that expectations can bound. */
import { formatCost } from '../../analysis/cost.js';
import {
  formatDuration,
  formatMebibytes,
  formatNumber,
  formatRate,
  formatRatio,
  MEBIBYTE,
} from '../../analysis/format.js';
import type { Bound } from './bound.js';
import type { Measured } from './measured.js';
import { metricKeyword } from './metrics.js';

/** How each kind of metric appears in results: the name of its unit, the divisor to that unit, and its formatter. */
export const UNITS = {
  duration: { unit: 'ms', scale: 1e6, format: formatDuration },
  ratio: { unit: 'ratio', scale: 1, format: formatRatio },
  rate: { unit: '1/s', scale: 1, format: formatRate },
  count: { unit: 'count', scale: 1, format: formatNumber },
  memory: { unit: 'MiB', scale: MEBIBYTE, format: formatMebibytes },
  '$/month': { unit: '$/month', scale: 1, format: formatCost('$') },
  '€/month': { unit: '€/month', scale: 1, format: formatCost('€') },
  '£/month': { unit: '£/month', scale: 1, format: formatCost('£') },
} as const;

/** Formats a value that has the unit of results. */
export const formatResult = (value: number, unit: keyof typeof UNITS): string =>
  UNITS[unit].format(value * UNITS[unit].scale);

export function unitOf(bound: Bound | Measured): keyof typeof UNITS {
  if (bound.kind === 'measured') return bound.unit;
  const { unit } = metricKeyword(bound.metric);
  return unit === 'duration' || unit === 'ratio' || unit === 'rate' ? unit : 'count';
}
