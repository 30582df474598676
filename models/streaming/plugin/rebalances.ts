/** Reports the rebalances that delay the records of a group, because no resource shows this wait. */
import { type Duration, formatDuration, MILLISECOND } from '../../../src/model/index.js';
import { durationNotation, type NoteWriter } from '../../../src/plugin.js';
import { consumer } from '../consumer.js';

/** The stalls matter if the longest are at least this share of the longest delays of records. */
const SHARE_MIN = 0.25;

export const stallingRebalances: NoteWriter = ({ nodes }, { rows, crashed }) =>
  nodes.flatMap(({ name, model, params }) => {
    const own = model === consumer.name ? rows.filter(({ of }) => of === name) : [];
    const rowsOf = (key: string) => own.filter(({ measured }) => measured === key);
    const meanOf = (key: string) => rowsOf(key).find(({ quantile }) => quantile === undefined)?.value ?? 0;
    const highestOf = (key: string) => Math.max(0, ...rowsOf(key).map(({ value }) => value ?? 0));
    const count = Math.round(meanOf('rebalances'));
    if (count === 0 || highestOf('unassigned') <= SHARE_MIN * highestOf('done')) return [];
    const stall = formatDuration(Math.round(meanOf('unassigned') * MILLISECOND));
    const timer = (key: string) => `${key} (${durationNotation(params[key] as Duration)})`;
    const stopped = params.assignor === 'cooperative-sticky' ? 'the partitions that move' : 'all partitions';
    const sentences = [
      `${name} rebalances ${count === 1 ? 'once' : `${count} times`} in a run, and a partition then has no consumer for ${stall} on average`,
      `A rebalance waits for each consumer’s next ${timer('heartbeat')}, and the assignor ${params.assignor} stops ${stopped}`,
      ...(crashed.has(name) || params.staticMembership
        ? [`A consumer that stops without leaving keeps its partitions for the ${timer('sessionTimeout')}`]
        : []),
    ];
    return { label: 'Rebalances', text: sentences.join('. ') };
  });
