/** The parameters of monitoring, including its alerts. */
import {
  change,
  type Duration,
  duration,
  durations,
  flag,
  type Given,
  MILLISECOND,
  type ParamsOf,
  ratio,
  startParam,
  structured,
  withChanges,
} from '../../../src/model/index.js';
import { formerly } from '../../kit/former.js';
import { noChanges, shared } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';
import { checkWindow, durationOf, isGauge, type Query, readMetric, readThreshold } from './query.js';

export const MONITORING = 'releases/monitoring';

const DEFAULTS = { scrapeInterval: '15s', slo: '99.9%', window: '5min' } as const;
const BUCKETS = [5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000].map((ms) => ms * MILLISECOND);

export const bucketsOf = (stated: readonly Duration[]) => (stated.length === 0 ? BUCKETS : stated);

/** An alert fires when all of its queries have been beyond the threshold for the time `pending`. */
export interface Alert {
  readonly name: string;
  readonly queries: readonly Query[];
  readonly sign: 1 | -1;
  readonly threshold: number;
  readonly pending: Duration;
}

const CONDITION = /^([\w.-]+)\(\s*([\w-]+)(?:\.([\w-]+))?\s*\)\s*([<>])\s*([^\s=]\S*(?: \S+)?)$/;
const EXAMPLES =
  'a condition such as burn-rate(api) > 14.4, error-rate(api) > 1%, p99(api) > 500ms, lag(worker) > 1min or up(api) < 1';

function readAlert([name, given]: readonly [string, Given]): Alert {
  given.fields(['when', 'window', 'for']);
  const when = given.get('when');
  const window = given.get('window');
  const pending = given.get('for');
  const text = when.json === undefined ? when.fail(EXAMPLES) : when.text().trim();
  const [, word = '', group = '', version = null, sign, limit = ''] =
    CONDITION.exec(text) ?? when.fail(EXAMPLES);
  const named = readMetric(when, word, group, [
    'burn-rate',
    'error-rate',
    'rate',
    'up',
    'mean',
    'restarts',
    'memory',
  ]);
  const metric = named === 'burn-rate' ? 'error-rate' : named;
  const targets = readTargets(given.param('targets'));
  if (!targets.includes(group)) when.failChoice('a group among the targets', group, targets);
  const { versions } = when.group(group);
  if (version !== null && !versions.includes(version))
    when.failChoice(`a version of ${group}`, version, versions);
  if (version !== null && isGauge(metric))
    when.fail(`${word}(${group}), without a version`, 'work that waits belongs to no version');
  const buckets = given
    .param('buckets')
    .items()
    .map((each) => each.quantity('duration'));
  const threshold =
    named === 'burn-rate'
      ? readBurnRate(when.with(limit))
      : readThreshold(when.with(limit), metric, bucketsOf(buckets.sort((a, b) => a - b)));
  if (sign === '<' ? threshold === 0 : metric === 'error-rate' && threshold >= 1)
    when.fail(
      'a condition that can be true',
      sign === '<' ? undefined : 'no more than 100% of requests can fail',
    );
  if (metric === 'up' && window.json !== undefined)
    window.fail('no window, because up is read at the last scrape');
  const isInstant =
    metric === 'up' || ((isGauge(metric) || metric === 'memory') && window.items().length === 0);
  const queries = (isInstant ? [0] : readWindows(window)).map((length) => ({
    metric,
    group,
    version,
    window: length,
  }));
  return {
    name,
    queries,
    threshold,
    sign: sign === '>' ? 1 : -1,
    pending: pending.json === undefined ? 0 : pending.quantity('duration'),
  };
}

const readWindows = (given: Given): readonly Duration[] =>
  (given.items().length === 0 ? [given.with(DEFAULTS.window)] : given.items()).map((each) => {
    const length = each.quantity('duration');
    checkWindow(each, length, durationOf(given, 'scrapeInterval', DEFAULTS.scrapeInterval));
    return length;
  });

/** Converts a burn rate to the corresponding error ratio. */
function readBurnRate(given: Given): number {
  const slo = given.param('slo');
  const budget = 1 - (slo.json === undefined ? slo.with(DEFAULTS.slo) : slo).quantity('ratio');
  return typeof given.json === 'number'
    ? Number((given.json * budget).toPrecision(12))
    : given.fail('a number such as 14.4');
}

function readTarget(given: Given): string {
  const { name, isProgram } = given.group(given.text());
  if (isProgram)
    given.fail(
      'a group of clients or of models',
      'the responses that a program writes to its connections are not counted; scrape its callers, and use gate: no alerts',
    );
  return name;
}

const readTargets = (given: Given) =>
  given.json === undefined
    ? given.fail('the groups to scrape, such as [api]')
    : [...new Set(given.items().map(readTarget))];

/** Maps each target to the names of its gauges. */
const readScraped = (given: Given): Readonly<Record<string, readonly string[]>> =>
  Object.fromEntries(readTargets(given).map((name) => [name, Object.keys(given.group(name).gauges)]));

export const sloParam = (more: string) =>
  ratio(DEFAULTS.slo, `The share of requests that must succeed. ${more}`);

const definitions = {
  like: shared.like(['prometheus@2.42'], 'prometheus@2.42'),
  targets: structured(
    'The groups to scrape. A node counts the responses that it sends, and a client counts the outcomes that it sees',
    readScraped,
    'group name, or a list of them',
  ),
  alerts: structured(
    'Alerts by name, such as `{ fast-burn: { when: burn-rate(api) > 14.4, window: [1h, 5min], for: 2min } }`. The metrics are `burn-rate`, `error-rate`, `rate`, `up`, `restarts`, `memory` (of the fullest node), `mean` and percentiles such as `p99`, of a group or of a version (`api.v2`). The condition must hold in every window; the default window is 5min. `lag` and `backlog` are read at the last scrape, or averaged over a window if one is given',
    (given) => given.fields().map(readAlert),
    'mapping from name to alert',
  ),
  slo: sloParam('At a burn rate of 1, the rest fail'),
  scrapeInterval: duration(DEFAULTS.scrapeInterval, 'The time between two scrapes. The first is at time 0'),
  evaluationInterval: duration('15s', 'The time between two evaluations of the alerts'),
  evaluationOffset: duration('5s', 'The time of the first evaluation'),
  buckets: durations(
    'The upper bounds of the latency histogram. The default buckets range from 5ms to 10s, as in the Prometheus client libraries',
  ),
  initialised: flag(
    true,
    'Whether a node exports its error counter from its start. Otherwise the series appears with the first error',
  ),
  start: formerly(
    startParam(
      'With `warm`, the windows of the alerts are full of the traffic, errors and latencies that the system has without faults and releases, and an alert that these set off is already firing. With `cold`, they are empty',
    ),
    'cold',
    '0.6.0-dev',
  ),
};

export const params = withChanges(definitions, {
  scrapeInterval: change.less('latency'),
  evaluationInterval: change.less('latency'),
  initialised: change.to(true, 'errors'),
  ...noChanges('targets', 'alerts', 'slo', 'evaluationOffset'),
});

export type Params = ParamsOf<typeof params>;

export const checkParams = (p: Params, _groupsOf: unknown, _changesSize: boolean, end: Duration) => [
  rule(Object.keys(p.targets ?? {}).length === 0, 'targets', 'the groups to scrape, such as [api]'),
  rule(p.scrapeInterval === 0, 'scrapeInterval', 'a duration above 0'),
  rule(p.evaluationInterval === 0, 'evaluationInterval', 'a duration above 0'),
  ...(p.alerts ?? []).map(({ name, pending }) =>
    rule(
      p.evaluationOffset + pending >= end,
      'alerts',
      `alerts that can fire, but ${name} would still be pending at the end of the run`,
    ),
  ),
  rule(p.slo === 1, 'slo', 'less than 100%, which leaves no error budget'),
];
