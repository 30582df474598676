/**
 * The causal chain of a violation: the few steps of the nodes that explain it.
 *
 * The run is repeated with a journal. Its steps are scored by relevance, and the highest-scoring ones are described.
 * The analysis does not depend on any particular protocol.
 */
import type { Chain } from '../../analysis/results/chain.js';
import type { RunRecord, ViolationRecord } from '../../analysis/run-record.js';
import { greatest, sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import type { NodeId, Reply, Request } from '../../model/message.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Change, Flight, Step } from '../../sim/journal/step.js';
import type { Journal } from '../../sim/journal/world.js';
import type { Subject } from '../run/job.js';
import { byProcesses, learn, type Nodes, processesOn, processOn, wordsOf } from '../run/node-names.js';
import { type Models, simulate } from '../run/simulate.js';
import { earlyAcknowledgements } from './chain/acknowledgements.js';
import { withAftermath } from './chain/aftermath.js';
import { describe, type Scene } from './chain/describe.js';
import { type Facts, factsOf } from './chain/facts.js';
import { leavesIn, leavesOf, shapeOf } from './chain/leaves.js';
import { loggedLines, type ScoredLine } from './chain/logged.js';
import { prematureIn } from './chain/losses.js';
import { isEqual, type Merged, merged, placeOf } from './chain/merge.js';
import { type Line, ModelLog } from './chain/model-log.js';
import { relevanceOf } from './chain/relevance.js';
import { type Fold, selected } from './chain/select.js';
import { statementChain } from './chain/statements.js';
import { narrowed } from './chain/suspects.js';
import { fieldOf } from './chain/value-text.js';
import { ofOperations, type Witnesses } from './chain/witnesses.js';

export const STEPS_MAX = 30;
/** An operation of a program takes several lines, so its log may be longer. */
const LOGGED_MAX = 50;
const FAULT_STEPS_MAX = 5;
/** The maximum number of steps that are kept for the search. Older steps are dropped. */
const JOURNAL_MAX = 100_000;
/** The relevance of a fault's start and end, on the scale of `relevanceOf`. Other lines of a report name the faults too. */
const OF_FAULT = { begins: 0.6, ends: 0.2 };

/** A journal that collects the steps for one subject. */
export interface ChainJournal extends Journal {
  /** The chain, once the run has ended. It is empty if no step shows the violation. */
  chain(record: RunRecord): Chain;
}

export function journalFor(subject: Subject): ChainJournal {
  const steps: Step[] = [];
  const logged: Line[] = [];
  let nodes: Nodes = [];
  const log = (line: Line) => {
    if (line.at <= subject.to && logged.push(line) > JOURNAL_MAX) logged.splice(0, JOURNAL_MAX / 2);
  };
  const modelLog = new ModelLog(log);
  return {
    from: subject.from,
    to: subject.aftermathTo ?? subject.to,
    add(step, world) {
      nodes = world.nodes;
      modelLog.add(step, world);
      if (steps.push(step) > JOURNAL_MAX) steps.splice(0, JOURNAL_MAX / 2);
    },
    log(line, world) {
      nodes = world.nodes;
      log(line);
    },
    chain(record) {
      if (logged.length === 0) return chainOf(subject, steps, nodes, record);
      const all = logged.map((line) => modelLog.attributed(line));
      const focus = narrowed(subject, all);
      const faults = faultLines(record, focus, [...TOLD_ELSEWHERE, 'reset']);
      const lines = loggedLines(focus, all, nodes, faults, LOGGED_MAX - faults.length);
      const ranked = lines.toSorted((a, b) => b.score - a.score);
      const plain = lines.map((line) => ({ ...line.step, rank: ranked.indexOf(line) }));
      return statementChain(focus, all, nodes, faults) ?? plain;
    },
  };
}

/** Repeats a run to find its chain. */
export function replayChain(scenario: Scenario, models: Models, record: RunRecord, subject: Subject): Chain {
  const journal = journalFor(subject);
  const again = simulate(scenario, models, { seed: record.seed, journal }).record;
  return again.digest === record.digest ? journal.chain(record) : [];
}

function chainOf(subject: Subject, steps: readonly Step[], nodes: Nodes, record: RunRecord): Chain {
  const { all, byId } = merged(steps);
  const facts = factsOf(all, nodes, record);
  const witnesses = witnessesOf(subject, all, nodes, facts);
  const end = subject.aftermathTo ?? subject.to;
  if (witnesses.steps.length === 0) return [];
  const last = Math.max(
    ...[...witnesses.steps, ...(witnesses.aftermath ? witnesses.related : [])].map(({ id }) => id),
  );
  const past = all.filter(({ id }) => id <= last);
  const premature = prematureIn(past, byId);
  const flights = all.flatMap(({ sent }) => sent);
  const requests = new Map(
    flights.flatMap((each) =>
      each.message.kind === 'request' ? [[(each.message as Request).id, each]] : [],
    ),
  );
  const early = earlyAcknowledgements(all, { nodes, facts, witnesses, requests });
  const { scores, decisive, pivotal, importanceOf } = relevanceOf(
    past,
    witnesses,
    nodes,
    facts,
    premature,
    early,
  );
  const faults = faultLines(record, { ...subject, to: end }, TOLD_ELSEWHERE);
  const folds = selected(scores, STEPS_MAX - faults.length, [...witnesses.steps, ...decisive], facts);
  const lines = [
    ...faults,
    ...folds.map((fold) => ({ at: fold[0]!.at, fold, score: Math.max(...fold.map(importanceOf)) })),
  ].sort((a, b) => a.at - b.at);
  const foldOf = (line: (typeof lines)[number]): Fold => ('fold' in line ? line.fold : []);
  const evidence = new Map();
  for (const step of all) learn({ evidence }, step);
  const scene: Scene = {
    isImportant: (item) => facts.valuesIn(leavesOf(item)).some((value) => witnesses.values.has(value)),
    nodes,
    evidence,
    facts,
    witnesses,
    end,
    crashes: all.filter(({ event }) => event.kind === 'crash'),
    flights,
    requests,
    premature,
    early,
    pivotal,
    lineOf: ({ step = -1 }) => 1 + lines.findIndex((line) => foldOf(line).includes(byId.get(step)!)),
    isShown: (flight) =>
      folds.flat().some(({ event }) => event.kind === 'receive' && event.flight === flight),
  };
  const ranked = lines.toSorted((a, b) => b.score - a.score);
  return lines.map((line, i) => {
    const rank = ranked.indexOf(line);
    if (!('fold' in line)) return { ...line.step, rank };
    // A monitor names the nodes of clients, whereas a checker names their processes.
    const naming = subject.violation ? {} : { processOf: processNames(scene, line.at) };
    const step = describe(line.fold, i + 1, { ...scene, ...naming });
    return { ...step, ...(decisive.has(line.fold[0]!) && { isDecisive: true }), rank };
  });
}

function witnessesOf(subject: Subject, all: readonly Merged[], nodes: Nodes, facts: Facts): Witnesses {
  const { violation, operations, aftermathTo, to } = subject;
  if (violation === undefined) return ofOperations(operations, all, nodes);
  if (aftermathTo === undefined) return ofViolation(violation, all, nodes, facts);
  const untilOnset = all.filter(({ at }) => at <= to);
  const onset = { ...ofViolation(violation, untilOnset, nodes, facts, true), condition: violation.rule };
  return withAftermath(onset, all, nodes, facts);
}

/** Names a client by the process that a message belongs to, or else by the process of its latest request. */
const processNames =
  ({ nodes, flights, requests }: Scene, at: Instant) =>
  (id: NodeId, flight?: Flight): string | undefined => {
    if (nodes[id]!.group.model !== undefined) return undefined;
    const request = flight?.message.kind === 'reply' ? requests.get((flight.message as Reply).id) : flight;
    const process =
      request?.process ??
      flights.findLast((each) => each.from === id && each.sentAt <= at && each.process !== undefined)
        ?.process;
    return process === undefined ? undefined : processOn(nodes[id]!, process);
  };

/** These faults get no line of their own: a crash is a node's step, and a message fault is shown with its message. */
const TOLD_ELSEWHERE = ['crash', 'restart', 'hold-next', 'drop-next'];

function faultLines(
  record: RunRecord,
  { from, to, violation }: Subject,
  omitted: readonly string[],
): ScoredLine[] {
  const lines = record.faults
    .filter((fault) => fault.affected > 0 && !fault.incidental && !omitted.includes(fault.kind))
    .filter((fault) => fault.from <= to && (fault.to >= from || fault.left !== undefined))
    .flatMap((fault) => {
      const line = (at: Instant, edge: keyof typeof OF_FAULT): ScoredLine => {
        const event = `fault ${edge}`;
        const { text } = fault;
        const nodes = fault.nodes.flatMap((node) => {
          const processes = violation ? [] : processesOn(node, record);
          return processes.length > 0 ? processes : node;
        });
        const effect = violation ? text : byProcesses(text, record);
        const step = { time_s: at / 1e9, nodes, text: `${event}: ${effect}`, event, effect };
        return {
          at,
          score: OF_FAULT[edge],
          step: { ...step, isWitness: false, isFault: true, messages: [] },
        };
      };
      return [
        line(fault.from, 'begins'),
        ...(fault.to > fault.from && fault.to < to ? [line(fault.to, 'ends')] : []),
      ];
    });
  return lines.sort((a, b) => b.score - a.score || b.at - a.at).slice(0, FAULT_STEPS_MAX);
}

/** Scores for the signs that a change is part of the conflict. A mention in the monitor's explanation adds 1. */
const WEIGHTS = { firstDisagreement: 20, disagreement: 2, samePlace: 0.25 };
/** Only this many changes of a step are scored, so that a step does not win merely by having many changes. */
const CHANGES_MAX = 3;
const STEM = 5;

/**
 * Finds the two steps that together violate an invariant.
 *
 * A monitor reports only the second step. The first is assumed to be the step that wrote a different value to the same
 * place in a node's state, or that set the fields and values mentioned in the monitor's explanation.
 *
 * @param isAlone whether there is no first step
 */
function ofViolation(
  violation: ViolationRecord,
  all: readonly Merged[],
  nodes: Nodes,
  facts: Facts,
  isAlone = false,
): Witnesses {
  const own = all.filter(({ node }) => nodes[node]!.name === violation.node);
  // A liveness condition leaves no mark on a step, and steps without a change may follow at the same instant.
  const isOnset = ({ changes, until }: Merged) => isAlone && until >= violation.at && changes.length > 0;
  // An exception ends its step before the violation is recorded.
  const last =
    own.find(({ violated, until }) => until >= violation.at && violated.includes(violation.rule)) ??
    own.findLast(isOnset) ??
    own.at(-1);
  if (last === undefined) return { steps: [], related: [], values: new Set() };
  const earlier = all.filter(
    (step) => !isAlone && step.id < last.id && nodes[step.node]!.group === nodes[last.node]!.group,
  );
  const lasting = (step: Merged) => facts.changesOf(step).filter((each) => !facts.isTransient(each));
  const valuesOf = (change: Change) => facts.valuesIn(leavesIn([change], 'after'));
  const mentioned = mentionsIn(violation);
  const places = new Map(lasting(last).map((change) => [placeOf(change.path), change]));
  const rivalOf = (change: Change) => places.get(placeOf(change.path));
  const disagrees = (change: Change) =>
    change.after != null && !isEqual(valuesOf(change), valuesOf(rivalOf(change) ?? change));
  const varying = varyingFields(earlier.flatMap(lasting), valuesOf);
  const weightOf = (change: Change) => {
    const ofDisagreement = varying.has(shapeOf(change.path))
      ? WEIGHTS.disagreement
      : WEIGHTS.firstDisagreement;
    return (
      mentioned.weightOf(change) +
      (disagrees(change) ? ofDisagreement : rivalOf(change) ? WEIGHTS.samePlace : 0)
    );
  };
  const scoreOf = (step: Merged) => {
    const weights = lasting(step)
      .map(weightOf)
      .sort((a, b) => b - a)
      .slice(0, CHANGES_MAX);
    // Several nodes may hold the first value. Prefer the node that the monitor names, because it decided first.
    const factor = step.node === last.node ? 0.75 : mentioned.words.has(nodes[step.node]!.name) ? 2 : 1;
    return (
      factor *
      (weights[0]! >= WEIGHTS.firstDisagreement ? WEIGHTS.firstDisagreement : sumOf(weights, (each) => each))
    );
  };
  const best = greatest(earlier.toReversed(), scoreOf);
  const isDecision =
    best !== undefined && lasting(best).some((each) => weightOf(each) >= WEIGHTS.firstDisagreement);
  const first = isDecision ? greatest(earlier, scoreOf) : best;
  const steps = first !== undefined && scoreOf(first) >= 1 ? [first, last] : [last];
  const conflicts = lasting(steps[0]!).filter(disagrees);
  const main =
    conflicts.find((each) => weightOf(each) >= WEIGHTS.firstDisagreement) ?? greatest(conflicts, weightOf);
  const changes = main === undefined ? steps.flatMap(lasting) : [main, rivalOf(main)!];
  return {
    steps,
    related: [],
    values: new Set(facts.valuesIn([...leavesIn(changes, 'after'), ...leavesIn(changes, 'before')])),
    changes: changes.filter((each) => main !== undefined || mentioned.weightOf(each) > 0),
  };
}

/** The fields whose values have differed before without causing a violation. Such fields cannot hold decisions. */
function varyingFields(
  changes: readonly Change[],
  valuesOf: (change: Change) => unknown,
): ReadonlySet<string> {
  const known = new Map<string, unknown>();
  const varying = new Set<string>();
  for (const change of changes.filter(({ after }) => after != null)) {
    const place = placeOf(change.path);
    const values = valuesOf(change);
    if (!isEqual(known.get(place) ?? values, values)) varying.add(shapeOf(change.path));
    known.set(place, values);
  }
  return varying;
}

function mentionsIn({ rule, explanation }: ViolationRecord) {
  const words = new Set(`${rule.replaceAll('-', ' ')} ${explanation}`.toLowerCase().match(/[\w/]+/g));
  const stems = new Set([...words].map((word) => word.slice(0, STEM)));
  const hasWord = (text: string) =>
    wordsOf(text)
      .split(' ')
      .some((word) => word.length > 2 && stems.has(word.slice(0, STEM)));
  return {
    words,
    /**
     * Returns 1 if the explanation mentions the new value and its field. For a string value, the value alone suffices.
     */
    weightOf: (change: Change) =>
      Number(
        leavesIn([change], 'after').some(
          ([field, value]) =>
            words.has(String(value).toLowerCase()) &&
            (typeof value === 'string' || hasWord(field) || hasWord(fieldOf(change.path.slice(0, 1)))),
        ),
      ),
  };
}
