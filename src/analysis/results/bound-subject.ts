/** What an expectation bounds, for the titles and the bounds of charts. The bound and the verdict are in the result. */

import type { Measurable } from '../metrics/measure.js';
import type { Share } from '../metrics/metrics.js';

export interface BoundSubject {
  /** The text of the expectation. */
  readonly text: string;
  readonly statistic: Measurable;
  /** The client group, or the name of the resource, such as `api cores`. */
  readonly of: string;
  /** The name of an operation, or `all`. */
  readonly operation: string;
  /** Whether a latency is that of a client group, or the waiting time or total time at a resource. */
  readonly measuredAt: 'client' | 'wait' | 'sojourn';
  readonly during: Share;
  /** Set if the bound applies to every time window, so that its metric is that of the worst one. */
  readonly isWindowed?: true;
}
