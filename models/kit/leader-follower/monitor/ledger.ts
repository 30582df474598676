/**
 * Records all acknowledged writes, and finds those that the newest leader lacks.
 *
 * A write that an old leader acknowledges after a failover is lost unless the new leader has it. Each lost write is
 * reported only once.
 */
import { type Entries, epochAt, NOTHING_FREED } from '../../durable-log.js';
import type { Entry } from '../types.js';

export interface Ledger {
  /** Adds newly acknowledged writes; returns those that are already lost. */
  acknowledged(entries: readonly Entry[]): readonly Entry[];
  /** Records that a node became leader with the given log. Returns the acknowledged writes that this log lacks. */
  promoted(epoch: number, log: Entries<Entry>): readonly Entry[];
  /** Removes and returns the writes that the log has freed. They can no longer be lost. */
  settled(log: Entries<Entry>): readonly Entry[];
}

export function createLedger(): Ledger {
  let known: Entry[] = [];
  let freed = 0;
  const reported = new Set<string>();
  let latest: { readonly epoch: number; readonly log: Entries<Entry> } = {
    epoch: 0,
    log: { freed: NOTHING_FREED, log: [] },
  };
  const losing = (entries: readonly Entry[]): readonly Entry[] =>
    entries.filter(({ index, epoch }) => {
      if (epochAt(latest.log, index) === epoch || reported.has(`${index}/${epoch}`)) return false;
      reported.add(`${index}/${epoch}`);
      return true;
    });
  return {
    acknowledged(entries) {
      for (const entry of entries) known.push(entry);
      return losing(entries.filter(({ epoch }) => epoch < latest.epoch));
    },
    promoted(epoch, log) {
      if (epoch < latest.epoch) return [];
      latest = { epoch, log: { freed: log.freed, log: [...log.log] } };
      const lost = losing(known);
      known = known.filter((entry) => epochAt(log, entry.index) === entry.epoch);
      return lost;
    },
    settled(log) {
      if (log.freed.length === freed) return [];
      freed = log.freed.length;
      const isSettled = ({ index, epoch }: Entry) => index <= freed && epochAt(log, index) === epoch;
      const settled = known.filter(isSettled);
      known = known.filter((entry) => !isSettled(entry));
      return settled;
    },
  };
}
