/** Lists what happened to the messages involved in a violation, together with the faults that were active. */

import type { RunRecord } from '../../../src/plugin.js';
import {
  changesOf,
  fateOf,
  type MessageHistory,
  type Moment,
  messageName,
  type Transfer,
} from '../../../src/plugin-private.js';

interface Step extends Moment {
  readonly text: string;
}

/** The number of steps that are shown at each end of a long list. */
const KEPT = 10;

export function stepsOf(
  messages: readonly MessageHistory[],
  { faults, endedAt }: Pick<RunRecord, 'faults' | 'endedAt'>,
): readonly Step[] {
  const own = inOrder(
    messages.flatMap((each) => lifeOf(each, { at: endedAt, position: Number.MAX_SAFE_INTEGER })),
  );
  const first = own[0]!.at;
  const last = own.at(-1)!.at;
  const around = faults
    .filter(({ affected, from, to }) => affected > 0 && from <= last && to >= first)
    .flatMap(({ text, from, to }) => [
      { at: from, position: -1, text: `Fault: ${text}` },
      ...(from < to && to < last ? [{ at: to, position: -1, text: `End of fault: ${text}` }] : []),
    ]);
  const all = inOrder([...own, ...around]);
  const more = all.length - 2 * KEPT;
  return more < 2 ? all : all.toSpliced(KEPT, more, { ...all[KEPT]!, text: `… ${more} more events` });
}

const inOrder = (steps: Step[]) => steps.sort((a, b) => a.at - b.at || a.position - b.position);

const step = (moment: Moment | undefined, text: string): Step[] =>
  moment === undefined ? [] : [{ at: moment.at, position: moment.position, text }];

function lifeOf(message: MessageHistory, end: Moment): Step[] {
  const { publishes, unpublished = [], deliveries, dead, onward } = message;
  const { dropped } = onward ?? message;
  const name = messageName(message);
  const fate = fateOf(message);
  return [
    ...[...publishes, ...unpublished].flatMap((each) => transfer(each, name, 'sends', 'confirms')),
    ...deliveries.flatMap((each) =>
      transfer(each, name, each.redelivered ? 'redelivers' : 'delivers', 'acknowledges'),
    ),
    ...step(dead, `${name} becomes a dead letter`),
    ...(dropped ? step(dropped, `${dropped.node} drops ${name}: ${dropped.why}`) : []),
    ...(fate === 'held' ? step(end, `The run ends; ${name} is still waiting`) : []),
    ...(fate === 'missing' ? step(end, `The run ends; no broker holds ${name}`) : []),
  ];
}

function transfer(one: Transfer, name: string, sends: string, accepts: string): Step[] {
  const { from, to, sent, receipts, response, status, error } = one;
  const effects = changesOf(one) ?? [];
  const parts = [
    `${from} ${sends} ${name} to ${to}`,
    receipts > 1 && 'the network duplicates it',
    effects.length > 0 && `the consumer calls ${effects.join(', ')}`,
    response === undefined && (receipts === 0 ? 'it never arrives' : 'no response is sent'),
  ];
  const verb = { ok: accepts, no: 'rejects', redirect: 'redirects', fail: 'fails on', unknown: 'fails on' }[
    status ?? 'fail'
  ];
  return [
    ...step(sent, parts.filter(Boolean).join('; ')),
    ...step(response, `${to} ${verb} ${name}${error ? ` (${error})` : ''}`),
  ];
}
