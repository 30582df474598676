/**
 * Checks a history of transactions on lists or registers against isolation levels.
 *
 * The checker infers dependencies from reads as Elle does (Kingsbury and Alvaro, VLDB 2020), and looks for the cycles
 * that Adya (1999) defines. Every reported anomaly is real, but a history may not reveal all anomalies. Detecting a cycle
 * takes linear time. Only the search for short example cycles has a budget.
 */
import { type Json, processName } from '../history/history.js';
import type { Transaction } from '../history/transaction.js';
import type { Verdict } from '../verdict.js';
import { forbiddenBy, ruledOutBy, UNKNOWNS, withSpecialCases } from './transactions/anomalies.js';
import {
  type Analysis,
  createFindings,
  EXAMPLES_MAX,
  type Finding,
  type FindingCollector,
  show,
} from './transactions/findings.js';
import { firstStates } from './transactions/first-states.js';
import {
  buildGraph,
  createEdgeCollector,
  type EdgeCollector,
  type Edges,
  type Graph,
  PROCESS,
  REALTIME,
  RW,
  WR,
  WW,
} from './transactions/graph.js';
import { type IsolationLevel, LEVELS, weakest, withWeaker } from './transactions/levels.js';
import { analyseListAppend } from './transactions/list-append.js';
import { realTimeCycle } from './transactions/real-time-cycle.js';
import { analyseRwRegister } from './transactions/rw-register.js';
import {
  cyclicParts,
  existingCycles,
  type FoundCycle,
  type Link,
  searchCycles,
  typeOf,
} from './transactions/search.js';
import { linkProcesses, linkRealTime } from './transactions/time.js';
import type { Assumption } from './transactions/versions.js';
import type { WriteIndex } from './transactions/writes.js';
import { missingFrom } from './witness.js';

export const TRANSACTION_MODELS = ['list-append', 'rw-register'] as const;
export type TransactionModel = (typeof TRANSACTION_MODELS)[number];

export interface TransactionOptions {
  readonly model: TransactionModel;
  /** The isolation levels that must hold. Defaults to strict serializability, unless `anomalies` is given. */
  readonly levels?: readonly IsolationLevel[];
  /** Forbidden anomalies; special cases of them are forbidden too. */
  readonly anomalies?: readonly string[];
  /** Assumptions about registers, to infer more of the order of their versions. */
  readonly assume?: readonly Assumption[];
  /**
   * The initial value of every key, or a map from keys to initial values. `null` means that keys start without a value.
   * If the option is omitted, reads of values that were never written are not checked, as in Elle.
   */
  readonly initial?: Json;
  /** The maximum number of edges to examine in the search for example cycles. */
  readonly steps?: number;
}

/**
 * An anomaly with its explanation. The transactions of a cycle are listed in cycle order and named T1, T2, and so on.
 */
export interface Anomaly extends Finding {
  readonly cycle?: readonly CycleStep[];
  /** For a `witness`: the further transactions whose reads show the order of the versions. */
  readonly readers?: readonly number[];
}

export interface TransactionResult {
  readonly verdict: Verdict;
  /** Why the verdict is not `pass`. */
  readonly reason: string | undefined;
  readonly levels: readonly IsolationLevel[];
  /** A sorted list of the forbidden anomaly types that were found, and of the reasons for an inconclusive verdict. */
  readonly types: readonly string[];
  /** A few examples of each anomaly type that was found, whether or not it is forbidden. */
  readonly anomalies: readonly Anomaly[];
  /** For a failure, the forbidden anomaly with the fewest transactions. It may be a special case of those that are counted. */
  readonly witness?: Anomaly;
  /** Number of anomalies by type. */
  readonly counts: Readonly<Record<string, number>>;
  /** The weakest levels that are violated, weakest first. */
  readonly ruledOut: readonly IsolationLevel[];
  /** The levels that are violated because they are stronger than a level in `ruledOut`. */
  readonly alsoRuledOut: readonly IsolationLevel[];
  readonly checked: number;
  readonly dependencies: number;
  /** Number of strongly connected components with cycles. */
  readonly components: number;
  /** Searches that exceeded the budget. */
  readonly notSearched: readonly string[];
}

const STEPS = 50_000_000;
const REAL_TIME_STEPS = 5_000_000;

export function checkTransactions(
  transactions: readonly Transaction[],
  options: TransactionOptions,
): TransactionResult {
  const result = findAnomalies(transactions, options);
  const { witness } = result;
  if (witness === undefined) return result;
  const listed = [...new Set(witness.transactions)].map((id) => transactions[id]!);
  const added = missingFrom(listed, transactions, (part) => {
    const renumbered = part.map((each, id) => ({ ...each, id }));
    const { anomalies, types } = findAnomalies(renumbered, options);
    const isSame = ({ type, transactions: ids }: Anomaly) =>
      types.includes(type) && ids.every((id) => witness.transactions.includes(part[id]!.id));
    return anomalies.some(isSame) ? 'same' : 'none';
  });
  return { ...result, witness: { ...witness, readers: added.map(({ id }) => id) } };
}

function findAnomalies(transactions: readonly Transaction[], options: TransactionOptions): TransactionResult {
  const levels = options.levels ?? (options.anomalies === undefined ? ['strong-serializable' as const] : []);
  const forbidden = new Set([...forbiddenBy(levels), ...withSpecialCases(options.anomalies ?? [])]);
  const findings = createFindings();
  const edgeCollector = createEdgeCollector();
  const analysis = analyse(transactions, options, forbidden, edgeCollector, findings);
  const nodes = linkOrders(transactions, forbidden, edgeCollector);
  const edges = edgeCollector.finish();
  const lists = options.model === 'list-append';
  const graph = buildGraph(
    nodes,
    edges,
    lists ? [WW, WR, RW, PROCESS, REALTIME] : [WR, WW, RW, PROCESS, REALTIME],
  );
  const parts = cyclicParts(graph);
  const budget = { steps: options.steps ?? STEPS };
  const search = searchCycles(parts, transactions.length, budget);
  const named = new Set([...findings.counts.keys(), ...search.cycles.map(({ type }) => type)]);
  const existing = existingCycles(parts, transactions.length, ruledOutBy(named), budget);
  const cycles = [...search.cycles, ...existing];
  const history = { transactions, edges, index: analysis.index, lists };
  const counts = new Map(findings.counts);
  const anomalies: Anomaly[] = [...findings.findings];
  for (const cycle of cycles.toSorted((a, b) => a.links.length - b.links.length)) {
    const count = (counts.get(cycle.type) ?? 0) + 1;
    counts.set(cycle.type, count);
    if (count <= EXAMPLES_MAX) anomalies.push(anomalyOf(cycle, history));
  }
  const witness = simplest(anomalies, forbidden, parts, history);
  const longer = anomalies.findIndex(({ type }) => type === witness?.type);
  if (witness !== undefined && longer >= 0) anomalies[longer] = witness;
  const out = ruledOutBy(counts.keys());
  const first = weakest(out);
  const unknowns = inconclusiveReasons(edges, analysis, search.notSearched, levels, out);
  const bad = [...counts.keys()].filter((type) => forbidden.has(type));
  const verdict = bad.length > 0 ? 'fail' : unknowns.length > 0 ? 'inconclusive' : 'pass';
  return {
    verdict,
    reason: reasonOf(verdict, bad, unknowns, levels, witness),
    levels,
    types: [...bad, ...unknowns].sort(),
    anomalies,
    ...(witness && { witness }),
    counts: Object.fromEntries(counts),
    ruledOut: first,
    alsoRuledOut: LEVELS.filter((level) => out.has(level) && !first.includes(level)),
    checked: transactions.filter(({ outcome }) => outcome === 'ok').length,
    dependencies: edges.length,
    components: search.components,
    notSearched: search.notSearched,
  };
}

function anomalyOf(cycle: FoundCycle, history: History): Anomaly {
  const steps = explainSteps(cycle, history);
  const transactions = steps.map(({ from }) => from);
  return { type: cycle.type, transactions, cycle: steps, explanation: explainCycle(cycle, steps) };
}

/** The first forbidden anomaly that is no cycle, or else the shortest forbidden cycle. */
function simplest(
  anomalies: readonly Anomaly[],
  forbidden: ReadonlySet<string>,
  parts: readonly Graph[],
  history: History,
): Anomaly | undefined {
  const lengthOf = ({ cycle }: Anomaly) => (cycle === undefined ? 0 : cycle.length || Infinity);
  const [best] = anomalies
    .filter(({ type }) => forbidden.has(type))
    .sort((a, b) => lengthOf(a) - lengthOf(b));
  if (!best?.cycle?.length || !forbidden.values().some((type) => type.endsWith('-realtime'))) return best;
  const accepts = (links: readonly Link[]) => forbidden.has(typeOf(links));
  const links = realTimeCycle(parts, history.transactions, best.cycle.length, accepts, {
    steps: REAL_TIME_STEPS,
  });
  return links ? anomalyOf({ type: typeOf(links), links, componentSize: links.length }, history) : best;
}

function analyse(
  transactions: readonly Transaction[],
  { model, assume = [], initial }: TransactionOptions,
  forbidden: ReadonlySet<string>,
  edges: EdgeCollector,
  findings: FindingCollector,
): Analysis {
  const first = firstStates(initial);
  const mayBeDirty = [...forbidden].every((type) => type.startsWith('G0') || !type.startsWith('G'));
  return model === 'list-append'
    ? analyseListAppend(transactions, { first, mayBeDirty }, edges, findings)
    : analyseRwRegister(transactions, { first, assume }, edges, findings);
}

/** Adds real-time and process order if a requested level needs them; returns the number of nodes. */
function linkOrders(
  transactions: readonly Transaction[],
  forbidden: ReadonlySet<string>,
  edges: EdgeCollector,
): number {
  const isRequested = (variant: string) => [...forbidden].some((each) => each.endsWith(variant));
  if (isRequested('-realtime')) return linkRealTime(transactions, edges);
  if (isRequested('-process')) linkProcesses(transactions, edges);
  return transactions.length;
}

/**
 * Lists why the verdict is inconclusive. An incomplete search counts only if a requested level may still be violated.
 */
function inconclusiveReasons(
  { length, omitted }: Edges,
  { duplicateWrites }: Analysis,
  notSearched: readonly string[],
  levels: readonly IsolationLevel[],
  out: ReadonlySet<IsolationLevel>,
): string[] {
  const decided = levels.length > 0 && ![...withWeaker(levels)].some((level) => out.has(level));
  const unknowns: string[] = [];
  if (length === 0) unknowns.push('empty-transaction-graph');
  if (duplicateWrites) unknowns.push('duplicate-writes');
  if (omitted > 0) unknowns.push('dependencies-omitted');
  if (notSearched.length > 0 && !decided) unknowns.push('cycle-search-timeout');
  return unknowns.filter((each) => UNKNOWNS.has(each));
}

const INCONCLUSIVE_REASONS: Readonly<Record<string, string>> = {
  'empty-transaction-graph': 'no transaction depends on another, so nothing could be checked',
  'duplicate-writes':
    'a value was written to the same key more than once, so reads of it do not identify a write',
  'dependencies-omitted': 'the history has too many anti-dependencies, so some were not checked',
  'cycle-search-timeout': 'the search budget ran out before all kinds of cycles were checked',
};

function reasonOf(
  verdict: Verdict,
  bad: readonly string[],
  unknowns: readonly string[],
  levels: readonly IsolationLevel[],
  worst: Anomaly | undefined,
): string | undefined {
  if (verdict === 'pass') return undefined;
  if (verdict === 'inconclusive')
    return unknowns.map((each) => INCONCLUSIVE_REASONS[each] ?? each).join('; ');
  const violated =
    levels.length === 0
      ? ''
      : `, which ${levels.join(' and ')} ${levels.length === 1 ? 'forbids' : 'forbid'}`;
  return `${worst?.type ?? bad[0]}${violated}: ${worst?.explanation ?? ''}`;
}

/** One step of a cycle, in which one transaction comes before another. */
interface CycleStep {
  /** The ids of the earlier and the later transaction. */
  readonly from: number;
  readonly to: number;
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime';
  readonly key?: Json;
  /** The reason for the order, using the names that the transactions have in the cycle. */
  readonly because: string;
}

interface History {
  readonly transactions: readonly Transaction[];
  readonly edges: Edges;
  readonly index: WriteIndex;
  readonly lists: boolean;
}

/** Real-time order is transitive, so one link replaces a chain of them, which may span a whole run. */
function withoutDetours(links: readonly Link[]): readonly Link[] {
  const kept: Link[] = [];
  for (const link of links) {
    const last = kept.at(-1);
    const goesOn = last !== undefined && [last, link].every(({ kind }) => kindOf(kind) === 'realtime');
    if (goesOn) kept[kept.length - 1] = { ...last, to: link.to };
    else kept.push(link);
  }
  return kept;
}

function explainSteps(cycle: FoundCycle, history: History): readonly CycleStep[] {
  const links = withoutDetours(cycle.links);
  const names = new Map(links.map(({ from }, at) => [from, `T${at + 1}`]));
  return links.map((link) => {
    const { key } = dependency(link, history);
    const step = { from: link.from, to: link.to, kind: kindOf(link.kind) };
    const because = why(link, names.get(link.from) as string, names.get(link.to) as string, history);
    return key === undefined ? { ...step, because } : { ...step, key, because };
  });
}

/** Explains a cycle in the form "T1 < T2, because …; T2 < T1, because …. This is a cycle". */
function explainCycle(cycle: FoundCycle, steps: readonly CycleStep[]): string {
  if (steps.length === 0) {
    return `there is a cycle among ${cycle.componentSize} transactions, but the search did not determine its exact path`;
  }
  const sentences = steps.map(({ because }, at) => {
    const next = at + 1 === steps.length ? 1 : at + 2;
    return `T${at + 1} < T${next}, because ${because}`;
  });
  const skewed = cycle.type === 'G2-item' && steps.length === 2 && steps.every(({ kind }) => kind === 'rw');
  const keys = new Set(steps.map(({ key }) => JSON.stringify(key)));
  return `${sentences.join('; ')}. This is a cycle${skewed && keys.size === 2 ? ' (write skew)' : ''}`;
}

function kindOf(kind: number): CycleStep['kind'] {
  if (kind === WW) return 'ww';
  if (kind === WR) return 'wr';
  if (kind === RW) return 'rw';
  return kind === PROCESS ? 'process' : 'realtime';
}

function dependency({ edge }: Link, { edges, index }: History) {
  const version = (number: number): Json => (number === -1 ? null : (index.versions[number] as Json));
  return {
    key: index.keys[edges.key[edge]!]?.key,
    before: version(edges.before[edge]!),
    after: version(edges.after[edge]!),
    isInitial: edges.before[edge] === -1,
  };
}

function why(link: Link, a: string, b: string, history: History): string {
  const { key, before, after, isInitial } = dependency(link, history);
  const x = show(key);
  const u = show(before);
  const v = show(after);
  const first = history.transactions[link.from]!;
  switch (kindOf(link.kind)) {
    case 'ww':
      return history.lists
        ? `${b} appended ${v} to ${x} after ${a} appended ${u}`
        : `${b} wrote ${x} = ${v}, a later version than ${u}, which ${a} wrote`;
    case 'wr':
      return history.lists
        ? `${b} read ${a}'s append of ${v} to ${x}`
        : `${b} read ${a}'s write of ${x} = ${v}`;
    case 'rw':
      if (isInitial)
        return `${a} read ${x} before any write, without ${b}'s ${history.lists ? 'append' : 'write'} of ${v}`;
      return history.lists
        ? `${a} read ${x} up to ${u}, without ${b}'s append of ${v}`
        : `${a} read ${x} = ${u}, which ${b} replaced by ${v}`;
    case 'process':
      return `${processName(first)} completed ${a} before it began ${b}`;
    case 'realtime':
      return `${a} had completed before ${b} was invoked`;
  }
}
