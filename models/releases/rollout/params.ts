/** The parameters of a rollout. */

import {
  asFact,
  change,
  choice,
  type Duration,
  delay,
  duration,
  FIRST_VERSION,
  formatDuration,
  type Given,
  type NamedGroup,
  nodes,
  orNone,
  type ParamsOf,
  SECOND,
  structured,
  withChanges,
} from '../../../src/model/index.js';
import { noChanges, shared } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';
import { sloParam } from '../monitoring/params.js';
import { durationOf } from '../monitoring/query.js';
import { groupIn, readGate } from './gate.js';
import { type Amount, partOf } from './replica-sets.js';

export const KUBERNETES = 'kubernetes@1.34';
export const FIRST_RELEASE = [60 * SECOND];
const BAKE = '5min';
const STEPPED = ['canary', 'config'];

/** The default of `maxSurge` and `maxUnavailable`. */
export const QUARTER: Amount = { value: 0.25, isShare: true };

function groupOf(given: Given) {
  return groupIn(given.param('group'), 'the name of the group to release to');
}

function readVersions(given: Given): readonly string[] {
  const { name, versions } = groupOf(given);
  if (versions.length === 1)
    given.fail(`a version of ${name}, but it has none`, `add versions: { v2: { errors: 1% } } to ${name}`);
  let running = FIRST_VERSION;
  return given.items().map((each) => {
    const version = each.text();
    if (!versions.includes(version)) each.failChoice(`a version of ${name}`, version, versions);
    if (version === running) each.fail(`another version than ${running}, which precedes it`);
    running = version;
    return version;
  });
}

const readAmount = (given: Given): Amount =>
  given.text().endsWith('%')
    ? { value: given.quantity('ratio'), isShare: true }
    : { value: given.count(), isShare: false };

function readSteps(given: Given): readonly number[] {
  const { name, count } = groupOf(given);
  let before = 0;
  return given.items().map((each) => {
    const share = each.quantity('ratio');
    if (share <= before || share === 1)
      each.fail(
        'a share above that of the stage before it, and below 100%',
        'the last stage, to 100%, is implied',
      );
    if (count > 0 && partOf(share, count) < 1)
      each.fail(
        `a share that amounts to at least one of the ${count} nodes of ${name}`,
        'traffic is divided by nodes; for a smaller share, use more and smaller nodes',
      );
    before = share;
    return share;
  });
}

function readConditions(given: Given) {
  if (given.json === 'none') return undefined;
  const isRepeated = (given.param('gateInterval').json ?? 'none') !== 'none';
  const name = isRepeated ? 'gateInterval' : 'bake';
  const window = { given: given.param(name), length: durationOf(given, name, BAKE) };
  const hasSteps =
    STEPPED.includes(String(given.param('strategy').json)) && given.param('stages').items().length > 0;
  const [first] = given.param('at').items();
  const before = hasSteps ? Infinity : (first?.quantity('duration') ?? FIRST_RELEASE[0]!);
  return readGate(given, { group: groupOf(given).name, before, window });
}

const AMOUNT = 'as a number or as a share of the desired size';

const definitions = {
  like: shared.like(['none', KUBERNETES], 'none', 'Kubernetes does not roll back a rollout that has stalled'),
  group: nodes('The node group that this model controls. The versions are released to it'),
  version: structured(
    'The version to release, from the `versions` of the group. A list gives several releases, each of which replaces the one before it',
    readVersions,
    'version name, or a list of them',
  ),
  at: structured(
    'The time of the release, or a list with the time of each. The default is 1min',
    (given) => given.items().map((each) => each.quantity('duration')),
    'duration, or a list of them',
  ),
  strategy: choice(
    ['rolling', 'recreate', 'blue-green', 'canary', 'config'],
    'rolling',
    'How the version is released. `config` changes running nodes without a restart, as a configuration or a feature flag does',
  ),
  maxSurge: structured(
    `The nodes that a rolling update may add, ${AMOUNT}. A share is rounded up, and the default is 25%`,
    readAmount,
    'integer or share',
  ),
  maxUnavailable: structured(
    `The nodes that may be unavailable during a rolling update, ${AMOUNT}. A share is rounded down, and the default is 25%`,
    readAmount,
    'integer or share',
  ),
  minReady: duration('0s', 'The time for which a new node must be ready before it counts as available'),
  stages: structured(
    'The shares of the nodes that get the version first, such as `[10%, 50%]`. Each is rounded down to whole nodes',
    readSteps,
    'list of shares',
  ),
  bake: duration(
    BAKE,
    'The time for which each stage runs. Without stages, it is how long the gate keeps checking after the rollout, and how long blue-green keeps the old nodes',
  ),
  gate: structured(
    'Conditions on the new version, such as `[error-rate < 1%, p99 < 1.2 x baseline, error-rate < baseline + 0.5%, restarts < 1, memory < 1.2 x baseline, lag < 30s, backlog < 1000, no alerts]`, or `none`. If one is false, the release is rolled back. The baseline is the previous version; without stages, that includes its requests before the release. With `requests >= 200`, the gate waits until it has seen that many responses of the new version',
    readConditions,
    'list of conditions, or none',
  ),
  monitoring: nodes('The monitoring that the gate queries'),
  gateInterval: orNone(
    duration(
      'none',
      'The time between two checks of the gate, each of which covers that time. With `none`, the gate checks once, over the whole bake time',
    ),
    Infinity,
  ),
  propagation: asFact(delay('uniform(1s, 30s)', 'The time that a configuration takes to reach a node'), {
    range: ['1s', '1min'],
    source: 'An estimate of the mean, from a push to a poll every two minutes',
    noun: 'propagation time',
  }),
  progressDeadline: duration(
    '10min',
    'A release has stalled if no further node becomes available for this long, or if the gate has no data or too few requests for this long',
  ),
  slo: sloParam('The rest are the error budget of 30 days'),
};

export const params = withChanges(definitions, {
  strategy: change.to('rolling', ['errors', 'overload'], {
    from: ['recreate'],
    givesUp: 'having one version at a time',
  }),
  maxSurge: [
    change.more('latency'),
    change.more('latency', { from: [0, '0%'], start: 1 }),
    change.more('latency', { from: [''], start: '25%' }),
  ],
  maxUnavailable: change.to(0, ['errors', 'overload', 'latency'], { with: { maxSurge: '25%' } }),
  // A search for longer times would pass by postponing the release beyond the end of the run.
  minReady: change.to('30s', ['latency', 'overload'], { from: ['0s'], givesUp: 'fast releases' }),
  stages: [change.less('errors'), change.less('errors', { within: '0' })],
  bake: [
    change.more('errors', { givesUp: 'fast releases' }),
    change.less('latency', { givesUp: 'evidence for the gate' }),
  ],
  gateInterval: change.less(['errors', 'latency'], { start: '1min' }),
  ...noChanges('version', 'at', 'gate', 'propagation', 'progressDeadline', 'slo'),
});

export type Params = ParamsOf<typeof params>;

const REPLACING = ['rolling', 'recreate', 'blue-green', 'canary'];

export const appliesWhen = { propagation: { strategy: ['config'] }, minReady: { strategy: REPLACING } };

export function checkParams(
  p: Params,
  groupsOf: (param: string) => readonly NamedGroup[],
  _: boolean,
  end: Duration,
) {
  const [group, ...more] = groupsOf('group');
  const { strategy, version = [], at = FIRST_RELEASE, stages = [], gate = [] } = p;
  const isRolling = strategy === 'rolling' || strategy === 'canary';
  const onlyFor = (applies: boolean, name: 'maxSurge' | 'maxUnavailable' | 'stages', where: string) =>
    rule(
      !applies && p[name] !== undefined,
      name,
      `no value, because it applies only to ${where}`,
      'strategy',
    );
  const bakes = gate.length + stages.length > 0 || strategy === 'blue-green';
  const left = end - at.at(-1)!;
  return [
    rule(group === undefined || more.length > 0 || group.isOwn, 'group', 'the name of one other node group'),
    rule(version.length === 0, 'version', 'the version to release, such as v2'),
    rule(
      version.length > 0 && at.length !== version.length,
      'at',
      `one time for each version (${version.length} in total)`,
    ),
    rule(
      at.some((time, i) => time <= (at[i - 1] ?? -1)),
      'at',
      'times in ascending order',
    ),
    rule(left <= 0, 'at', `a time before the end of the run, which lasts ${formatDuration(end)}`),
    rule(
      gate.length > 0 && left > 0 && Math.min(p.bake, p.gateInterval) >= left,
      p.gateInterval < Infinity ? 'gateInterval' : 'bake',
      `a duration below ${formatDuration(left)}, because the run ends that long after the release, and the gate must decide before then`,
    ),
    rule(
      p.like === KUBERNETES && strategy !== 'rolling' && strategy !== 'recreate',
      'strategy',
      'rolling or recreate, because a Deployment has no other strategies',
    ),
    rule(
      strategy === 'canary' && stages.length === 0,
      'stages',
      'the shares of the canary, such as [10%, 50%]',
    ),
    onlyFor(isRolling, 'maxSurge', 'rolling and canary'),
    onlyFor(isRolling, 'maxUnavailable', 'rolling and canary'),
    onlyFor(STEPPED.includes(strategy), 'stages', 'canary and config'),
    rule(
      !bakes && p.bake !== 300e9,
      'bake',
      'no value, because there are no stages and no gate',
      'strategy',
      'stages',
      'gate',
    ),
    ...checkGate(p),
    rule(p.progressDeadline <= p.minReady, 'progressDeadline', 'a duration above minReady'),
    rule(p.slo === 1, 'slo', 'less than 100%, because an SLO of 100% leaves no error budget'),
  ];
}

const checkGate = ({ gate = [], gateInterval, monitoring, bake }: Params) => [
  rule(
    gate.length === 0 && gateInterval < Infinity,
    'gateInterval',
    'none, because there is no gate',
    'gate',
  ),
  rule(
    gate.length === 0 && monitoring.length > 0,
    'monitoring',
    'no value, because there is no gate',
    'gate',
  ),
  rule(
    gateInterval < Infinity && (gateInterval > bake || gateInterval === 0),
    'gateInterval',
    'a duration above 0 and at most bake',
  ),
];
