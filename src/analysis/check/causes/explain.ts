/** Explains a contradiction in the causal order: the result that was returned, the expected result, and why. */
import { pushTo } from '../../../kernel/collect.js';
import type { Explanation } from '../evaluation.js';
import { isList } from '../objects/value.js';
import {
  capital,
  createDescriber,
  type Describer,
  explanationWith,
  inOneSentence,
} from '../sessions/explain.js';
import { NONE, type SessionHistory } from '../sessions/history.js';
import type { Finding } from './finding.js';
import type { Lanes, Link } from './lanes.js';

export interface Causes {
  readonly history: SessionHistory;
  readonly object: string;
  readonly lanes: Lanes;
  /** Links from each write to the operations that saw it, plus the ordering that the consistency model implies. */
  readonly links: readonly Link[];
}

export function explainFinding(causes: Causes, finding: Finding): Explanation {
  const { history } = causes;
  const describe = createDescriber(causes);
  const { sentence, chains } = explanationOf(finding, causes, describe);
  const steps = chains.flatMap((chain) => stepsOf(chain, causes, describe));
  const involved =
    'nodes' in finding
      ? chains.flat()
      : [finding.read, ...versionsIn(finding, history), ...chains.flat()].filter((i) => i !== NONE);
  return explanationWith({ history }, `${capital(sentence)}${inOneSentence(steps)}`, involved);
}

/** Explains a value that was never written, or whose write failed. */
function explainUnwritten(
  read: number,
  { operations, key, failedWrite }: SessionHistory,
  describe: Describer,
): string {
  const write = failedWriteSeen(read, { operations, key, failedWrite });
  if (write === NONE) return `${describe.completion(read)} returned a value that was never written.`;
  const undone = operations[write]!.end > operations[read]!.end;
  const what = undone ? 'this is a dirty read' : 'the write was reported as failed, but it took effect';
  return `${describe.completion(read)} returned ${describe.value(write)}, but ${describe.completion(write).replace(/,$/, '')}: ${what}.`;
}

/** The failed write whose value a read returned; {@link NONE} if there is none. */
function failedWriteSeen(
  read: number,
  { operations, key, failedWrite }: Pick<SessionHistory, 'operations' | 'key' | 'failedWrite'>,
): number {
  const { f, input, output } = operations[read]!;
  const shown = f === 'cas' && isList(input) ? input.slice(0, 1) : isList(output) ? output : [output];
  const writes = shown.map((value) => failedWrite(key[read]!, value));
  return writes.find((write) => write !== NONE) ?? NONE;
}

function versionsIn(
  finding: Exclude<Finding, { kind: 'cycle' }>,
  history: SessionHistory,
): readonly number[] {
  switch (finding.kind) {
    case 'unwritten':
      return [failedWriteSeen(finding.read, history)];
    case 'overwritten':
      return [finding.version, finding.by];
    case 'lacking':
    case 'twice':
      return [finding.version];
    case 'order':
      return [finding.first, finding.then];
    case 'apart':
      return [finding.other];
  }
}

function explanationOf(
  finding: Finding,
  causes: Causes,
  describe: Describer,
): { readonly sentence: string; readonly chains: readonly (readonly number[])[] } {
  switch (finding.kind) {
    case 'cycle': {
      const { nodes } = finding;
      return {
        sentence: 'the reads form a causal cycle.',
        chains: [[...nodes, nodes[0]!]],
      };
    }
    case 'unwritten':
      return { sentence: explainUnwritten(finding.read, causes.history, describe), chains: [] };
    case 'overwritten': {
      const { read, version, by } = finding;
      const from = version < causes.history.operations.length ? pathTo(by, version, causes) : [by];
      return {
        sentence: `${describe.completion(read)} returned ${describe.value(version)}, although the newer value ${describe.value(by)} is in its causal past.`,
        chains: [from, pathTo(read, by, causes)],
      };
    }
    case 'lacking': {
      const { read, version } = finding;
      return {
        sentence: `${describe.completion(read)} lacks ${describe.value(version)}, which is in its causal past.`,
        chains: [pathTo(read, version, causes)],
      };
    }
    case 'order': {
      const { read, first, then } = finding;
      return {
        sentence: `${describe.completion(read)} returned ${describe.value(first)} before ${describe.value(then)}, although ${describe.value(then)} causally precedes ${describe.value(first)}.`,
        chains: [pathTo(first, then, causes)],
      };
    }
    case 'apart':
      return {
        sentence: `${describe.completion(finding.read)} and ${describe.completion(finding.other).replace(/,$/, '')} are incompatible: neither list is a prefix of the other.`,
        chains: [],
      };
    case 'twice':
      return {
        sentence: `${describe.completion(finding.read)} returned ${describe.value(finding.version)} twice.`,
        chains: [],
      };
  }
}

/** The shortest chain of operations from a cause to its effect. */
function pathTo(effect: number, cause: number, { lanes, links }: Causes): readonly number[] {
  const { lane, place } = lanes;
  const incoming = new Map<number, number[]>();
  for (const { from, to } of [...lanes.branches, ...links]) {
    pushTo(incoming, to, from);
  }
  const next = new Map<number, number>([[effect, NONE]]);
  const queue = [effect];
  for (let at = 0; at < queue.length && !next.has(cause); at++) {
    const node = queue[at]!;
    const previous = place[node] === 0 ? [] : [lanes.lanes[lane[node]!]![place[node]! - 1]!];
    for (const from of [...(incoming.get(node) ?? []), ...previous]) {
      if (next.has(from)) continue;
      next.set(from, node);
      queue.push(from);
    }
  }
  const path: number[] = [];
  for (let node = cause; node !== NONE; node = next.get(node) ?? NONE) path.push(node);
  return path;
}

/** Combines consecutive operations of one session into one step. */
function stepsOf(chain: readonly number[], { history, links }: Causes, describe: Describer): string[] {
  const { operations, session } = history;
  const nodes = chain.filter((node) => node < operations.length);
  const within = new Set(nodes);
  const forced = new Set(
    links
      .filter((link) => link.forced === true && within.has(link.from) && within.has(link.to))
      .map(({ from, to }) => `${from} ${to}`),
  );
  const isOwn = (a: number, b: number) =>
    session[a] === session[b] && a < b && operations[a]!.outcome === 'ok';
  const steps: string[] = [];
  for (let i = 1; i < nodes.length; i++) {
    const from = nodes[i - 1]!;
    while (isOwn(from, nodes[i]!) && i + 1 < nodes.length && isOwn(nodes[i]!, nodes[i + 1]!)) i++;
    const to = nodes[i]!;
    if (isOwn(from, to)) steps.push(`${describe.name(from)} came before ${describe.name(to)}`);
    else if (forced.has(`${from} ${to}`) || history.writes[from] === 0)
      steps.push(`${describe.name(from)} must be before ${describe.name(to)}`);
    else steps.push(`${describe.name(to)} saw ${describe.value(from)}`);
  }
  return steps;
}
