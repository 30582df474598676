/** Parses `foretell check --expect`, and sorts the expectations by the kind of checker that evaluates them. */
import { LEVEL_NAMES } from '../../../analysis/check/transactions/levels.js';
import {
  COUNTING_CHECKER_NAMES,
  type CountingCheckerName,
} from '../../../analysis/history/counting-names.js';
import { UsageError } from '../exit.js';
import { known } from '../option-values.js';
import { BOUNDED, GUARANTEES, type Named } from './guarantee.js';

/** The options that select checks. */
export interface Requested {
  readonly object?: string;
  readonly expect?: readonly string[];
  readonly anomalies?: string;
}

export interface Checks extends Requested {
  readonly guarantees: readonly Named[];
  readonly checkers: readonly Named<CountingCheckerName>[];
  /** The expected isolation levels. Absent if there are none. */
  readonly levels?: readonly string[];
  /** Whether the history is checked against a data type, and not only by counting checkers. */
  readonly needsObject: boolean;
}

const STALENESS = 'staleness';
const NEVER_SHOWS = 'never-shows';
const NAMES = [
  ...new Set([
    ...GUARANTEES.map((name) => (name === BOUNDED ? STALENESS : name)),
    ...COUNTING_CHECKER_NAMES,
    ...LEVEL_NAMES,
    NEVER_SHOWS,
  ]),
];

/** Throws {@link UsageError} for an unknown or malformed expectation. */
export function withExpectations(options: Requested): Checks {
  const guarantees: Named[] = [];
  const checkers: Named<CountingCheckerName>[] = [];
  const levels: string[] = [];
  const anomalies = options.anomalies === undefined ? [] : [options.anomalies];
  for (const { name, subject, bound } of (options.expect ?? []).map(parse)) {
    const checker = COUNTING_CHECKER_NAMES.find((each) => each === name);
    if (name === STALENESS) guarantees.push({ name: BOUNDED, bound });
    else if (name === NEVER_SHOWS) anomalies.push(subject.split('.').at(-1)!);
    else if (GUARANTEES.includes(name)) guarantees.push({ name });
    else if (checker !== undefined) checkers.push({ name: checker, bound });
    else levels.push(name);
  }
  const needsObject =
    checkers.length === 0 ||
    guarantees.length > 0 ||
    levels.length > 0 ||
    anomalies.length > Number(options.anomalies !== undefined);
  return {
    guarantees,
    checkers,
    needsObject,
    ...(levels.length > 0 && { levels }),
    ...(anomalies.length > 0 && { anomalies: anomalies.join() }),
  };
}

/** Splits `staleness(app) < 500ms`. The group is optional and is ignored, because a history has no groups. */
function parse(text: string): Named & { readonly subject: string } {
  const [, keyword = text, subject = '', rest] =
    /^\s*:?([\w.+-]+)\s*(?:\(([^()]*)\))?\s*(.*?)\s*$/.exec(text) ?? [];
  if (/^(p[\d.]+|mean|max|availability|throughput|utilisation)$/.test(keyword))
    throw new UsageError(
      `--expect ${keyword} is about performance, but foretell check tests only correctness; use it in the expect list of a scenario`,
    );
  const name = known('expectation for histories', keyword, NAMES);
  const bound = rest || undefined;
  if (bound !== undefined && name !== STALENESS && name !== 'lag')
    throw new UsageError(`--expect ${name} takes no bound; remove "${bound}"`);
  if (name === NEVER_SHOWS && !/[^.\s]\s*$/.test(subject))
    throw new UsageError(`--expect ${name} needs an anomaly, as in "${name}(lost-update)"`);
  return { name, subject, bound };
}
