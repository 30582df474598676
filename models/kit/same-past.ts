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

export class SamePast<Entry extends Numbered> {
  /** The positions match those in the logs. */
  private readonly pasts: (Past<Entry> | undefined)[] = [];
  private freed = 0;

  /**
   * @param command returns the content by which entries are compared
   * @param checked counts the comparisons
   */
  constructor(
    private readonly command: (entry: Entry) => unknown,
    private readonly checked: { 'same-entry-same-past': number },
  ) {}

  /**
   * Checks the entries up to `length`, and says what the node has if that differs from the past. It goes backwards, and stops at
   * the first entry that was checked before.
   */
  differenceIn(log: Entries<Entry>, length: number, checkedUpTo: number): string | undefined {
    const { pasts } = this;
    const freed = log.freed.length;
    if (freed > this.freed) pasts.splice(0, freed - this.freed);
    this.freed = freed;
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
      this.checked['same-entry-same-past']++;
      if (
        known.prevEpoch !== prevEpoch ||
        (known.entry !== entry && this.text(known.entry) !== this.text(entry))
      )
        return `has ${this.text(entry)} (after epoch ${prevEpoch}) as entry ${at} of epoch ${entry.epoch}, but that entry was previously ${this.text(known.entry)} (after epoch ${known.prevEpoch}).`;
      if (at < checkedUpTo) break;
    }
    return undefined;
  }

  private text(entry: Entry): string {
    return JSON.stringify(this.command(entry));
  }
}
