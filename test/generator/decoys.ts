/** Random systems that fail for a planted cause, and contain a decoy that a diagnosis could name instead. */
import type { Factor } from '../../src/analysis/results/advice.js';
import { patient, time } from './part.js';
import { drawsOf, harmlessFaultsOf, type System, systemOf, withFaults } from './systems.js';

/** The capacity of a part, whose groups are `site` and `site-…`, or the policy of its calls. */
export interface Suspect {
  readonly site: string;
  readonly aspect: 'capacity' | 'calls';
}

interface Planted {
  readonly system: System;
  /** All of these together are the cause. */
  readonly causes: readonly Suspect[];
  readonly decoys: readonly Suspect[];
  /** Whether the failure needs the scenario's fault. Any other fault is a decoy. */
  readonly needsFault?: true;
}

export interface Decoyed extends Planted {
  readonly name: string;
  /** The scenario with the decoys but without the cause. It must pass. */
  readonly control: System['scenario'];
}

type Plant = (number: number, isControl: boolean) => Planted;

const PLANTS: readonly (readonly [string, Plant])[] = [
  ['busy resource', busyResource],
  [
    'short timeout',
    (number, isControl) => (number % 2 === 1 ? timeoutAsSymptom : timeoutAsCause)(number, isControl),
  ],
  ['two bottlenecks', twoBottlenecks],
  ['irrelevant fault', irrelevantFault],
  ['bottleneck during a fault', bottleneckDuringFault],
];

const DECOY_KINDS = PLANTS.length;

/** A capacity at which a part is no bottleneck under any load of this file. */
const AMPLE = 3;
/** A prime step between systems, so that a few cases already have bottlenecks of many families. */
const STRIDE = 7;

/** Consecutive numbers cycle through the kinds of decoy. */
export function decoyedOf(number: number): Decoyed {
  const [kind, plant] = PLANTS[number % DECOY_KINDS]!;
  const planted = shortened(plant(number * STRIDE, false));
  return {
    ...planted,
    name: `${kind} ${planted.system.title}`,
    control: shortened(plant(number * STRIDE, true)).system.scenario,
  };
}

/** A part has one limited resource, so its size, its node count and its work all stand for its capacity. */
export function isAbout({ group, callee, role }: Factor, { site, aspect }: Suspect): boolean {
  const isPolicy = callee !== undefined && role === 'setting';
  return `${group}-`.startsWith(`${site}-`) && isPolicy === (aspect === 'calls');
}

export const capacityOf = (site: string): Suspect => ({ site, aspect: 'capacity' });
const overloadOf = (number: number) => drawsOf(`overload ${number}`).between(135, 160) / 100;
const overloaded = (number: number, isControl: boolean) =>
  systemOf(number, overloadOf(number), { planted: isControl ? AMPLE : 1 });

/** A second part of the chain is sized to be 90 % busy, and a background job saturates a group of its own. */
function busyResource(number: number, isControl: boolean): Planted {
  const load = overloadOf(number);
  const system = systemOf(number, load, { planted: isControl ? AMPLE : 1, second: load / 0.9 });
  const nodes = { reports: { model: 'service', params: { cores: 1, operations: ['compute 100ms'] } } };
  const clients = {
    analysts: {
      target: 'reports',
      count: 6,
      arrivals: 'closed(think=1ms)',
      operations: { read: '100%' },
      keys: 'uniform(1000)',
      timeout: '10s',
    },
  };
  return {
    system: extended(system, nodes, clients),
    causes: [capacityOf(system.sites.planted)],
    decoys: [capacityOf(system.sites.second), capacityOf('reports')],
  };
}

/** The timeout is long enough without a queue, so it only turns the overload into errors and retries. */
function timeoutAsSymptom(number: number, isControl: boolean): Planted {
  const system = overloaded(number, isControl);
  const calls = { part1: { timeout: time(2 * system.latency + 0.1), attempts: 2 } };
  return {
    system: behindFront(system, {
      front: { model: 'service', params: { operations: ['call part1.write'] }, calls },
    }),
    causes: [capacityOf(system.sites.planted)],
    decoys: [{ site: 'front', aspect: 'calls' }],
  };
}

/** The timeout cuts off the tail of an idle dependency, while a resource of the chain is 85 % busy. */
function timeoutAsCause(number: number, isControl: boolean): Planted {
  const system = systemOf(number, 0.85);
  const calls = { ...patient('part1'), ...patient('lookup', isControl ? {} : { timeout: '80ms' }) };
  return {
    system: behindFront(system, {
      front: { model: 'service', params: { operations: ['call part1.write', 'call lookup.read'] }, calls },
      lookup: { model: 'service', params: { operations: ['wait lognormal(p50=40ms, p99=300ms)'] } },
    }),
    causes: [{ site: 'front', aspect: 'calls' }],
    decoys: [capacityOf(system.sites.planted)],
  };
}

/** Enlarging one of the two parts only moves the queue to the other. */
function twoBottlenecks(number: number, isControl: boolean): Planted {
  const system = systemOf(
    number,
    overloadOf(number),
    isControl ? { planted: AMPLE, second: AMPLE } : { second: 1.05 },
  );
  return { system, causes: Object.values(system.sites).map(capacityOf), decoys: [] };
}

/** The fault begins at about the time when the growing queue first exceeds the bound. */
function irrelevantFault(number: number, isControl: boolean): Planted {
  const system = overloaded(number, isControl);
  const fault = drawsOf(`decoy ${number}`).oneOf(harmlessFaultsOf(number, system.sites.second));
  return {
    system: withFaults(system, [{ at: '4s', for: '8s', ...fault }]),
    causes: [capacityOf(system.sites.planted)],
    decoys: [capacityOf('spare')],
  };
}

/** A cache keeps most requests from the chain until it crashes. The front is 90 % busy throughout. */
function bottleneckDuringFault(number: number, isControl: boolean): Planted {
  const load = 1.6;
  const system = systemOf(number, load, { planted: isControl ? AMPLE : 1 });
  // No expectation bounds the delay of an outbox, so a temporary backlog in it is no failure.
  if (system.bottleneck.resource === 'outbox') return bottleneckDuringFault(number + 1, isControl);
  const operations = [
    `compute ${time(0.9 / (load * system.capacity))}`,
    'call shield.read',
    { 'if missing': ['call part1.write'] },
  ];
  const calls = { ...patient('part1'), shield: { fallback: 'value(null)' } };
  const shielded = behindFront(system, {
    front: { model: 'service', params: { cores: 1, operations }, calls },
    shield: { model: 'caching/cache', params: { hitRatio: '80%' } },
  });
  return {
    system: withFaults(shielded, [{ at: '4s', for: '6s', crash: 'shield' }]),
    causes: [capacityOf(system.sites.planted)],
    decoys: [capacityOf('front')],
    needsFault: true,
  };
}

/** A search takes dozens of runs, so they are only as long as the failure needs. */
function shortened({ system, ...rest }: Planted): Planted {
  return { ...rest, system: { ...system, scenario: { ...system.scenario, duration: '14s', warmUp: '2s' } } };
}

type Groups = Readonly<Record<string, object>>;

function extended(system: System, nodes: Groups, clients: Groups = {}): System {
  const old = system.scenario as Record<'nodes' | 'clients', Groups>;
  return {
    ...system,
    scenario: { ...old, nodes: { ...old.nodes, ...nodes }, clients: { ...old.clients, ...clients } },
  };
}

/** Adds the groups, and sends the users to `front`, through the DNS name if there is one. */
function behindFront(system: System, added: Groups): System {
  const { nodes, clients } = system.scenario as Record<'nodes' | 'clients', Groups>;
  return nodes.name
    ? extended(system, { ...added, name: { ...nodes.name, params: { upstream: 'front' } } })
    : extended(system, added, { users: { ...clients.users, target: 'front' } });
}
