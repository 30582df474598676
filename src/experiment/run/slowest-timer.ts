/** How long the mechanisms of a system may take to end an outage. */

import { sumOf } from '../../kernel/collect.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import { mean } from '../../language/distributions/index.js';
import type { ParamSpec } from '../../model/params.js';
import type { Policy } from '../../model/policy.js';
import { resizerOf } from '../../scenario/resized.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import type { LoadedScenario } from '../../scenario/source.js';
import { POLICY_DEFAULTS } from '../../sim/calls/defaults.js';
import { longestOf } from '../../sim/calls/longest.js';

const MINUTE = 60 * SECOND;

export const startOf = ({ lifecycle }: NodeGroup): Duration =>
  lifecycle ? mean(lifecycle.start) + mean(lifecycle.ready) + lifecycle.warmUp + lifecycle.discovery : 0;

/** The longest back-off of a container that keeps crashing. Longer timers are too slow to count as a recovery. */
export const TIMER_MAX = 5 * MINUTE;

type Loaded = Pick<LoadedScenario, 'scenario' | 'models'>;

/** The durations among the parameters of all groups, stated or not. */
const durationsOf = ({ scenario: { nodes }, models }: Loaded): Duration[] =>
  nodes.flatMap(({ model, params }) =>
    Object.entries<ParamSpec>(models.get(model)!.params).flatMap(([name, { kind }]) =>
      kind === 'duration' && typeof params[name] === 'number' ? params[name] : [],
    ),
  );

/** The times after which a caller or a model may stop waiting. */
export const waitLimitsOf = (loaded: Loaded): Duration[] => [
  ...durationsOf(loaded),
  ...[POLICY_DEFAULTS, ...policiesIn(loaded.scenario)].flatMap(({ timeout, deadline }) => [
    timeout,
    deadline,
  ]),
];

/** The longest time after which some mechanism may still end an outage, such as an open breaker or an autoscaler. */
export function slowestTimerOf({ scenario, models }: Loaded): Duration {
  const { nodes } = scenario;
  const ofPolicies = policiesIn(scenario).flatMap((policy) => [
    longestOf(policy),
    policy.breaker.kind === 'none' ? 0 : policy.breaker.open,
  ]);
  const ofNodes = nodes.map((group) => {
    const provision = sumOf(nodes, ({ name, lifecycle }) =>
      lifecycle && (name === group.name || name === group.lifecycle?.machines)
        ? mean(lifecycle.provision)
        : 0,
    );
    if (resizerOf(group.name, nodes, models)) return Math.min(TIMER_MAX, MINUTE + provision + startOf(group));
    return group.runtime?.memory === undefined ? Math.min(TIMER_MAX, startOf(group)) : TIMER_MAX;
  });
  return Math.max(
    0,
    ...[...durationsOf({ scenario, models }), ...ofPolicies, ...ofNodes].filter((time) => time <= TIMER_MAX),
  );
}

export const policiesIn = ({ nodes, clients }: Scenario): readonly Policy[] => [
  ...clients,
  ...nodes.flatMap(({ calls }) => Object.values(calls).map((own) => ({ ...POLICY_DEFAULTS, ...own }))),
];
