/** Measures the delay and the completeness of results. */
import type { Instant, Monitor, MonitoredGroup, NodeId } from '../../../src/model/index.js';
import type { PartitionName } from '../protocol.js';
import { ledgerOf, type Result } from './ledger.js';
import type { Processor } from './types.js';
import { BEFORE_ALL, type Task } from './windows.js';

export function monitor({ members, params, measure }: MonitoredGroup<Processor>): Monitor<Processor> {
  const ledger = ledgerOf(members);
  /** For each partition, the highest watermark that its task has reached. */
  const watermarks = new Map<PartitionName | undefined, Instant>();
  const tasks = new Map<NodeId, Task>();
  const watermarkOf = (partition: PartitionName | undefined) => watermarks.get(partition) ?? BEFORE_ALL;

  /**
   * A result is due if its window has expired, or if the log has events from a whole window after that expiry. A window
   * that begins before the run is excluded, because its on-time events are missing.
   */
  function isDue({ end, partition }: Result, latest: Instant): boolean {
    const { windowSize, watermarkDelay, allowedLateness, idleness } = params();
    const overdue = latest - watermarkDelay - windowSize - (idleness === Infinity ? 0 : idleness);
    return end > 0 && end + allowedLateness <= Math.max(watermarkOf(partition), overdue);
  }

  /**
   * Whether a result can no longer change: its window has expired, or a partition has no event late enough to close the
   * window. Otherwise its task is merely behind.
   */
  function isFinal({ end, partition }: Result, slowest: Instant): boolean {
    const { watermarkDelay, allowedLateness, idleness } = params();
    const isStarved = idleness === Infinity && slowest - watermarkDelay < end;
    return isStarved || end + allowedLateness <= watermarkOf(partition);
  }

  function isSettled({ end, partition, lastOffset }: Result): boolean {
    return [...tasks.values()].some(
      ({ watermark, sources }) =>
        end <= watermark &&
        sources.some(
          (each) => each.partition === partition && each.offset !== 'earliest' && each.offset > lastOffset,
        ),
    );
  }

  return {
    crashed(node) {
      ledger.down.add(node);
    },
    after(node, { task }) {
      ledger.down.delete(node);
      tasks.set(node, task);
      for (const { partition } of task.sources)
        if (task.watermark > watermarkOf(partition)) watermarks.set(partition, task.watermark);
      return undefined;
    },
    ended(now) {
      const all = [...ledger.windows.values()].flatMap((rows) => [...rows.values()]);
      const slowest = Math.min(...ledger.latest.values());
      const latest = Math.max(...ledger.latest.values());
      const due = all.filter((result) => isDue(result, latest)).sort((a, b) => a.end - b.end);
      const unread = [...ledger.latest.keys()].filter((_, i) =>
        ledger.down.has(members[i % members.length]!),
      );
      for (const result of due)
        result.isTaskDown =
          unread.includes(result.partition!) &&
          result.end + params().allowedLateness > watermarkOf(result.partition);
      ledger.due = due.filter((result) => result.isTaskDown || isFinal(result, slowest));
      ledger.overdue = due.length - ledger.due.length;
      for (const result of due) {
        const { end, events, counted, partition } = result;
        result.isPassed = end <= watermarkOf(partition);
        result.isSettled = isSettled(result);
        if (!result.isPassed) measure('result-delay', Math.max(0, now - end), { isUndecided: true });
        for (let event = 0; event < events; event++) measure('completeness', event < counted);
      }
    },
  };
}
