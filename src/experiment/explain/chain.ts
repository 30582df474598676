/**
 * The causal chain of a violation: the steps that precede it, with repetitions folded.
 *
 * The run is repeated with a journal. A report has each step in full, and a terminal the most important ones in one line
 * each. Nothing here depends on a particular protocol.
 */
import { linearizableIn } from '../../analysis/check/linearizable-object.js';
import type { Chain } from '../../analysis/results/chain.js';
import { STEPS_MAX } from '../../analysis/results/chain-limits.js';
import { type RunRecord, untilFinalReads } from '../../analysis/run-record.js';
import { sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { isCorrectness } from '../../scenario/expectations/bounded.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Step } from '../../sim/journal/step.js';
import type { Journal } from '../../sim/journal/world.js';
import type { Subject } from '../run/job.js';
import { byProcesses, type Nodes, processesOn } from '../run/node-names.js';
import { type Models, type SimulateOptions, simulate } from '../run/simulate.js';
import { summarise } from '../run/summary.js';
import { type Action, described, type Entry, type Scope } from './chain/entry.js';
import { type Line, ModelLog } from './chain/model-log.js';
import { modelActions, modelEntries } from './chain/model-steps.js';
import { differencesOf, neighboursOf } from './chain/passing-run.js';
import { loggedAction, loggedEntries } from './chain/program-entries.js';

/** The maximum number of steps that are kept. Older steps are dropped. */
const JOURNAL_MAX = 100_000;

/** The states of the nodes are kept for a run with at most this many steps. */
const STATES_MAX = 4000;

const OF_ONE_MESSAGE: readonly string[] = ['hold-next', 'drop-next'];

/** What is needed to repeat a run with a change. */
export interface Repeatable extends Pick<SimulateOptions, 'shuffleTies'> {
  readonly scenario: Scenario;
  readonly models: Models;
}

/** A journal that collects the steps for one subject. */
export interface ChainJournal extends Journal {
  /**
   * The chain, once the run has ended. It is empty if no step shows the violation.
   *
   * @param run if given, a small run is compared with the nearest run that passes
   */
  chain(record: RunRecord, run?: Repeatable): Chain;
}

export function journalFor(subject: Subject): ChainJournal {
  const { journal, contents } = collecting(subject.from, subject.aftermathTo ?? subject.to);
  /** A report asks for the chain before and after the search for a cause. */
  let own: readonly Entry[] | undefined;
  return {
    ...journal,
    chain(record, run) {
      const { steps, lines, nodes } = contents();
      own ??= lines.length > 0 ? loggedEntries(subject, lines, nodes) : modelEntries(subject, steps, nodes);
      if (own.length === 0) return [];
      // A model's step shows the fate of each message, whereas a program's log does not.
      const shownElsewhere = ['crash', 'restart', ...(lines.length > 0 ? ['reset'] : OF_ONE_MESSAGE)];
      const faults = faultEntries(untilFinalReads(record), { ...subject, to: journal.to }, shownElsewhere);
      const start =
        lines.length === 0 && subject.from > 0
          ? [noteAt(subject.from, 'marked', 'the list begins', EARLIER)]
          : [];
      const entries = [...start, ...faults, ...own].sort((a, b) => a.at - b.at);
      // In a large run, any change reshuffles the random numbers, so the first difference means nothing.
      const isSmall = sumOf(record.clients, ({ operations }) => operations.length) <= STEPS_MAX;
      if (run === undefined || !isSmall) return described(entries, new Map());
      const differences = differencesOf(entries, neighboursOf(run.scenario, record, subject), (scenario) =>
        actionsIfPassing({ ...run, scenario }, record.seed, subject),
      );
      return described(entries, differences);
    },
  };
}

/** Repeats a run to find its chain. */
export function replayChain(scenario: Scenario, models: Models, record: RunRecord, subject: Subject): Chain {
  const journal = journalFor(subject);
  const again = simulate(scenario, models, { seed: record.seed, journal }).record;
  return again.digest === record.digest ? journal.chain(record, { scenario, models }) : [];
}

function collecting(from: Instant, to: Instant) {
  const steps: Step[] = [];
  const logged: Line[] = [];
  let nodes: Nodes = [];
  const log = (line: Line) => {
    if (line.at <= to && logged.push(line) > JOURNAL_MAX) logged.splice(0, JOURNAL_MAX / 2);
  };
  const modelLog = new ModelLog(log);
  const journal: Journal = {
    from,
    to,
    keepsStates: () => steps.length < STATES_MAX && from === 0,
    add(step, world) {
      nodes = world.nodes;
      modelLog.add(step, world);
      if (steps.push(step) > JOURNAL_MAX) steps.splice(0, JOURNAL_MAX / 2);
    },
    log(line, world) {
      nodes = world.nodes;
      log(line);
    },
  };
  const lines = () => logged.map((line) => modelLog.attributed(line)).sort((a, b) => a.at - b.at);
  return { journal, contents: () => ({ steps, nodes, lines: lines() }) };
}

function actionsIfPassing(
  { scenario, models, ...options }: Repeatable,
  seed: string,
  { from, to, aftermathTo: end = to, expectation }: Subject,
): readonly Action[] | undefined {
  // The same steps may come later in this run, so the period is twice as long.
  const { journal, contents } = collecting(from, end + (end - from));
  const { record } = simulate(scenario, models, { ...options, seed, journal, histories: 'all' });
  if (record.violations.length > 0 || record.stopped !== undefined) return undefined;
  const expect = [...scenario.expect, ...scenario.observe].filter(
    (each) => each.text === expectation && isCorrectness(each),
  );
  const { evaluations } = summarise({ ...scenario, expect, observe: [] }, record, linearizableIn(models));
  // As in a hunt, a case with nothing to check is not a failure.
  if (evaluations.some(({ verdict, checked }) => verdict !== 'pass' && checked > 0)) return undefined;
  const { steps, lines, nodes } = contents();
  return lines.length > 0 ? lines.map((line) => loggedAction(line, nodes)) : modelActions(steps, nodes);
}

const EARLIER = 'earlier steps are omitted, except faults; replay --trace prints them';

/** An entry that is no step of a node. */
const noteAt = (at: Instant, scope: Scope, event: string, effect: string, nodes: string[] = []): Entry => ({
  at,
  scope,
  actions: () => [],
  describe: () => ({
    time_s: at / 1e9,
    nodes,
    text: `${event}: ${effect}`,
    event,
    effect,
    isWitness: false,
    isFault: true,
    messages: [],
  }),
});

function faultEntries(
  record: RunRecord,
  { from, to, violation }: Subject,
  omitted: readonly string[],
): Entry[] {
  return record.faults
    .filter((fault) => fault.affected > 0 && !omitted.includes(fault.kind))
    .filter((fault) => fault.from <= to && (fault.to >= from || fault.left !== undefined))
    .flatMap((fault) => {
      const nodes = fault.nodes.flatMap((node) => {
        const processes = violation ? [] : processesOn(node, record);
        return processes.length > 0 ? processes : node;
      });
      const effect = violation ? fault.text : byProcesses(fault.text, record);
      // The arrival of a late message states its delay, and a case may have dozens of such faults.
      const isMinor = OF_ONE_MESSAGE.includes(fault.kind);
      const scope = fault.incidental ? 'unrelated' : isMinor ? 'related' : 'disputed';
      const entry = (at: Instant, event: string) => noteAt(at, scope, event, effect, nodes);
      const hasEnded = !isMinor && fault.to > fault.from && fault.to < to;
      return [entry(fault.from, 'fault begins'), ...(hasEnded ? [entry(fault.to, 'fault ends')] : [])];
    });
}
