/** Explains a violation in a scenario with programs by their logs: HTTP exchanges, console output and exceptions. */
import type { ChainStep } from '../../analysis/results/chain.js';
import type { Instant } from '../../kernel/time.js';
import type { Logged } from '../../sim/programs/machine.js';
import type { Nodes } from './node-names.js';
import type { Subject } from './subject.js';

/** A line of the explanation. A higher `score` is more important. */
export interface ScoredLine {
  readonly at: Instant;
  readonly score: number;
  readonly step: Omit<ChainStep, 'rank'>;
}

const BY_LEVEL = { exception: 0.45, lifecycle: 0.45, normal: 0.3, detail: 0 };
const BY_ORIGIN = { witness: 0.4, sameKey: 0.25, other: 0 };

/** Selects at most `count` lines, and merges them with the lines of `faults` in time order. */
export function loggedLines(
  subject: Subject,
  all: readonly Logged[],
  nodes: Nodes,
  faults: readonly ScoredLine[],
  count: number,
): ScoredLine[] {
  const { operations, violation, to } = subject;
  const lines = all.filter(({ at }) => at <= to);
  const groups = operations.map(({ operation: { process, invokedAt, completedAt = Infinity } }) =>
    lines.filter(
      ({ origin }) => origin?.session === process && origin.at >= invokedAt && origin.at < completedAt,
    ),
  );
  const exception =
    violation &&
    lines.findLast(({ level, node }) => level === 'exception' && nodes[node]!.name === violation.node);
  if (exception)
    groups.push(lines.filter((line) => line.origin === exception.origin && line.at <= exception.at));
  const involved = new Set(groups.flat());
  const witnesses = new Set([exception, ...(exception ? [] : groups.map((group) => group.at(-1)))]);
  const keys = new Set([...involved].map(({ origin }) => JSON.stringify(origin?.key)));
  const scoreOf = (line: Logged, i: number) => {
    const isSameKey = line.origin === undefined || keys.has(JSON.stringify(line.origin.key));
    const origin = involved.has(line) ? 'witness' : isSameKey ? 'sameKey' : 'other';
    // Of lines that are otherwise equal, the later ones are closer to the violation.
    return (witnesses.has(line) ? 1 : BY_LEVEL[line.level] + BY_ORIGIN[origin]) + (0.04 * i) / lines.length;
  };
  const scores = new Map(lines.map((line, i) => [line, scoreOf(line, i)]));
  const best = new Set(lines.toSorted((a, b) => scores.get(b)! - scores.get(a)!).slice(0, count));
  const merged = [...faults, ...lines.filter((line) => best.has(line))].sort((a, b) => a.at - b.at);
  return merged.map((line, i) => {
    if ('step' in line) return line;
    const { at, node, text, from, origin } = line;
    const name = nodes[node]!.name;
    const sentIn = merged.findLastIndex(
      (other, j) => j < i && !('step' in other) && other.node === from && other.origin === origin,
    );
    const messages =
      from === undefined || from === node
        ? []
        : [{ from: nodes[from]!.name, to: name, sentIn: sentIn + 1, fate: 'delivered' as const }];
    const [event = '', ...more] = text.split('\n');
    const step = { time_s: at / 1e9, nodes: [name], text: `${name} ${[event, ...more].join(' ')}`, event };
    return {
      at,
      score: scores.get(line)!,
      step: { ...step, effect: more.join(' '), isWitness: witnesses.has(line), isFault: false, messages },
    };
  });
}
