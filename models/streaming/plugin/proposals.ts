/** Proposes more partitions together with the consumers for them, because neither helps without the other. */
import { groupsNamed, type Proposer } from '../../../src/plugin.js';
import { consumer } from '../consumer.js';
import { type Params, topicsOf } from '../log/params.js';

const FACTORS = [1.25, 1.5, 2, 3, 4, 6, 8];

export const morePartitions: Proposer = ({ nodes }) =>
  nodes.flatMap(({ name, model, count, params }) => {
    if (model !== consumer.name) return [];
    const log = nodes.find((each) => each.name === groupsNamed(params.log!)[0])!;
    const given = valueIn<Params['topics']>(log.params.topics);
    const topics = topicsOf({ topics: given, partitions: Number(log.params.partitions) });
    const topic = topics.find((each) => each.name === valueIn<string[]>(params.subscribe)?.[0]) ?? topics[0]!;
    const path = `nodes.${log.name}.params.${given === undefined ? 'partitions' : `topics.${topic.name}`}`;
    return FACTORS.map((factor) => {
      const partitions = Math.ceil(factor * topic.partitions);
      const consumers = Math.min(Math.ceil(factor * count), partitions);
      const grows = consumers > count;
      return {
        group: name,
        role: 'hardware',
        factor,
        against: ['overload'],
        subject: `the number of partitions that ${name} processes in parallel`,
        label: `give ${name} ${partitions} partitions${grows ? ` and ${consumers} consumers` : ''}`,
        set: { [path]: `${partitions}`, ...(grows && { [`nodes.${name}.count`]: `${consumers}` }) },
      };
    });
  });

const valueIn = <Value>(setting: unknown) => (setting as { value?: Value } | undefined)?.value;
