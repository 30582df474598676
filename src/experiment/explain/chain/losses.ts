/** What crashes destroy: unsynced writes, and the messages that depended on them. */
import { formatCount } from '../../../analysis/format.js';
import { listed } from '../../../kernel/text.js';
import type { NodeId } from '../../../model/message.js';
import { type Flight, isLost, type Step, type Write } from '../../../sim/journal/step.js';
import type { NodeNames } from '../../run/node-names.js';
import { isClock } from './leaves.js';
import type { Merged } from './merge.js';
import { valueText } from './value-text.js';

/** A message that left its node while a write was waiting for a sync that never completed. */
export interface Premature {
  readonly write: Write;
  readonly isReply: boolean;
}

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
        if (write !== undefined) found.set(flight, { write, isReply });
      }
  return found;
}

const isIdle = ({ changes }: Merged): boolean => changes.every(isClock);

/** The sender of the message that a step handles, or whose handling it continues. */
function askerOf(step: Merged): NodeId | undefined {
  const { event } =
    step.event.kind === 'local' || step.event.kind === 'resume' ? (step.source ?? step) : step;
  return event.kind === 'receive' ? event.flight.from : undefined;
}

export const syncText = ({ name }: Write): string => `before ${name} is synced`;

export const lostIn = ({ event }: Step): readonly Write[] => (event.kind === 'crash' ? event.lost : []);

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
