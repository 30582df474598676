/**
 * The exhaustive search of a hunt: every order of events in the smallest cases of a system, for as long as a budget lasts.
 *
 * The budget is counted work, so the result depends neither on the machine nor on the number of threads.
 */

import type { ExhaustiveResult } from '../../../analysis/results/exhaustive.js';
import { searchSeed } from '../../../analysis/results/search-seed.js';
import { sumOf } from '../../../kernel/collect.js';
import { contradictionsIn } from '../../../scenario/never.js';
import type { Hunting, Scenario } from '../../../scenario/scenario.js';
import { messageName } from '../../../sim/faults/message-names.js';
import type { Models } from '../../run/simulate.js';
import { type CaseOutcome, runCase } from '../case.js';
import type { Bounds } from './growth.js';
import { boundsUpTo, frontierOf, growingBounds, maximal } from './growth.js';
import { Histories } from './histories.js';
import { checkedInvariants } from './invariants.js';
import { CLOCK_READ, type Clocks } from './machine.js';
import { BYTES_MAX } from './memory.js';
import { Search, type Subject } from './search.js';
import { shortened } from './shorten.js';
import type { State, Step, Tables } from './space.js';
import { habitatsIn, type System, systemOf } from './system.js';
import { PACES, scenarioOf } from './timetable.js';
import { Transitions } from './transitions.js';
import { Unsearchable } from './unsearchable.js';

export interface ExhaustiveOptions {
  /** The budget, in steps of the search. */
  readonly work: number;
  /** The memory at which the search ends. Tests lower it. */
  readonly bytesMax?: number;
  /** False for a plain search, against which tests check the reductions. */
  readonly reduces?: boolean;
}

export interface Searched {
  readonly result: ExhaustiveResult;
  /** A case that fails in the simulator. */
  readonly failure?: { readonly scenario: Scenario; readonly outcome: CaseOutcome };
}

/** The work of the search in a default hunt, with `--exhaustive`, and with bounds that the file states. */
export const EXHAUSTIVE_WORK = { beside: 5_000_000, alone: 30_000_000, stated: 300_000_000 };

/** The work of one turn of a search. */
const TURN = 20_000;
/** The violations that are tried in the simulator before the search gives up, and the seeds for each. */
const UNCONFIRMED_MAX = 5;
const SEEDS = 30;

const UNLIMITED: Bounds = {
  operations: Infinity,
  crashes: Infinity,
  timeouts: Infinity,
  duplicates: Infinity,
  overtakes: Infinity,
};

const orNull = (bound: number): number | null => (bound < Infinity ? bound : null);

/** Begins the search again, with replies that may be lost. */
const SECOND_REPLY = Symbol('an operation has two replies');

class Unconfirmed extends Unsearchable {}

/** Yields the number of states so far, and ends early if it is resumed with true. */
export function* searchExhaustively(
  scenario: Scenario,
  models: Models,
  hunting: Hunting,
  options: ExhaustiveOptions,
): Generator<number, Searched, boolean | undefined> {
  let system: System | undefined;
  let losesReplies = false;
  for (let clocks: Clocks = 'unread'; ;)
    try {
      system ??= systemOf(scenario, models, hunting);
      return yield* new Campaign(system, { clocks, losesReplies }, hunting, options).run();
    } catch (error) {
      if (error === CLOCK_READ) clocks = 'timers';
      else if (error === SECOND_REPLY) losesReplies = true;
      // The monotonic clock may serve as an id.
      else if (error instanceof Unconfirmed && clocks === 'timers') clocks = 'counting';
      else if (error instanceof Unsearchable)
        return {
          result: { searches: [], obstacle: error.message, ...(hunting.exhaustive && { isStated: true }) },
        };
      else throw error;
    }
}

/** The searches for one subject. */
interface Series {
  readonly subject: Subject;
  readonly finished: (Bounds & { readonly states: number })[];
  /** What needs no further search. */
  readonly covered: Bounds[];
  running: { readonly search: Search; spent: number }[];
  /** The states of the searches that have ended. */
  visited: number;
}

const statesIn = ({ running }: Series): number => sumOf(running, ({ search }) => search.states);

/** A larger case takes so much longer that it gets a smaller share of the budget. */
const costOf = ({ search, spent }: Series['running'][number]): number => {
  const { operations, timeouts, duplicates, overtakes } = search.options.bounds;
  return spent * (1 << Math.min(30, operations + 2 * (timeouts + duplicates + overtakes)));
};

class Campaign {
  private readonly tables: Tables;
  private readonly all: readonly Bounds[];
  private readonly series: readonly Series[];
  private readonly revived: Set<string> | undefined;
  private readonly unconfirmed: (readonly Step[])[] = [];

  constructor(
    system: System,
    { clocks, losesReplies }: { readonly clocks: Clocks; readonly losesReplies: boolean },
    private readonly hunting: Hunting,
    private readonly options: ExhaustiveOptions,
  ) {
    const transitions = new Transitions(habitatsIn(system.world, clocks, true));
    this.tables = {
      system,
      transitions,
      histories: new Histories(system, transitions),
      losesReplies,
      checkedRules: new Set(),
    };
    this.all = hunting.exhaustive
      ? boundsUpTo(hunting.exhaustive, system.boundsMax)
      : growingBounds(system.boundsMax);
    this.revived = options.reduces === false ? undefined : new Set();
    const subjects = [
      system.expectations.length > 0 && 'histories',
      system.monitored.length > 0 && 'invariants',
    ] as const;
    this.series = subjects.flatMap((subject) =>
      subject ? { subject, finished: [], covered: [], running: [], visited: 0 } : [],
    );
    for (const each of this.series) this.extend(each);
  }

  *run(): Generator<number, Searched, boolean | undefined> {
    for (let spent = 0; spent < this.options.work && this.fitsMemory();) {
      const turns = this.series.flatMap((series) => series.running.map((own) => ({ series, own })));
      if (turns.length === 0) break;
      const { series, own } = turns.reduce((a, b) => (costOf(b.own) < costOf(a.own) ? b : a));
      const before = this.workOf(own.search);
      const failure = this.takeTurn(own.search, before + TURN);
      if (failure) return { result: { ...this.result(), seed: failure.scenario.seed }, failure };
      if (this.tables.histories.hasSecondReply && !this.tables.losesReplies) throw SECOND_REPLY;
      own.spent += this.workOf(own.search) - before;
      spent += this.workOf(own.search) - before;
      if (own.search.isDone) this.finish(series, own.search);
      if (yield this.series.reduce((sum, each) => sum + each.visited + statesIn(each), 0)) break;
    }
    if (this.unconfirmed.length > 0) this.giveUp();
    return { result: this.result() };
  }

  private workOf({ steps }: Search): number {
    return steps + this.tables.transitions.work + this.tables.histories.work;
  }

  private fitsMemory(): boolean {
    const { transitions, histories } = this.tables;
    const searches = sumOf(this.series, ({ running }) => sumOf(running, ({ search }) => search.bytes));
    return searches + transitions.bytes + histories.bytes < (this.options.bytesMax ?? BYTES_MAX);
  }

  private takeTurn(search: Search, until: number): Searched['failure'] {
    while (!search.isDone && this.workOf(search) < until) {
      const violating = search.advance();
      const failure = violating && this.confirmed(violating, search);
      if (failure) return failure;
      if (this.unconfirmed.length === UNCONFIRMED_MAX) this.giveUp();
    }
    return undefined;
  }

  private giveUp(): never {
    const steps = this.unconfirmed[0]!.map(({ transition: { event } }) => {
      const what = event.message === undefined ? 'crashes' : `gets ${messageName(event.message)}`;
      return `${this.tables.system.world.nodes[event.node]!.name} ${what}`;
    });
    throw new Unconfirmed(
      `the model seems to depend on elapsed time or on chance. These events lead to a violation, but no run could repeat them: ${steps.join(', ')}`,
    );
  }

  private confirmed(violating: State, { options: { subject, bounds } }: Search): Searched['failure'] {
    const path = shortened(violating, this.tables, subject, bounds);
    for (const pace of PACES)
      for (let i = 1; i <= SEEDS; i++) {
        const scenario = scenarioOf(this.tables, path, pace, searchSeed(i));
        if (scenario === undefined || contradictionsIn(scenario) > 0) continue;
        const expect = [
          ...this.tables.system.expectations,
          ...scenario.expect.filter(({ kind }) => kind === 'invariant'),
        ];
        const outcome = runCase({ ...scenario, expect }, this.tables.system.models);
        if (outcome.failures.length > 0) return { scenario: { ...scenario, expect }, outcome };
      }
    this.unconfirmed.push(path);
    return undefined;
  }

  private finish(series: Series, search: Search): void {
    const { covered, states, hasSuccess } = search;
    series.visited += states;
    const isIdle = covered.operations > 0 && !hasSuccess;
    if (!isIdle) series.finished.push({ ...covered, states });
    series.covered.push(covered);
    if (this.hunting.exhaustive === undefined) {
      // Until an operation can succeed, as before an election, only more timeouts are of use.
      if (isIdle && covered.timeouts < Infinity)
        series.covered.push({ ...UNLIMITED, timeouts: covered.timeouts });
      // A single operation contradicts no other one, whatever the faults.
      else if (!isIdle && series.subject === 'histories')
        series.covered.push({ ...UNLIMITED, operations: 1 });
    }
    this.extend(series);
  }

  private extend(series: Series): void {
    series.running = frontierOf(this.all, series.covered).map(
      (bounds) =>
        series.running.find(({ search }) => search.options.bounds === bounds) ?? {
          search: new Search(this.tables, { subject: series.subject, bounds, revived: this.revived }),
          spent: 0,
        },
    );
  }

  private result(): ExhaustiveResult {
    const { system, transitions } = this.tables;
    const shown = <T extends Bounds>(each: T) => ({
      ...each,
      timeouts: orNull(each.timeouts),
      overtakes: orNull(each.overtakes),
    });
    const fixed = [
      system.clients.some(({ schedule, keys }) => !schedule && keys.count > 1) && 'keys',
      system.clients.some(({ attempts }) => attempts > 1) && 'retries',
      transitions.habitats[0]!.clocks !== 'unread' && 'clocks',
      transitions.hasDrawn && 'random numbers',
      this.hunting.vary.length > 0 && 'the values of hunt.vary',
    ] as const;
    return {
      searches: this.series
        .map(({ subject, finished, running }) => ({
          expectations:
            subject === 'histories'
              ? system.expectations.map(({ text }) => text)
              : checkedInvariants(this.tables),
          finished: maximal(finished).map(shown),
          unfinished: running.map(({ search }) => ({
            ...shown(search.options.bounds),
            states: search.states,
          })),
        }))
        .filter(({ expectations }) => expectations.length > 0),
      fixed: fixed.filter((each) => each !== false),
      ...(this.hunting.exhaustive && { isStated: true }),
    };
  }
}
