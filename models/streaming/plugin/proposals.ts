/** Proposes changes that involve a log and another group. */

import type { Proposer } from '../../../src/plugin.js';
import { groupsNamed } from '../../../src/plugin-private.js';
import { structuredIn } from '../../kit/structured.js';
import { consumer } from '../consumer.js';
import { type Params, topicsOf } from '../log/params.js';

const FACTORS = [1.25, 1.5, 2, 3, 4, 6, 8];

/** An outbox relay waits for each group of records before it sends the next, so the linger of its log limits its rate. */
export const promptRelay: Proposer = ({ nodes }) =>
  nodes.flatMap(({ name, params }) => {
    if ((params.outbox ?? 'none') === 'none') return [];
    const log = nodes.find((each) => each.name === groupsNamed(params.upstream!)[0]);
    if (log?.params.partitions === undefined || !log.params.linger) return [];
    return {
      group: name,
      role: 'limit',
      against: ['overload'],
      subject: `the rate at which the outbox relay of ${name} publishes`,
      label: `set the linger of ${log.name}, for which the outbox relay of ${name} waits, to 0s`,
      set: { [`nodes.${log.name}.params.linger`]: '0s' },
    };
  });

/** More partitions together with the handlers or consumers for them, because neither helps without the other. */
export const morePartitions: Proposer = ({ nodes }) =>
  nodes.flatMap(({ name, model, count, params }) => {
    if (model !== consumer.name) return [];
    const log = nodes.find((each) => each.name === groupsNamed(params.log!)[0])!;
    const given = structuredIn<Params['topics']>(log, 'topics');
    const topics = topicsOf({ topics: given, partitions: Number(log.params.partitions) });
    const topic =
      topics.find((each) => each.name === structuredIn<string[]>({ params }, 'subscribe')?.[0]) ?? topics[0]!;
    const path = `nodes.${log.name}.params.${given === undefined ? 'partitions' : `topics.${topic.name}`}`;
    const handlers = Number(params.handlers);
    return FACTORS.flatMap((factor) => {
      const partitions = Math.ceil(factor * topic.partitions);
      const common = {
        group: name,
        factor,
        against: ['overload'],
        givesUp: 'the order of each key’s records at the moment when an existing topic is repartitioned',
      } as const;
      const perNode = Math.ceil(partitions / Math.max(1, count));
      const consumers = Math.min(Math.ceil(factor * count), partitions);
      const withHandlers = {
        ...common,
        role: 'limit',
        subject: `the number of partitions that ${name} processes in parallel`,
        label: `give ${name} ${partitions} partitions${perNode > handlers ? ` and ${perNode} handlers per node` : ''}`,
        set: {
          [path]: `${partitions}`,
          ...(perNode > handlers && { [`nodes.${name}.params.handlers`]: `${perNode}` }),
        },
      } as const;
      const withConsumers = {
        ...common,
        role: 'hardware',
        subject: `the partitions of ${log.name} together with the node count of ${name}`,
        label: `give ${name} ${partitions} partitions and ${consumers} consumers`,
        set: { [path]: `${partitions}`, [`nodes.${name}.count`]: `${consumers}` },
      } as const;
      return consumers > count ? [withHandlers, withConsumers] : [withHandlers];
    });
  });
