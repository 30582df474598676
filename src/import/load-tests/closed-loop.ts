/** Describes the load of a tool whose users each wait for a response before they send the next request. */
import { formatCount, formatNumber, formatRate } from '../../analysis/format.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Found, Measurement } from '../found.js';
import { unsteady } from './latencies.js';

export interface Users {
  /** The greatest and the mean number of active users. */
  readonly peak: number;
  readonly mean: number;
  readonly think: Duration;
}

/** The mean number of users, as a share of the peak, if a linear ramp takes half of the test. */
const RAMP = 0.75;
const STEADY = 0.9;

/** A test that is mostly a ramp keeps its profile. Any other becomes a closed loop with the peak number of users. */
export function withUsers(measurement: Measurement, users: Users | undefined, found: Found): Measurement {
  const { source, profile, mean: latency = 0 } = measurement;
  const warn = (text: string) => found.warnings.push(`${source}: ${text}`);
  if (profile !== undefined) found.warnings.push(unsteady(source));
  if (users === undefined) return measurement;
  const { peak, mean, think } = users;
  if (profile !== undefined && mean < RAMP * peak) {
    warn(
      `up to ${formatCount(peak, 'user')} waited for their responses, but the imported arrivals follow the measured rate however slow the responses are.`,
    );
    return measurement;
  }
  warn(
    `the test was a closed loop of ${formatCount(peak, 'user')}, which sends less when responses are slow.`,
  );
  if (mean < STEADY * peak)
    warn(
      `only ${formatNumber(mean)} users were active on average. The scenario has the peak, at about ${formatRate((peak * SECOND) / (latency + think))}.`,
    );
  return { ...measurement, spacing: undefined, profile: undefined, closed: { clients: peak, think } };
}
