/** Finds the acknowledgements of disputed writes that were sent before the write was safe. */
import { sumOf } from '../../../kernel/collect.js';
import type { Reply } from '../../../model/message.js';
import { type Flight, messageOf } from '../../../sim/journal/step.js';
import type { Nodes } from '../../run/node-names.js';
import type { Facts } from './facts.js';
import { type Leaf, leavesIn, leavesOf } from './leaves.js';
import { lostIn, syncText } from './losses.js';
import type { Merged } from './merge.js';
import type { Witnesses } from './witnesses.js';

interface Run {
  readonly nodes: Nodes;
  readonly facts: Facts;
  readonly witnesses: Witnesses;
  /** The requests of the period, by id. */
  readonly requests: ReadonlyMap<number, Flight>;
}

interface Acknowledgement {
  readonly step: Merged;
  readonly request: Flight;
  readonly value: Leaf[1];
}

/**
 * Returns each such reply with what it did not wait for, as in `before db/2 has the write`. The text is empty if a restart
 * forgets the write for a reason that the journal does not show.
 */
export function earlyAcknowledgements(all: readonly Merged[], run: Run): ReadonlyMap<Flight, string> {
  const { facts, witnesses, requests } = run;
  const found = new Map<Flight, string>();
  for (const step of all)
    for (const flight of step.sent) {
      const { kind, status, id } = flight.message as Reply;
      const request = kind === 'reply' && status === 'ok' ? requests.get(id) : undefined;
      const value = facts.valuesIn(leavesOf(request?.message)).find((each) => witnesses.values.has(each));
      if (request === undefined || value === undefined) continue;
      const acknowledgement = { step, request, value };
      const text = unsaved(acknowledgement, all, run) ?? unreplicated(acknowledgement, all, run);
      if (text !== undefined) found.set(flight, text);
    }
  return found;
}

/** Whether the node's next restart forgets the value. The write to the disk may have followed the reply. */
function unsaved(
  { step, value }: Acknowledgement,
  all: readonly Merged[],
  { facts }: Run,
): string | undefined {
  const later = all.filter(({ node, id }) => node === step.node && id > step.id);
  const [crash, restart] = ['crash', 'restart'].map((kind) => later.find(({ event }) => event.kind === kind));
  if (crash === undefined || restart === undefined || gainIn(restart, value, facts) >= 0) return undefined;
  const write = lostIn(crash).find((each) => leavesOf(each.value).some((leaf) => leaf[1] === value));
  if (write !== undefined) return syncText(write);
  // A node that keeps the value in its log only has to apply it again.
  return holdsAfter(restart, value, all, facts) ? undefined : '';
}

/** The number of copies of a value that a step adds to its node's state. It is negative if the step removes copies. */
function gainIn({ changes }: Merged, value: Leaf[1], facts: Facts): number {
  const copiesOn = (side: 'before' | 'after') =>
    changes.filter((change) => facts.valuesIn(leavesIn([change], side)).includes(value)).length;
  return copiesOn('after') - copiesOn('before');
}

function holdsAfter(step: Merged, value: Leaf[1], all: readonly Merged[], facts: Facts): boolean {
  const own = all.filter(({ node, id }) => node === step.node && id <= step.id);
  return sumOf(own, (each) => gainIn(each, value, facts)) > 0;
}

const isRefusal = ({ message }: Flight): boolean =>
  message.kind === 'reply' && (message as Reply).status !== 'ok';

/** Whether another node of the group leads to a marked step later, without having heard of the value. */
function unreplicated(
  { step, request, value }: Acknowledgement,
  all: readonly Merged[],
  { nodes, facts, witnesses }: Run,
): string | undefined {
  const isMember = (node: number) => nodes[node]!.group === nodes[step.node]!.group;
  const has = (leaves: readonly Leaf[]) => facts.valuesIn(leaves).includes(value);
  const flights = all.flatMap(({ sent }) => sent);
  const isPassedOn = flights.some(
    ({ from, to, message }) =>
      from === step.node && !isMember(to) && message.kind === 'request' && has(leavesOf(message)),
  );
  // The nodes of a stateless service are not expected to have the write.
  if (isPassedOn && !holdsAfter(step, value, all, facts)) return undefined;
  const betweenMembers = flights.filter(({ from, to }) => isMember(from) && isMember(to));
  // Nodes that never talk to each other may share the write through another group.
  const isSentOn = flights.some(
    ({ from, message }) => from === step.node && message.kind !== 'reply' && has(leavesOf(message)),
  );
  if (betweenMembers.length === 0 && isSentOn) return undefined;
  // A node that only redirects or refuses a request has not learnt its value.
  const learns = (each: Merged) =>
    has(leavesIn(each.changes, 'after')) ||
    (has(leavesOf(messageOf(each))) && !(each.changes.length === 0 && each.sent.some(isRefusal)));
  const isRecognised = betweenMembers.some(({ message }) => has(leavesOf(message)));
  for (const witness of witnesses.steps) {
    let answer: Merged | undefined = witness;
    while (answer !== undefined && !isMember(answer.node)) answer = answer.source;
    if (answer === undefined || answer.node === step.node || answer.id < step.id) continue;
    const { node, id } = answer;
    const hasHeard = all.some(
      (each) => each.node === node && each.id <= id && each.event.kind === 'receive' && learns(each),
    );
    // If no message shows the value, any message may carry it in an encoded form.
    const mayHaveHeard =
      !isRecognised &&
      betweenMembers.some(
        ({ from, to, sentAt, handledAt = Infinity }) =>
          to === node && from !== node && sentAt >= request.sentAt && handledAt <= step.until,
      );
    if (!hasHeard && !mayHaveHeard) return `before ${nodes[node]!.name} has the write`;
  }
  return undefined;
}
