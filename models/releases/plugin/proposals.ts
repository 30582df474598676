/** Proposes a canary with a gate or a slower pace, and tests whether a released version is the cause of a failure. */
import type { Proposer } from '../../../src/plugin.js';
import { MONITORING } from '../monitoring/params.js';
import { rolloutsOf } from './groups.js';

const CONDITIONS = ['errors < baseline + 0.5%', 'mean < 1.2 x baseline'];

export const soundVersions: Proposer = (scenario) =>
  rolloutsOf(scenario).flatMap(({ target, versions }) =>
    versions.map((version) => ({
      group: target.name,
      role: 'environment',
      against: ['errors', 'latency'],
      subject: `version ${version} of ${target.name}`,
      label: `release a ${version} of ${target.name} that changes nothing`,
      set: { [`nodes.${target.name}.versions.${version}`]: '{}' },
    })),
  );

export const gatedCanary: Proposer = (scenario) =>
  rolloutsOf(scenario).flatMap(({ controller: { name, params }, target, strategy, stages, hasGate }) => {
    const monitoring = scenario.nodes.find(({ model }) => model === MONITORING);
    if (monitoring === undefined) return [];
    const own = hasGate ? [(params.gate as { written: string | string[] }).written].flat() : [];
    const path = `nodes.${name}.params`;
    return {
      group: name,
      role: 'setting',
      against: ['errors', 'latency'],
      subject: `the way in which ${name} checks a release`,
      label: `release to ${target.name} in stages, with a gate on errors and mean latency`,
      set: {
        [`${path}.gate`]: `[${[...new Set([...own, ...CONDITIONS])].join(', ')}]`,
        ...(strategy !== 'config' && strategy !== 'canary' && { [`${path}.strategy`]: 'canary' }),
        // The canary gets 5 % of the nodes, but at least one.
        ...(stages.length === 0 && { [`${path}.stages`]: `${Math.ceil(100 / Math.min(target.count, 20))}%` }),
        ...(!hasGate && { [`${path}.monitoring`]: monitoring.name, [`${path}.gateInterval`]: '1min' }),
      },
    };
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
