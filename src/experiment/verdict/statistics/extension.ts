/** Builds the note which reports that runs continued noticeably beyond their configured duration, and why. */
import { formatDuration } from '../../../analysis/format.js';
import type { Result } from '../../../analysis/results/result.js';
import type { Instant } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { needsOf } from '../../run/simulate/needs.js';
import { EXTENSION_MIN } from '../constants.js';

export function extensionOf(
  scenario: Scenario,
  runs: readonly { readonly endedAt: Instant }[],
): Pick<Result, 'extended'> {
  const { duration, clients } = scenario;
  const span: number = duration;
  const last = runs.reduce((latest, { endedAt }) => Math.max(latest, endedAt), 0);
  if (last <= (1 + EXTENSION_MIN) * duration) return {};
  const { stations } = needsOf(scenario);
  const requests = stations.size === 0 ? '' : ` and requests at ${[...stations].join(', ')}`;
  const open = clients.length === 0 ? 'customers' : `operations${requests}`;
  const isLoaded = clients.length === 0 || clients.some(({ until, script }) => until >= duration && !script);
  const load = isLoaded
    ? ' Arrivals continued during the extension to keep the load constant, but were not measured.'
    : '';
  return {
    extended:
      `${runs.length === 1 ? 'The run' : 'The longest run'} was extended from ${formatDuration(span)} to ` +
      `${formatDuration(last)}, because measured ${open} had not finished.${load}`,
  };
}
