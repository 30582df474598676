/** Describes the selected steps of a causal chain in sentences. */
import { formatDuration } from '../../../analysis/format.js';
import type { ChainStep } from '../../../analysis/results/chain.js';
import { groupedBy } from '../../../kernel/collect.js';
import { listed } from '../../../kernel/text.js';
import type { Instant } from '../../../kernel/time.js';
import type { Message, Reply, Request } from '../../../model/message.js';
import { isObject } from '../../../sim/journal/mirror.js';
import { type Change, type Flight, isLost, messageOf } from '../../../sim/journal/step.js';
import { type Naming, type NodeNames, nodeNames } from '../../run/node-names.js';
import { isNewRole } from './dependencies.js';
import type { Facts } from './facts.js';
import { leavesIn, leavesOf } from './leaves.js';
import { compose, isEqual, type Merged, placeOf } from './merge.js';
import type { Fold } from './select.js';
import { eventText, fateText, sentTexts } from './step-text.js';
import { changeTexts, contentText, fieldOf, isOperation, Verbatim, withRanges } from './value-text.js';
import type { Witnesses } from './witnesses.js';

export interface Scene extends Naming {
  readonly facts: Facts;
  readonly witnesses: Witnesses;
  /** All messages of the period. */
  readonly flights: readonly Flight[];
  readonly crashes: readonly Merged[];
  /** The time of the violation. */
  readonly end: Instant;
  /** The number of the line that shows the sending of a message, or 0 if no line does. */
  lineOf(flight: Flight): number;
  /** Whether a line shows the arrival of a message. */
  isShown(flight: Flight): boolean;
}

const SENT_MAX = 3;

export function describe(fold: Fold, line: number, scene: Scene): Omit<ChainStep, 'rank'> {
  const { nodes, facts, witnesses } = scene;
  const first = fold[0]!;
  const names = [...new Set(fold.toSorted((a, b) => a.node - b.node).map(({ node }) => nodes[node]!.name))];
  const isPlural = names.length > 1;
  const times = isPlural || fold.length === 1 ? '' : ` ${fold.length} times`;
  const event = (isBrief: boolean) =>
    `${listed(names)} ${eventText(first, scene, { isBrief, isPlural })}${times}`;
  const received = fold.flatMap((step) => (step.event.kind === 'receive' ? step.event.flight : []));
  const sent = fold.flatMap((step) => step.sent).filter(({ sentAt }) => sentAt <= scene.end);
  const changed = changesText(isPlural ? [first] : fold, facts, witnesses, nodeNames(scene, first.node));
  const isMissed = (flight: Flight) => isLost(flight) || (flight.handledAt ?? Infinity) > scene.end;
  const noteOf = (flight: Flight) =>
    isLost(flight)
      ? fateText(flight)
      : !facts.isDelayed(flight)
        ? ''
        : isMissed(flight)
          ? 'delayed until after the violation'
          : 'delayed';
  const isDetailed = (flight: Flight) =>
    flight.message.kind === 'reply' ||
    (!sent.some((each) => each.message.kind === flight.message.kind && scene.isShown(each)) &&
      isDisputed(flight, scene));
  const sends = sentTexts(sent, scene, isDetailed, noteOf).slice(0, SENT_MAX);
  const effects = [changed, ...sends.map((text) => `${isPlural ? 'send' : 'sends'} ${text}`)].filter(
    (text) => text !== '',
  );
  const answer = answerText(first, scene);
  const message = messageOf(first);
  const content =
    message && message.kind !== 'request' ? contentText(message, nodeNames(scene, first.node)) : '';
  const lost = groupedBy(sent.filter(isLost), ({ from, to }) => `${from} ${to}`);
  return {
    time_s: first.at / 1e9,
    nodes: names,
    text:
      answer === undefined
        ? `${event(false)}${circumstances(first, line, scene)}${effects.length === 0 ? '' : `: ${effects.join('; ')}`}`
        : `${event(true)}: ${answer}`,
    event: event(true),
    effect: answer ?? (changed || content),
    isWitness: witnesses.steps.includes(first),
    isFault: false,
    messages: [...received, ...[...lost.values()].map((all) => all[0]!)].map((flight) => ({
      from: nodes[flight.from]!.name,
      to: nodes[flight.to]!.name,
      sentIn: scene.lineOf(flight),
      fate: isLost(flight) ? 'lost' : facts.isDelayed(flight) ? 'delayed' : 'delivered',
    })),
  };
}

const isDisputed = ({ message }: Flight, { facts, witnesses }: Scene): boolean =>
  facts.valuesIn(leavesOf(message)).some((value) => witnesses.values.has(value));

/** For a reply to a client, the operation and its result: `read key 0 returns null`. */
function answerText({ event, node }: Merged, scene: Scene): string | undefined {
  const { nodes, flights } = scene;
  if (event.kind !== 'receive' || nodes[node]!.group.model !== undefined) return undefined;
  const reply = event.flight.message as Reply;
  const request = flights.find(
    ({ message }) => message.kind === 'request' && (message as Request).id === reply.id,
  )?.message;
  if (request === undefined) return undefined;
  const names = nodeNames(scene, event.flight.from);
  const result = contentText(reply, names);
  const isRead = (request as Request).f === 'read' && reply.status === 'ok';
  return `${contentText(request, names)} returns ${isRead ? result.slice('ok '.length) || 'null' : result}`;
}

/** When a message was sent, or which messages a node had missed before its timer fired. */
function circumstances({ event, node, at }: Merged, line: number, scene: Scene): string {
  const { facts, flights, nodes } = scene;
  if (event.kind === 'receive') {
    const sentIn = scene.lineOf(event.flight);
    const delay = facts.isDelayed(event.flight)
      ? `delayed by ${formatDuration(at - event.flight.sentAt)}`
      : '';
    const { from, sentAt } = event.flight;
    const hasCrashed = scene.crashes.some(
      (crash) => crash.node === from && crash.at >= sentAt && crash.at <= at,
    );
    const origin = [
      sentIn > 0 && (sentIn < line - 1 || delay !== '') ? ` in step ${sentIn}` : '',
      hasCrashed ? ` before ${nodes[from]!.name} crashed` : '',
    ].join('');
    const notes = [origin && `sent${origin}`, delay].filter((text) => text !== '');
    return notes.length === 0 ? '' : ` (${notes.join(', ')})`;
  }
  if (event.kind !== 'timer') return '';
  const incoming = flights.filter(
    ({ to, from, sentAt }) =>
      to === node && from !== node && sentAt < at && nodes[from]!.group.model !== undefined,
  );
  const missed = [...groupedBy(incoming, ({ from }) => from)].flatMap(([from, all]) => {
    const count = all.length - 1 - all.findLastIndex(({ handledAt = Infinity }) => handledAt <= at);
    return count > 1 ? `the last ${count} messages from ${nodes[from]!.name}` : [];
  });
  return missed.length === 0 ? '' : ` (it has not received ${listed(missed, 2)})`;
}

/** Changes that are not essential are added until the text has this length. */
const LENGTH_MAX = 130;
const ESSENTIAL_MAX = 5;

/** Lists the changes. If there are too many, it keeps the essential ones, and then prefers short ones. */
function changesText(fold: Fold, facts: Facts, witnesses: Witnesses, names: NodeNames): string {
  const all: Change[] = [];
  for (const step of fold) for (const change of facts.changesOf(step)) compose(all, change);
  const conflicts = new Set(witnesses.changes?.map(({ path }) => placeOf(path)));
  const isConflict = ({ path }: Change) => witnesses.steps.includes(fold[0]!) && conflicts.has(placeOf(path));
  // Abbreviate a stored message if this step receives or discards it.
  const brief = (value: unknown, isDiscarded: boolean) => {
    if (!facts.isMessage(value) || isOperation(value)) return value;
    if (isDiscarded) return new Verbatim(`a ${(value as Message).kind}`);
    return isEqual(value, messageOf(fold[0]!)) ? new Verbatim('this message') : value;
  };
  const changes = [...all.filter(isConflict), ...withRanges(all.filter((each) => !isConflict(each)))].map(
    ({ path, before, after }): Change => ({ path, before: brief(before, true), after: brief(after, false) }),
  );
  const lengths = new Map(changes.map((each) => [each, changeTexts([each], names)[0]!.length]));
  const isField = ({ path, before, after }: Change) =>
    path.every((part) => typeof part === 'string') && ![before, after].some(isObject);
  const sorted = changes.toSorted(
    (a, b) =>
      Number(facts.isTransient(a)) - Number(facts.isTransient(b)) ||
      Number(isField(b)) - Number(isField(a)) ||
      lengths.get(a)! - lengths.get(b)!,
  );
  // A disputed value is often copied to several fields. Showing one of them is enough.
  const disputed = (side: 'before' | 'after') =>
    sorted.filter((each) =>
      facts.valuesIn(leavesIn([each], side)).some((value) => witnesses.values.has(value)),
    );
  // A state field with the same name and value as a message field is usually a term, a view or a ballot.
  const messages = [messageOf(fold[0]!), ...fold.flatMap(({ sent }) => sent.map(({ message }) => message))];
  const isTracked = ({ path, after }: Change) =>
    typeof after === 'number' &&
    messages.some((each) => each !== undefined && Reflect.get(each, fieldOf(path)) === after);
  const essential = new Set([
    ...changes.filter(isConflict),
    ...disputed('after').slice(0, 1),
    ...disputed('before')
      .filter((each) => !facts.isTransient(each) || disputed('after').length === 0)
      .slice(0, 1),
    ...sorted.filter(({ after }) => facts.isMessage(after) && !isOperation(after)).slice(0, 1),
    ...sorted.filter((each) => isNewRole(each) || (isField(each) && isTracked(each))),
  ]);
  const kept = new Set([...essential].slice(0, ESSENTIAL_MAX));
  const text = () =>
    changeTexts(
      changes.filter((each) => kept.has(each)),
      names,
    ).join(', ');
  for (const change of sorted.filter((each) => !kept.has(each))) {
    kept.add(change);
    if (kept.size === 1 || text().length <= LENGTH_MAX) continue;
    kept.delete(change);
    return `${text()}, …`;
  }
  return text();
}
