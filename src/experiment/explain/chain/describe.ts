/** Describes the steps of a causal chain in sentences. */

import { formatDuration } from '../../../analysis/format.js';
import type { ChainStep } from '../../../analysis/results/chain.js';
import { listed } from '../../../kernel/text.js';
import type { Reply, Request } from '../../../model/message.js';
import { type Flight, isLost, messageOf } from '../../../sim/journal/step.js';
import { nameIn, nodeNames } from '../../run/node-names.js';
import { changesText } from './changes-text.js';
import { repetitionText } from './entry.js';
import type { Fold } from './fold.js';
import { isClock } from './leaves.js';
import { lostText, syncText } from './losses.js';
import type { Merged } from './merge.js';
import { oneLine } from './one-line.js';
import type { Scene } from './scene.js';
import { eventText, fateText, sentTexts } from './step-text.js';
import { contentText, withinLength } from './value-text.js';

const SENT_MAX = 6;
const NOTES_MAX = 12;

export function describe(fold: Fold, line: number, scene: Scene): ChainStep {
  const { facts, witnesses } = scene;
  const first = fold[0]!;
  const nameOf = ({ node, event, sent }: Merged) =>
    nameIn(scene, node, 'flight' in event ? event.flight : sent[0]);
  const firsts = [...Map.groupBy(fold, ({ node }) => node).values()].map(([step]) => step!);
  const names = [...new Set(firsts.toSorted((a, b) => a.node - b.node).map(nameOf))];
  const isPlural = names.length > 1;
  const event = (isBrief: boolean) => `${listed(names)} ${eventText(first, scene, { isBrief, isPlural })}`;
  const received = firsts.flatMap((step) => (step.event.kind === 'receive' ? step.event.flight : []));
  const sent = firsts.flatMap((step) => step.sent).filter(({ sentAt }) => sentAt <= scene.end);
  const own = nodeNames(scene, first.node);
  // The timestamps of several nodes differ.
  const changes = first.changes.filter((each) => !isPlural || !isClock(each));
  const changed = lostText(first, own) || changesText(changes, own);
  const repeats = fold.filter((step) => step === first || !firsts.includes(step));
  const repeated = repetitionText(repeats, isPlural ? '' : changesText(fold.at(-1)!.changes, own));
  const times = repeats.length > 1 ? ` [${repeats.length} times]` : '';
  const sends = sendsOf(first, sent, scene).map((text) => `${isPlural ? 'send' : 'sends'} ${text}`);
  const effects = [changed, ...first.notes.slice(0, NOTES_MAX), ...sends].filter((text) => text !== '');
  const early = sent.find((flight) => scene.premature.get(flight)?.isReply);
  const answer = answerText(first, scene);
  const isWitness = witnesses.steps.includes(first);
  const onset = isWitness && witnesses.condition ? `; ${witnesses.condition} is false from here on` : '';
  const message = messageOf(first);
  const content = message && message.kind !== 'request' ? contentText(message, own) : '';
  const lost = Map.groupBy(sent.filter(isLost), ({ from, to }) => `${from} ${to}`);
  return {
    time_s: first.at / 1e9,
    nodes: names,
    text:
      answer === undefined
        ? `${event(false)}${circumstances(first, line, scene)}${effects.length === 0 ? '' : `: ${effects.join('; ')}`}${onset}${repeated}`
        : `${event(true)}: ${answer}${repeated}`,
    line:
      answer === undefined
        ? oneLine(first, names, sent, onset + times, scene)
        : withinLength(`${event(true)}: ${answer}${times}`),
    event: event(true),
    effect: (
      (answer ?? [changed || content, early && earlyText(early, sent, scene)].filter(Boolean).join('; ')) +
      repeated
    ).trim(),
    isWitness: isWitness || scene.origins.includes(first),
    isFault: false,
    messages: [...received, ...[...lost.values()].map((all) => all[0]!)].map((flight) => ({
      from: nameIn(scene, flight.from, flight),
      to: nameIn(scene, flight.to, flight),
      sentIn: scene.lineOf(flight),
      ...(facts.isDelayed(flight) && { sent_s: flight.sentAt / 1e9 }),
      fate: isLost(flight) ? 'lost' : facts.isDelayed(flight) ? 'delayed' : 'delivered',
    })),
  };
}

/** One text for each kind of message that a step sends. */
function sendsOf(step: Merged, sent: readonly Flight[], scene: Scene): string[] {
  const { facts, premature } = scene;
  const deliveryOf = (flight: Flight) => {
    if (isLost(flight)) return fateText(flight);
    if (!facts.isDelayed(flight)) return '';
    return (flight.handledAt ?? Infinity) > scene.end ? 'delayed until after the violation' : 'delayed';
  };
  const noteOf = (flight: Flight) => {
    const request = requestOf(flight, scene);
    return [
      request !== messageOf(step) && purposeOf(flight, scene),
      hasteText(flight, scene),
      deliveryOf(flight),
    ]
      .filter(Boolean)
      .join(', ');
  };
  const isDetailed = (flight: Flight) =>
    ['request', 'reply'].includes(flight.message.kind) ||
    !sent.some((each) => each.message.kind === flight.message.kind && scene.isShown(each));
  const sorted = sent.toSorted((a, b) => Number(premature.has(b)) - Number(premature.has(a)));
  const texts = sentTexts(sorted, scene, isDetailed, noteOf);
  return texts.length > SENT_MAX + 1 ? [...texts.slice(0, SENT_MAX), 'further messages'] : texts;
}

/** What a message did not wait for, or an empty string. */
function hasteText(flight: Flight, { premature }: Scene): string {
  const write = premature.get(flight)?.write;
  return write === undefined ? '' : syncText(write);
}

/** A broadcast is not a reply, even if it also goes to the node whose message the step handles. */
function earlyText(flight: Flight, sent: readonly Flight[], scene: Scene): string {
  const { kind } = flight.message;
  const isBroadcast =
    kind !== 'reply' && sent.some(({ message, to }) => message.kind === kind && to !== flight.to);
  return `${isBroadcast ? `sends ${kind}` : 'replies'} ${hasteText(flight, scene)}`;
}

/** The request that a message answers, if it is a reply. */
const requestOf = ({ message }: Flight, { requests }: Scene): Request | undefined =>
  message.kind === 'reply'
    ? (requests.get((message as Reply).id)?.message as Request | undefined)
    : undefined;

/** For a reply, the operation that it answers: `for read key 0`. */
function purposeOf(flight: Flight, scene: Scene): string {
  const request = requestOf(flight, scene);
  return request === undefined ? '' : `for ${contentText(request, nodeNames(scene, flight.from))}`;
}

/** For a reply to a client, the operation and its result: `read key 0 returns null`. */
function answerText(step: Merged, scene: Scene): string | undefined {
  const { event, node } = step;
  if (event.kind !== 'receive' || scene.nodes[node]!.group.model !== undefined) return undefined;
  const reply = event.flight.message as Reply;
  const request = requestOf(event.flight, scene);
  if (request === undefined) return undefined;
  const names = nodeNames(scene, event.flight.from);
  const result = contentText(reply, names);
  const isRead = request.f === 'read' && reply.status === 'ok';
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
    const notes = [purposeOf(event.flight, scene), origin && `sent${origin}`, delay].filter(
      (text) => text !== '',
    );
    return notes.length === 0 ? '' : ` (${notes.join(', ')})`;
  }
  if (event.kind !== 'timer') return '';
  const incoming = flights.filter(
    ({ to, from, sentAt }) =>
      to === node && from !== node && sentAt < at && nodes[from]!.group.model !== undefined,
  );
  const missed = [...Map.groupBy(incoming, ({ from }) => from)].flatMap(([from, all]) => {
    const count = all.length - 1 - all.findLastIndex(({ handledAt = Infinity }) => handledAt <= at);
    return count > 1 ? `the last ${count} messages from ${nodes[from]!.name}` : [];
  });
  return missed.length === 0 ? '' : ` (it has not received ${listed(missed, 2)})`;
}
