/**
 * Chooses the changes that most likely explain a wrong read of a counter or set in a scenario with programs.
 *
 * The checker knows only that a total is wrong. The log shows which changes were repeated, failed or raced.
 */
import { COUNTING_FUNCTIONS } from '../../../analysis/history/counting-names.js';
import type { Operation } from '../../../analysis/history/history.js';
import { groupedBy } from '../../../kernel/collect.js';
import type { Subject } from '../../run/job.js';
import type { Line } from './model-log.js';

const SUSPECTS_MAX = { usual: 4, ifRepeated: 2 };
const READS_MAX = 2;
/** Only the latest changes are compared with each other. */
const CANDIDATES_MAX = 100;
const EVIDENCE = { handledTwice: 8, sentTwice: 2, interleaved: 4, troubled: 2, concurrent: 1 };

/**
 * Narrows the subject to the reads and the most suspicious changes, in descending order of suspicion. The period ends
 * with the last read, because later changes cannot contradict that read. Other subjects are returned unchanged.
 */
export function narrowed(subject: Subject, all: readonly Line[]): Subject {
  const { window } = subject;
  const reads = window.filter(({ operation: { f, outcome } }) => f === 'read' && outcome === 'ok');
  const changes = window.filter(({ operation }) => operation.f !== 'read');
  if (
    reads.length === 0 ||
    !window.every(({ operation }) => COUNTING_FUNCTIONS.counter.includes(operation.f))
  )
    return subject;
  const to = Math.max(...reads.map(({ operation }) => operation.completedAt!));
  const past = all.filter(({ at }) => at <= to);
  const bySession = groupedBy(past, ({ origin }) => origin?.session);
  const traces = changes.slice(-CANDIDATES_MAX).map((change) => {
    const lines = linesOf(change.operation, bySession.get(Number(change.operation.process)) ?? []);
    const effects = lines.filter(({ level }) => level === 'effect').map((line) => past.indexOf(line));
    return { change, lines, effects, repeats: repeatsIn(lines).flatMap((same) => same.slice(1)) };
  });
  const ranked = traces
    .map(({ change, lines, effects, repeats }) => {
      const others = traces.filter((other) => other.change !== change);
      const { start, end, outcome } = change.operation;
      const holds: Record<keyof typeof EVIDENCE, boolean> = {
        handledTwice: repeats.some(({ from }) => from !== undefined),
        sentTwice: repeats.some(({ isMessage }) => isMessage),
        interleaved: others.some(
          (other) => other.effects[0]! < effects.at(-1)! && effects[0]! < other.effects.at(-1)!,
        ),
        troubled: outcome === 'info' || lines.some(({ level }) => level === 'failure'),
        concurrent: others.some(
          ({ change: { operation } }) => operation.start < end && start < operation.end,
        ),
      };
      const names = Object.keys(EVIDENCE) as (keyof typeof EVIDENCE)[];
      const score = names.reduce((sum, name) => sum + (holds[name] ? EVIDENCE[name] : 0), 0);
      return { change, score, effects: effects.length, isRepeated: holds.handledTwice };
    })
    .reverse()
    .sort((a, b) => b.score - a.score || b.effects - a.effects);
  const suspects = ranked.slice(0, ranked[0]?.isRepeated ? SUSPECTS_MAX.ifRepeated : SUSPECTS_MAX.usual);
  return {
    ...subject,
    to,
    operations: [...suspects.map(({ change }) => change), ...reads.slice(-READS_MAX)],
  };
}

/** The lines of the work that an operation has caused. */
export const linesOf = ({ process, invokedAt, completedAt = Infinity }: Operation, lines: readonly Line[]) =>
  lines.filter(
    ({ origin }) => origin?.session === process && origin.at >= invokedAt && origin.at < completedAt,
  );

/** Groups the lines of one operation that send, receive or run the same thing more than once. */
export function repeatsIn(lines: readonly Line[]): readonly Line[][] {
  const acts = lines.filter(
    ({ hop, isMessage, from }) => hop === undefined && (isMessage || from !== undefined),
  );
  return [...groupedBy(acts, ({ node, text, action }) => `${node} ${action ?? text}`).values()].filter(
    (same) => same.length > 1,
  );
}
