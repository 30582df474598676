/**
 * The causal chain of a violation: the few steps of the nodes that explain it.
 *
 * The run is repeated with a journal. Its steps are scored by relevance, and the highest-scoring ones are described.
 * The analysis does not depend on any particular protocol.
 */
import type { Chain } from '../../analysis/results/chain.js';
import type { FaultRecord, RunRecord } from '../../analysis/run-record.js';
import type { Instant } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Step } from '../../sim/journal/step.js';
import type { Journal } from '../../sim/journal/world.js';
import type { Subject } from '../run/job.js';
import { learn, type Nodes } from '../run/node-names.js';
import { type Models, simulate } from '../run/simulate.js';
import { ofViolation } from './chain/conflict.js';
import { describe, type Scene } from './chain/describe.js';
import { factsOf } from './chain/facts.js';
import { leavesOf } from './chain/leaves.js';
import { loggedLines, type ScoredLine } from './chain/logged.js';
import { merged } from './chain/merge.js';
import { type Line, ModelLog } from './chain/model-log.js';
import { relevanceOf } from './chain/relevance.js';
import { type Fold, selected } from './chain/select.js';
import { narrowed } from './chain/suspects.js';
import { ofOperations } from './chain/witnesses.js';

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
    to: subject.to,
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
      const faults = faultLines(record.faults, focus, [...TOLD_ELSEWHERE, 'reset']);
      const lines = loggedLines(focus, all, nodes, faults, LOGGED_MAX - faults.length);
      const ranked = lines.toSorted((a, b) => b.score - a.score);
      return lines.map((line) => ({ ...line.step, rank: ranked.indexOf(line) }));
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
  const witnesses = subject.violation
    ? ofViolation(subject.violation, all, nodes, facts)
    : ofOperations(subject.operations, all, nodes);
  if (witnesses.steps.length === 0) return [];
  const last = Math.max(...witnesses.steps.map(({ id }) => id));
  const { scores, own } = relevanceOf(
    all.filter(({ id }) => id <= last),
    witnesses,
    nodes,
    facts,
  );
  const faults = faultLines(record.faults, subject, TOLD_ELSEWHERE);
  const folds = selected(scores, STEPS_MAX - faults.length, witnesses.steps, facts);
  const lines = [
    ...faults,
    ...folds.map((fold) => ({
      at: fold[0]!.at,
      fold,
      score: Math.max(...fold.map((step) => (scores.get(step)! + (own.get(step) ?? 0)) / 2)),
    })),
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
    end: subject.to,
    crashes: all.filter(({ event }) => event.kind === 'crash'),
    flights: all.flatMap(({ sent }) => sent),
    lineOf: ({ step = -1 }) => 1 + lines.findIndex((line) => foldOf(line).includes(byId.get(step)!)),
    isShown: (flight) =>
      folds.flat().some(({ event }) => event.kind === 'receive' && event.flight === flight),
  };
  const ranked = lines.toSorted((a, b) => b.score - a.score);
  return lines.map((line, i) => ({
    ...('fold' in line ? describe(line.fold, i + 1, scene) : line.step),
    rank: ranked.indexOf(line),
  }));
}

/** These faults get no line of their own: a crash is a node's step, and a message fault is shown with its message. */
const TOLD_ELSEWHERE = ['crash', 'restart', 'hold-next', 'drop-next'];

function faultLines(
  faults: readonly FaultRecord[],
  { from, to }: Subject,
  omitted: readonly string[],
): ScoredLine[] {
  const lines = faults
    .filter((fault) => fault.affected > 0 && !fault.incidental && !omitted.includes(fault.kind))
    .filter((fault) => fault.from <= to && (fault.to >= from || fault.left !== undefined))
    .flatMap((fault) => {
      const line = (at: Instant, edge: keyof typeof OF_FAULT): ScoredLine => {
        const event = `fault ${edge}`;
        const { text: effect, nodes } = fault;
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
