/**
 * Effects that remain at a given instant from faults that have already ended.
 *
 * Examples: a clock that is still behind after a jump, records lost in a crash, a changed membership.
 */

import { formatCount, formatDuration, formatInstant } from '../../../analysis/format.js';
import type { FaultRecord } from '../../../analysis/run-record.js';
import type { Instant } from '../../../kernel/time.js';

const EFFECTS_MAX = 4;
/** A clock whose offset is below this number of nanoseconds counts as correct. */
const CLOCK_RIGHT = 1000;

/** The parts of a sentence such as `the clock of db/1 was still 200 ms ahead`. */
interface Effect {
  readonly node: string | undefined;
  readonly what: string;
  readonly verb: string;
  readonly how: string;
  /** The fault that `how` names at its end. */
  readonly named?: FaultRecord;
}

/**
 * Describes the remaining effects in one sentence, starting with `node`. The text is empty if there are none.
 * `lastNamed` is the fault with whose name the sentence ends.
 */
export function aftermath(
  faults: readonly FaultRecord[],
  at: Instant,
  node: string | undefined,
): { readonly text: string; readonly lastNamed?: FaultRecord | undefined } {
  const over = faults.filter((fault) => fault.to < at);
  const effects = [clocksOff(over, at), recordsLost(over), carriedOut(over, at), underWay(over, at)].flat();
  if (effects.length === 0) return { text: '' };
  const own = effects.filter((effect) => effect.node === node);
  const ordered = [...own, ...effects.filter((effect) => effect.node !== node)];
  const more = ordered.length - EFFECTS_MAX;
  const texts = ordered.slice(0, EFFECTS_MAX).map(({ what, verb, how }) => `${what} ${verb} ${how}`);
  const all = `${texts.join('; ')}${more > 0 ? `; and ${formatCount(more)} more` : ''}.`;
  return {
    text: all.slice(0, 1).toUpperCase() + all.slice(1),
    lastNamed: more > 0 ? undefined : ordered.at(-1)!.named,
  };
}

/** Names a fault. Settings are dropped from a long name, because the list of faults already shows them. */
export const briefText = (fault: FaultRecord): string => fault.bareText ?? fault.text;

/** The offset of each node's clock after its last clock fault, including the drift accumulated since that fault. */
function clocksOff(over: readonly FaultRecord[], at: Instant): readonly Effect[] {
  const clocks = new Map<string, number>();
  for (const { to, left } of over.toSorted((a, b) => a.to - b.to))
    for (const { node, ahead, gain } of left?.clocks ?? []) clocks.set(node, ahead + gain * (at - to));
  return [...clocks]
    .filter(([, ahead]) => Math.abs(ahead) >= CLOCK_RIGHT)
    .map(([node, ahead]) => ({
      node,
      what: `the clock of ${node}`,
      verb: 'was still',
      how: `${formatDuration(Math.abs(ahead))} ${ahead < 0 ? 'behind' : 'ahead'}`,
    }));
}

function recordsLost(over: readonly FaultRecord[]): readonly Effect[] {
  return over.flatMap(({ kind, from, left }) =>
    (left?.records ?? []).map(({ node, lost }) => {
      const what = formatCount(lost, kind === 'crash' ? 'unsynced write' : 'record');
      const how = kind === 'crash' ? `in its crash at ${formatInstant(from)}` : 'from its disk';
      return { node, what: `${what} of ${node}`, verb: lost === 1 ? 'was' : 'were', how: `lost ${how}` };
    }),
  );
}

/** Lists the administrative requests, such as membership changes, that had been carried out by `at`. */
const carriedOut = (over: readonly FaultRecord[], at: Instant): readonly Effect[] =>
  over.flatMap(({ text, doneAt = Infinity }) => {
    const how = `carried out at ${formatInstant(doneAt)}`;
    return doneAt > at ? [] : [{ node: undefined, what: `"${text}"`, verb: 'had been', how }];
  });

const underWay = (over: readonly FaultRecord[], at: Instant): readonly Effect[] =>
  over
    .filter(({ settledAt = 0 }) => settledAt > at)
    .map((fault) =>
      fault.kind === 'disk'
        ? {
            node: undefined,
            what: 'syncs',
            verb: 'had never',
            how: `completed (${briefText(fault)})`,
            named: fault,
          }
        : {
            node: undefined,
            what: 'delayed messages',
            verb: 'were still',
            how: `in flight (${briefText(fault)})`,
            named: fault,
          },
    );
