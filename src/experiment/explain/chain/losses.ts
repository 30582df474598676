/** What crashes destroy: unsynced writes, the messages that depended on them, and the state that a restart forgets. */
import { formatCount } from '../../../analysis/format.js';
import { groupedBy } from '../../../kernel/collect.js';
import { listed } from '../../../kernel/text.js';
import type { NodeId, Reply, Request } from '../../../model/message.js';
import { type Flight, isLost, messageOf, type Step, type Write } from '../../../sim/journal/step.js';
import type { NodeNames } from '../../run/node-names.js';
import { isClock } from './leaves.js';
import type { Merged } from './merge.js';
import { valueText } from './value-text.js';

/** A message that left its node while a write was waiting for a sync that never completed. */
export interface Premature {
  readonly write: Write;
  readonly isReply: boolean;
  /** Whether the step that sent the message also made the write. */
  readonly isOfWriter: boolean;
}

/** The number of crashes, of restarts, of replies and of steps back that count as decisive. A shrunk case seldom has more. */
export const DECISIVE_MAX = 3;
const WRITES_MAX = 3;

/**
 * Finds the replies that preceded the sync of a lost write, and the other messages of the steps that made such a write or
 * changed nothing.
 */
export function prematureIn(
  all: readonly Merged[],
  byId: ReadonlyMap<number, Merged>,
): ReadonlyMap<Flight, Premature> {
  const found = new Map<Flight, Premature>();
  for (const crash of all)
    for (const step of lostIn(crash).length === 0 ? [] : all.filter(({ node }) => node === crash.node))
      for (const flight of step.sent) {
        if (flight.step! > crash.id || flight.to === step.node || isLost(flight)) continue;
        const pending = lostIn(crash).filter((each) => each.step <= flight.step!);
        const own = pending.findLast((each) => byId.get(each.step) === step);
        const isReply = flight.message.kind === 'reply' || flight.to === askerOf(step);
        const write = own ?? (isReply || isIdle(step) ? pending.at(-1) : undefined);
        if (write !== undefined) found.set(flight, { write, isReply, isOfWriter: own !== undefined });
      }
  return found;
}

const isIdle = ({ changes }: Merged): boolean => changes.every(isClock);

/**
 * The steps that change nothing, but tell another node of a state that a crash then loses, such as the acknowledgement of a
 * repeated message. No change of state leads to them, so their relevance does not show what they did.
 *
 * Returns the first step for each kind of message. Answers take precedence, because the others are mostly heartbeats.
 */
export function idleSenders(all: readonly Merged[], premature: ReadonlyMap<Flight, Premature>): Merged[] {
  const sendings = all.filter(isIdle).flatMap((step) =>
    step.sent.flatMap((flight) => {
      const { kind, status } = flight.message as Reply;
      // A refusal promises nothing, and a read that matters is one of the disputed operations.
      const isPromise = kind !== 'reply' || (status === 'ok' && (messageOf(step) as Request)?.f !== 'read');
      return isPromise && premature.has(flight) ? { step, kind, ...premature.get(flight)! } : [];
    }),
  );
  const answers = sendings.filter(({ isReply }) => isReply);
  const byKind = groupedBy(
    answers.length > 0 ? answers : sendings,
    ({ step, kind }) => `${step.node} ${kind}`,
  );
  return [...byKind.values()].slice(-DECISIVE_MAX).map((alike) => alike[0]!.step);
}

/** The sender of the message that a step handles, or whose handling it continues. */
function askerOf(step: Merged): NodeId | undefined {
  const { event } =
    step.event.kind === 'local' || step.event.kind === 'resume' ? (step.source ?? step) : step;
  return event.kind === 'receive' ? event.flight.from : undefined;
}

export const syncText = ({ name }: Write): string => `before ${name} is synced`;

export const lostIn = ({ event }: Step): readonly Write[] => (event.kind === 'crash' ? event.lost : []);

/**
 * The steps that an explanation must show: crashes that lose writes, the replies that preceded the sync of those writes,
 * restarts that change the state, and other relevant steps in which the state goes back.
 *
 * @param scores the relevant steps
 */
export function decisiveIn(
  all: readonly Merged[],
  premature: ReadonlyMap<Flight, Premature>,
  scores: ReadonlyMap<Merged, number>,
  goesBack: (step: Merged) => boolean,
): Merged[] {
  const best = (steps: readonly Merged[]) =>
    steps
      .toSorted((a, b) => (scores.get(b) ?? 0) - (scores.get(a) ?? 0) || b.id - a.id)
      .slice(0, DECISIVE_MAX);
  const repliesOf = ({ sent }: Merged) =>
    sent.flatMap((flight) => premature.get(flight) ?? []).filter(({ isReply }) => isReply);
  const writers = all.filter((step) => repliesOf(step).some(({ isOfWriter }) => isOfWriter));
  // A report to a third node is a promise too. A broadcast usually is not: a leader may replicate while it syncs.
  const reporters = all.filter(({ sent }) => sent.length === 1 && premature.get(sent[0]!)?.isOfWriter);
  // Most replies of other steps have nothing to do with the write.
  const others = all.filter((step) => scores.has(step) && repliesOf(step).length > 0);
  return [
    ...best(all.filter((step) => lostIn(step).length > 0)),
    ...best([writers, reporters].find(({ length }) => length > 0) ?? others),
    ...best(all.filter(({ event, changes }) => event.kind === 'restart' && changes.length > 0)),
    ...best(all.filter((step) => step.event.kind !== 'restart' && scores.has(step) && goesBack(step))),
  ];
}

/** The writes that a crash loses, as in `loses 1 unsynced write (append {key: 0} to wal)`. Empty for other steps. */
export function lostText(step: Step, names: NodeNames): string {
  const lost = lostIn(step);
  if (lost.length === 0) return '';
  const isImportant = ({ value }: Write) => Number(names.isImportant?.(value) ?? false);
  const sorted = lost.length > WRITES_MAX ? lost.toSorted((a, b) => isImportant(b) - isImportant(a)) : lost;
  const texts = sorted.map((write) => writeText(write, names));
  return `loses ${formatCount(lost.length, 'unsynced write')} (${listed(texts, WRITES_MAX)})`;
}

function writeText({ kind, name, value }: Write, names: NodeNames): string {
  if (kind === 'write') return `${name} = ${valueText(value, name, names)}`;
  if (kind === 'append') return `append ${valueText(value, '', names)} to ${name}`;
  return `remove the ${kind === 'truncate' ? 'last' : 'first'} ${formatCount(value as number, 'record')} of ${name}`;
}
