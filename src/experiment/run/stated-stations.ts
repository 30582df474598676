/** Describes a scenario's stations in the terms of queueing theory. All times are in seconds. */

import type { Discipline } from '../../kernel/discipline.js';
import { type Distribution, inSeconds } from '../../language/distributions/index.js';
import type { Queue } from '../../model/model.js';
import { OperationKinds } from '../../model/operations.js';
import type { NodeGroup, ParamSetting, Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';

export interface TheoryStation {
  /** The node group. */
  readonly name: string;
  /** The number of nodes. Each node is a separate station. */
  readonly nodes: number;
  readonly servers: number;
  readonly queueLimit: number;
  readonly discipline: Discipline;
  /** Service time, in seconds. */
  readonly service: (operation: string) => Distribution;
  /** The queue timeout in seconds, or `undefined` for no limit. */
  readonly queueTimeout: Distribution | undefined;
  /** Operations, most urgent first. */
  readonly priorities: readonly string[];
  /** How requests retry after finding the queue full (a retrial queue), or `undefined` if they do not retry. */
  readonly orbit: { readonly tries: number; readonly after: Distribution } | undefined;
  /** Whether clients get their responses from this station. */
  readonly responds: boolean;
  readonly next: readonly { readonly group: string; readonly share: number }[];
}

/** Lists the node groups whose models are plain queueing stations. */
export function stationsOf({ nodes, operations }: Scenario, models: Models): readonly TheoryStation[] {
  return nodes.flatMap((group) => {
    const queue = models.get(group.model)?.queue;
    return queue?.kind === 'station' && queue.plain(group.params)
      ? [stationOf(group, queue, new OperationKinds(operations))]
      : [];
  });
}

function stationOf(
  { name, count, params }: NodeGroup,
  queue: Extract<Queue, { kind: 'station' }>,
  kinds: OperationKinds,
): TheoryStation {
  const at = (role: string | undefined): ParamSetting | undefined =>
    role === undefined ? undefined : params[role];
  const queueTimeout = at(queue.queueTimeout);
  const priorities = at(queue.priorities);
  const next = at(queue.next);
  const limit = at(queue.queueLimit) as number;
  const retries = at(queue.retries);
  const after = at(queue.retryAfter);
  const isObject = (setting: ParamSetting | undefined) => typeof setting === 'object';
  return {
    name,
    nodes: count,
    servers: at(queue.servers) as number,
    queueLimit: limit,
    discipline: (at(queue.discipline) ?? 'fifo') as Discipline,
    service: serviceOf(at(queue.service), kinds),
    queueTimeout:
      isObject(queueTimeout) && 'distribution' in queueTimeout
        ? inSeconds(queueTimeout.distribution)
        : undefined,
    priorities: isObject(priorities) && 'names' in priorities ? priorities.names : [],
    orbit:
      typeof retries === 'number' &&
      retries > 0 &&
      limit !== Infinity &&
      isObject(after) &&
      'distribution' in after
        ? { tries: retries, after: inSeconds(after.distribution) }
        : undefined,
    responds: at(queue.reply) !== false,
    next: isObject(next) && 'routes' in next ? next.routes : [],
  };
}

/** Whether it is a FIFO queue without limit, queue timeout or retrials. */
export const isPlain = ({ queueLimit, discipline, queueTimeout }: TheoryStation): boolean =>
  discipline === 'fifo' && queueLimit === Infinity && queueTimeout === undefined;

/** The service time if it is the same for all of these operations. */
export function sameService(
  { service }: TheoryStation,
  operations: readonly { readonly f: string }[],
): Distribution | undefined {
  const all = operations.map(({ f }) => service(f));
  return all.every((each) => JSON.stringify(each) === JSON.stringify(all[0])) ? all[0] : undefined;
}

/** The mean service time if it is also exponential. */
export function exponentialMean(station: TheoryStation, operations: readonly { readonly f: string }[]) {
  const service = sameService(station, operations);
  return service?.kind === 'exponential' ? service.mean : undefined;
}

/** One service time distribution, or one per operation. */
function serviceOf(setting: ParamSetting | undefined, kinds: OperationKinds): TheoryStation['service'] {
  if (typeof setting !== 'object') return () => ({ kind: 'constant', value: Infinity });
  if ('distribution' in setting) {
    const service = inSeconds(setting.distribution);
    return () => service;
  }
  if (!('delays' in setting)) return () => ({ kind: 'constant', value: Infinity });
  const named = new Map(setting.delays.map((each) => [each.operation, inSeconds(each.distribution)]));
  const other = inSeconds(setting.other);
  return (operation) => named.get(operation) ?? named.get(kinds.kindOf(operation)) ?? other;
}
