/** Explains a violation in a scenario with programs by their logs: HTTP exchanges, console output and exceptions. */
import { formatDuration } from '../../analysis/format.js';
import type { ChainStep } from '../../analysis/results/chain.js';
import { put } from '../../kernel/collect.js';
import { type Instant, MILLISECOND } from '../../kernel/time.js';
import type { NodeId, Reply, Request } from '../../model/message.js';
import type { Origin } from '../../model/program.js';
import type { Step } from '../../sim/journal/step.js';
import type { Logged } from '../../sim/programs/machine.js';
import type { World } from '../../sim/world/world.js';
import type { Nodes } from './node-names.js';
import type { Subject } from './subject.js';

/** A line of the explanation. A higher `score` is more important. */
export interface ScoredLine {
  readonly at: Instant;
  readonly score: number;
  readonly step: Omit<ChainStep, 'rank'>;
}

const BY_LEVEL = { exception: 0.9, lifecycle: 0.7, normal: 0.4, detail: 0 };
const OF_WITNESS = 0.15;
/** A late message is usually the cause of a race, so both of its ends are shown. */
const OF_LATE = 0.8;
const VALUE_LENGTH_MAX = 100;

/** Returns a function that adds a line to `log` whenever a model receives a request from a program. */
export function modelLogger(log: (line: Logged) => void) {
  const origins = new Map<string, Origin | undefined>();
  const callOf = ({ session, sequence }: Request) => `${session} ${sequence}`;
  return ({ node, at, event, sent }: Step, { nodes, programs }: Pick<World, 'nodes' | 'programs'>): void => {
    if (programs === undefined) return;
    const requests = sent.flatMap(({ message }) => (message.kind === 'request' ? (message as Request) : []));
    if (nodes[node]!.group.model?.program !== undefined)
      for (const each of requests)
        if (!origins.has(callOf(each))) origins.set(callOf(each), programs.active?.origin);
    if (event.kind !== 'receive' || event.flight.message.kind !== 'request') return;
    const request = event.flight.message as Request;
    if (!origins.has(callOf(request)) || nodes[node]!.group.model?.program !== undefined) return;
    // The search for a leader would fill the explanation.
    if (sent.some(({ message }) => ['redirect', 'fail'].includes((message as Reply).status))) return;
    const { f, key = null, value = null } = request;
    const shown = value === null ? '' : `, ${JSON.stringify(value)}`;
    const cut = shown.length > VALUE_LENGTH_MAX ? `${shown.slice(0, VALUE_LENGTH_MAX)}…` : shown;
    const text = `receives ${f}(key ${JSON.stringify(key)}${cut})`;
    log({
      node,
      at,
      text,
      level: 'detail',
      isMessage: true,
      from: event.flight.from,
      origin: origins.get(callOf(request)),
    });
  };
}

/** Selects at most `count` lines, and merges them with the lines of `faults` in time order. */
export function loggedLines(
  subject: Subject,
  all: readonly Logged[],
  nodes: Nodes,
  faults: readonly ScoredLine[],
  count: number,
): ScoredLine[] {
  const past = all.filter(({ at }) => at <= subject.to).sort((a, b) => a.at - b.at);
  const { involved, witnesses } = witnessesOf(subject, past, nodes);
  const keys = new Set([...involved].map(({ origin }) => JSON.stringify(origin?.key)));
  const isRelated = ({ origin, level }: Logged) =>
    origin === undefined || level === 'lifecycle' || keys.has(JSON.stringify(origin.key));
  // Work without an origin, such as a periodic timer, can concern any key.
  const isOfAnyKey = involved.size === 0 || [...involved].some(({ origin }) => origin === undefined);
  const lines = isOfAnyKey ? past : past.filter(isRelated);
  const sources = sourcesOf(past);
  const delayOf = (line: Logged) => line.at - (sources.get(line) ?? line).at;
  const shortest = past.reduce((least, line) => Math.min(least, delayOf(line) || least), Infinity);
  // A request takes three times the latency, because of the handshake.
  const late = new Set(lines.filter((line) => delayOf(line) > 4 * shortest + 2 * MILLISECOND));
  const ends = new Set([...late].flatMap((line) => [line, sources.get(line)]));
  const scoreOf = (line: Logged, i: number) => {
    const own = Math.max(
      BY_LEVEL[line.level],
      ends.has(line) ? OF_LATE * ((i + 1) / lines.length) ** 0.1 : 0,
    );
    // Of lines that are otherwise equal, the later ones are closer to the violation.
    return (
      (witnesses.has(line) ? 2 : own + (involved.has(line) ? OF_WITNESS : 0)) + (0.04 * i) / lines.length
    );
  };
  const scores = new Map(lines.map((line, i) => [line, scoreOf(line, i)]));
  const best = new Set(lines.toSorted((a, b) => scores.get(b)! - scores.get(a)!).slice(0, count));
  const merged = [...faults, ...lines.filter((line) => best.has(line))].sort((a, b) => a.at - b.at);
  return merged.map((line) => {
    if ('step' in line) return line;
    const { at, node, text, from } = line;
    const name = nodes[node]!.name;
    const sentIn = merged.indexOf(sources.get(line)!) + 1;
    const fate = late.has(line) ? ('delayed' as const) : ('delivered' as const);
    const messages =
      from === undefined || from === node ? [] : [{ from: nodes[from]!.name, to: name, sentIn, fate }];
    const [event = '', ...more] = text.split('\n');
    if (late.has(line)) more.push(`(delayed by ${formatDuration(delayOf(line))})`);
    const step = { time_s: at / 1e9, nodes: [name], text: `${name} ${[event, ...more].join(' ')}`, event };
    return {
      at,
      score: scores.get(line)!,
      step: { ...step, effect: more.join(' '), isWitness: witnesses.has(line), isFault: false, messages },
    };
  });
}

/** Finds the lines of the operations or the exception that the subject names, and the last line of each. */
function witnessesOf({ operations, violation }: Subject, lines: readonly Logged[], nodes: Nodes) {
  const exception =
    violation &&
    lines.findLast(({ level, node }) => level === 'exception' && nodes[node]!.name === violation.node);
  if (exception) {
    const involved = new Set(lines.filter(({ origin }) => origin === exception.origin));
    return { involved, witnesses: new Set([exception]) };
  }
  const groups = operations.map(({ operation: { process, invokedAt, completedAt = Infinity } }) =>
    lines.filter(
      ({ origin }) => origin?.session === process && origin.at >= invokedAt && origin.at < completedAt,
    ),
  );
  const last = groups.map((group) => group.findLast(({ node }) => node === group[0]!.node));
  return { involved: new Set(groups.flat()), witnesses: new Set(last) };
}

/** For each line that receives a message, finds the sender's last line for the same operation. */
function sourcesOf(lines: readonly Logged[]): ReadonlyMap<Logged, Logged> {
  const latest = new Map<Origin, Map<NodeId, Logged>>();
  const sources = new Map<Logged, Logged>();
  for (const line of lines) {
    if (line.origin === undefined) continue;
    const byNode = latest.get(line.origin) ?? put(latest, line.origin, new Map());
    const source = line.from === undefined ? undefined : byNode.get(line.from);
    if (source !== undefined) sources.set(line, source);
    // The line of a model both receives a request and sends its only response.
    if (source?.from !== undefined) byNode.delete(source.node);
    if (line.isMessage) byNode.set(line.node, line);
  }
  return sources;
}
