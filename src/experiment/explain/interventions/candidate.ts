/** The changes that a search chooses from. */

import type { Factor } from '../../../analysis/results/advice.js';
import type { Change } from '../../../model/change.js';
import type { Override } from '../../../scenario/settings.js';
import type { ScenarioFile } from '../../../scenario/source.js';

/** A scenario file and the settings that override its values. */
export interface Editable {
  readonly source: Pick<ScenarioFile, 'file' | 'loadAgain' | 'values' | 'copies'>;
  readonly settings: readonly Override[];
}

/** A labelled list of settings. */
export interface Intervention {
  readonly label: string;
  readonly settings: readonly Override[];
  /** By which factor a number changes, or 1 if the change has no size. */
  readonly factor: number;
}

/** One thing to change, in one direction. */
export interface Candidate extends Pick<Change, 'against' | 'givesUp' | 'shedsLoad'> {
  readonly factor: Factor;
  /** The sizes of the change, the smallest first. The parser may reject some. */
  readonly steps: readonly Intervention[];
  readonly direction: 'more' | 'less' | 'other';
  /** Whether the file mentions the value. */
  readonly isStated: boolean;
  /** Set if the settings of a step are one change, as a request and its limit are. */
  readonly isOneChange?: true;
  /** Set if a change can be too large as well as too small, even where it helps. */
  readonly hasOptimum?: true;
  /** Set if it makes fewer or later retries, hedged requests or reconnections. */
  readonly curbsRepeats?: boolean;
  /** Set if it lengthens the timeout of a call. */
  readonly extendsTimeout?: boolean;
  /** The resources that it relieves, if there are several. Without a group, they may belong to any group. */
  readonly relieves?: { readonly group?: string; readonly resources: readonly string[] };
  /** A factor on its priority. For example, a short step of a service has a low weight. */
  readonly weight: number;
}

/** Whether the candidate makes a resource larger. */
export const addsCapacity = ({ factor: { role }, direction }: Candidate): boolean =>
  (role === 'limit' || role === 'hardware') && direction !== 'less';

/** Whether the candidate needs neither hardware nor new code. It may give something up only if the file chose the value, or if it curbs repeats or sheds load. */
export const isFree = ({
  factor: { role },
  givesUp,
  isStated,
  curbsRepeats,
  shedsLoad,
}: Candidate): boolean =>
  curbsRepeats ||
  shedsLoad ||
  role === 'limit' ||
  (role === 'setting' && (givesUp === undefined || isStated));

/** Whether the candidate is a free change to the policy of an edge. */
export const isFreePolicy = (candidate: Candidate): boolean =>
  candidate.factor.callee !== undefined && isFree(candidate);

/** Whether the candidate can break a feedback loop that sustains an overload. */
export const breaksLoop = ({ against }: Candidate): boolean =>
  against.includes('retries') || against.includes('collapse');
