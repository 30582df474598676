/**
 * The log matching property: entries with the same index and epoch are equal at all nodes, and so are all entries
 * before them (Raft §5.3). For the monitors of stores that replicate a log.
 */
import { type Entries, entryAt, epochAt, type Numbered } from './durable-log.js';

/** An entry as it was first seen. `other` is an entry with the same index and another epoch. */
interface Past<Entry> {
  readonly entry: Entry;
  readonly prevEpoch: number;
  readonly other: Past<Entry> | undefined;
}

/** Checks the entries up to `length`. It goes backwards, and stops at the first entry that was checked before. */
type CheckLog<Entry, Found> = (
  log: Entries<Entry>,
  length: number,
  checkedUpTo: number,
  check: (holds: boolean, explanation: () => string) => Found | undefined,
) => Found | undefined;

const NO_EXPLANATION = () => '';

/** Creates the log matching check. `command` returns the content by which entries are compared. */
export function checkSamePast<Entry extends Numbered, Found>(
  command: (entry: Entry) => unknown,
): CheckLog<Entry, Found> {
  /** The positions match those in the logs. */
  const pasts: (Past<Entry> | undefined)[] = [];
  let freed = 0;
  const text = (entry: Entry) => JSON.stringify(command(entry));
  const explain = (entry: Entry, prevEpoch: number, at: number, known: Past<Entry>) => () =>
    `has ${text(entry)} (after epoch ${prevEpoch}) as entry ${at} of epoch ${entry.epoch}, but that entry was previously ${text(known.entry)} (after epoch ${known.prevEpoch}).`;
  return (log, length, checkedUpTo, check) => {
    if (log.freed.length > freed) pasts.splice(0, log.freed.length - freed);
    freed = log.freed.length;
    for (let at = length; at > freed; at--) {
      const entry = entryAt(log, at)!;
      const prevEpoch = epochAt(log, at - 1);
      const other = pasts[at - freed - 1];
      let known = other;
      while (known !== undefined && known.entry.epoch !== entry.epoch) known = known.other;
      if (known === undefined) {
        pasts[at - freed - 1] = { entry, prevEpoch, other };
        continue;
      }
      const isSame =
        known.prevEpoch === prevEpoch && (known.entry === entry || text(known.entry) === text(entry));
      const found = check(isSame, isSame ? NO_EXPLANATION : explain(entry, prevEpoch, at, known));
      if (found !== undefined || at < checkedUpTo) return found;
    }
    return undefined;
  };
}
