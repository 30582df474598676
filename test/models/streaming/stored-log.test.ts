/** A log behaves the same whether or not its batches are packed. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SEGMENT_BATCHES } from '../../../models/streaming/log/segment.js';
import { StoredLog } from '../../../models/streaming/log/stored-log.js';
import type { Batch } from '../../../models/streaming/protocol.js';

const BATCHES = 5 * SEGMENT_BATCHES;

/** Batches of one to three records. The epoch changes in the second segment, and the fourth has a transaction. */
function batches(): Batch[] {
  let end = 0;
  return Array.from({ length: BATCHES }, (_, i) => {
    const records = Array.from({ length: 1 + (i % 3) }, (_, j) => ({
      id: 2 ** 40 + end + j,
      key: i % 2 ? `k${i}` : null,
      value: [i, j],
      timestamp: 1e12 + i,
      producer: i % 7,
      send: i,
      ...(i === 3 * SEGMENT_BATCHES && { transaction: { producer: 'a', epoch: 1 } }),
    }));
    end += records.length;
    return { offset: end - records.length, epoch: i < 1.5 * SEGMENT_BATCHES ? 0 : 2, records };
  });
}

function logOf(all: readonly Batch[]): StoredLog {
  const log = new StoredLog();
  for (const batch of all) log.append(batch);
  log.highWatermark = log.end;
  return log;
}

const offset = fc.nat(2 * BATCHES + 5);
const operation = fc.oneof(
  offset.map((at) => (log: StoredLog) => log.recordAt(at)),
  fc.tuple(offset, fc.nat(900)).map(
    ([at, count]) =>
      (log: StoredLog) =>
        log.read(at, log.end, count),
  ),
  fc.nat(3).map((epoch) => (log: StoredLog) => [log.endOfEpoch(epoch), log.lastEpoch]),
  offset.map((at) => (log: StoredLog) => log.discard(at)),
  offset.map((at) => (log: StoredLog) => log.truncate(at)),
);

test('every operation has the same result', async () => {
  const all = batches();
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 6 }), (operations) => {
      const [plain, packed] = [logOf(all), logOf(all)];
      StoredLog.pack([packed], 0);
      for (const apply of operations)
        expect(JSON.stringify([apply(packed), packed.start, packed.end])).toBe(
          JSON.stringify([apply(plain), plain.start, plain.end]),
        );
    }),
  );
});

test('replicas share the records that they unpack, and those of a transaction stay the same objects', () => {
  const all = batches();
  const [leader, follower] = [logOf(all), logOf(all)];
  expect(StoredLog.pack([leader, follower], 0)).toBe(leader.end);
  const [first] = follower.read(0, 1, 1)[0]!.records;
  expect(first).not.toBe(all[0]!.records[0]);
  expect(leader.recordAt(0)).toBe(first);
  const { offset, records } = all[3 * SEGMENT_BATCHES]!;
  expect(leader.recordAt(offset)).toBe(records[0]);
});

test('batches on which replicas differ stay apart', () => {
  const all = batches();
  const [leader, follower] = [logOf(all), logOf(batches())];
  StoredLog.pack([leader, follower], 0);
  expect(leader.recordAt(0)).toBe(all[0]!.records[0]);
  expect(follower.recordAt(0)).not.toBe(all[0]!.records[0]);
});
