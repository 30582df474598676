/** Proposes a canary with a gate or a slower pace, and tests whether a released version is the cause of a failure. */
import { formatRatio } from '../../../src/model/index.js';
import { durationNotation, type NodeGroup, type Proposer } from '../../../src/plugin.js';
import { structuredIn } from '../../kit/structured.js';
import { MONITORING, type Params as MonitoringParams } from '../monitoring/params.js';
import { type RolloutGroup, rolloutsOf } from './groups.js';

const CONDITIONS = ['error-rate < baseline + 0.5%', 'mean < 1.2 x baseline'];
/** The limits on the lag, as multiples of the time between two checks. The loosest comes first. */
const LAG_LIMITS = [30, 15, 10, 5, 3, 2, 1];

export const soundVersions: Proposer = (scenario) =>
  rolloutsOf(scenario).flatMap(({ target, versions }) =>
    versions
      .filter((version) => changesText(target, version) !== '')
      .map((version) => ({
        group: target.name,
        role: 'environment',
        against: ['errors', 'latency'],
        subject: `version ${version} of ${target.name}${changesText(target, version)}`,
        label: `release a ${version} of ${target.name} that changes nothing`,
        set: { [`nodes.${target.name}.versions.${version}`]: '{}' },
      })),
  );

export const gatedCanary: Proposer = (scenario) =>
  rolloutsOf(scenario).flatMap((rollout) => {
    const monitoring = scenario.nodes.find(({ model }) => model === MONITORING);
    if (monitoring === undefined) return [];
    return {
      group: rollout.controller.name,
      role: 'setting',
      against: ['errors', 'latency'],
      subject: `the way in which ${rollout.controller.name} checks ${releasedText(rollout)}`,
      ...withGate(rollout, monitoring, CONDITIONS, rollout.hasGate ? undefined : '1min'),
    };
  });

/** A slow consumer delays records instead of responses, and the lag grows until the next check. */
export const gateOnLag: Proposer = (scenario) =>
  rolloutsOf(scenario).flatMap((rollout) => {
    const { controller, target } = rollout;
    const monitoring = scenario.nodes.find(
      (each) =>
        each.model === MONITORING &&
        structuredIn<MonitoringParams['targets']>(each, 'targets')?.[target.name]?.includes('lag'),
    );
    if (monitoring === undefined) return [];
    // The window of a check needs two samples.
    const shortest = 2 * Number(monitoring.params.scrapeInterval);
    const interval = controller.params.gateInterval === shortest ? undefined : durationNotation(shortest);
    return LAG_LIMITS.map((multiple) => ({
      group: controller.name,
      role: 'setting',
      against: ['latency', 'overload'],
      // The lag has no baseline, so the gate cannot tell whether the version causes it.
      givesUp: 'sound releases during which the lag reaches that limit, as it can in a rebalance',
      subject: `the lag that ${controller.name} accepts from ${releasedText(rollout)}`,
      factor: 1 / multiple,
      ...withGate(rollout, monitoring, [`lag < ${durationNotation(multiple * shortest)}`], interval),
    }));
  });

/** The sessions of all nodes that stop together reconnect together. */
export const oneNodeAtATime: Proposer = (scenario) =>
  rolloutsOf(scenario)
    .filter(({ strategy }) => strategy === 'rolling' && scenario.clients.some(({ sessions }) => sessions))
    .map(({ controller: { name }, target }) => ({
      group: name,
      role: 'setting',
      against: ['errors', 'latency', 'overload'],
      givesUp: 'fast releases',
      subject: `the pace of ${name}`,
      label: `replace one node of ${target.name} at a time`,
      set: { [`nodes.${name}.params.maxSurge`]: '1', [`nodes.${name}.params.maxUnavailable`]: '0' },
    }));

/** Adds what a rollout lacks of stages, a gate and these conditions. The label names only what is added. */
function withGate(
  { controller: { name, params }, target, strategy, stages, hasGate }: RolloutGroup,
  monitoring: NodeGroup,
  conditions: readonly string[],
  interval: string | undefined,
) {
  const own = hasGate ? [(params.gate as { written: string | string[] }).written].flat() : [];
  const added = conditions.filter((each) => !own.includes(each));
  const changes = [
    stages.length === 0 && `release to ${target.name} in stages`,
    added.length > 0 &&
      (hasGate
        ? `add ${added.join(' and ')} to the gate of ${name}`
        : `give ${name} the gate ${added.join(' and ')}`),
    interval && `check the gate every ${interval}`,
  ];
  const path = `nodes.${name}.params`;
  return {
    label: changes.filter(Boolean).join(', and '),
    set: {
      ...(added.length > 0 && { [`${path}.gate`]: `[${[...own, ...added].join(', ')}]` }),
      ...(strategy !== 'config' && strategy !== 'canary' && { [`${path}.strategy`]: 'canary' }),
      // The canary gets 5 % of the nodes, but at least one.
      ...(stages.length === 0 && { [`${path}.stages`]: `${Math.ceil(100 / Math.min(target.count, 20))}%` }),
      ...(!hasGate && { [`${path}.monitoring`]: monitoring.name }),
      ...(interval && { [`${path}.gateInterval`]: interval }),
    },
  };
}

const releasedText = ({ target, versions }: RolloutGroup): string =>
  versions.map((version) => `${version}${changesText(target, version)}`).join(' and ');

/** What the file states about a version, as in ` (30 times slower)`. It is empty if the version changes nothing. */
function changesText({ versions = [] }: NodeGroup, version: string): string {
  const stated = versions.find(({ name }) => name === version);
  if (stated === undefined) return '';
  const { errors, slowdown, crashAfter, leak, neverReady } = stated.defects;
  const params = Object.keys(stated.params);
  const changes = [
    slowdown > 1 && `${slowdown} times slower`,
    errors > 0 && `${formatRatio(errors)} errors`,
    crashAfter && 'crashes',
    leak && 'leaks memory',
    neverReady && 'never ready',
    params.length > 0 && `changes ${params.join(' and ')}`,
  ].filter(Boolean);
  return changes.length === 0 ? '' : ` (${changes.join(', ')})`;
}
