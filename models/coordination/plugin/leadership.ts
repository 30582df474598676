/**
 * Measures leader elections in true time. A leader is a process that considers itself the leader and is not paused.
 */

import { count, duration, type Instant, type MeasuresSpec, share } from '../../../src/model/index.js';
import { defineObserver, type ObservedNode, type ObservedRun } from '../../../src/plugin.js';
import { type Holding, holdings } from '../api.js';
import { candidacies } from '../election/candidate.js';

export const LEADERSHIP_MEASURES: MeasuresSpec = {
  failover: { ...duration('failover time'), never: 'no node took over' },
  'false-failovers': { ...count('false failovers per run'), chart: 'leadership' },
  leaderless: { ...share('time without a leader'), isAmount: true },
  'leaderless-time': duration('longest time without a leader'),
  'two-leaders': duration('time with two leaders per run'),
};

interface Term {
  readonly node: ObservedNode;
  readonly incarnation: number;
  /**
   * `stopped` means a crash or a shutdown. `deposed` means that the process gave up leadership while it was running.
   */
  end: 'stopped' | 'deposed' | undefined;
}

class Election {
  /** The terms that have not ended, and the latest term. */
  private readonly open = new Map<ObservedNode, Term>();
  private latest: Term | undefined;
  private leaders = 0;
  /** When the number of leaders last changed. */
  private since: Instant = 0;
  private readonly totals = { none: 0, longest: 0, several: 0, falseFailovers: 0 };

  constructor(
    private readonly run: ObservedRun,
    private readonly group: string,
  ) {}

  begin(node: ObservedNode): void {
    const { latest, run } = this;
    const isSuccessor = latest && (latest.node !== node || latest.incarnation !== node.incarnation);
    if (isSuccessor && run.now() >= run.timing.warmUp && run.now() < run.timing.duration) {
      run.measure(this.group, 'failover', this.leaders === 0 ? run.now() - this.since : 0);
      if (latest.end !== 'stopped') this.totals.falseFailovers++;
    }
    this.latest = { node, incarnation: node.incarnation, end: undefined };
    this.open.set(node, this.latest);
    this.recount();
  }

  end(node: ObservedNode, how: Term['end']): void {
    const term = this.open.get(node);
    if (term !== undefined) term.end = how;
    this.open.delete(node);
    this.recount();
  }

  recount(): void {
    const leaders = [...this.open.keys()].filter(({ mode }) => mode === 'up').length;
    if (leaders === this.leaders || this.run.now() >= this.run.timing.duration) return;
    this.account();
    this.leaders = leaders;
    this.since = this.run.now();
  }

  finish(): void {
    const { run, group, totals } = this;
    const { warmUp, duration: end } = run.timing;
    const now = Math.min(run.now(), end);
    if (now <= warmUp) return;
    this.account();
    if (this.leaders === 0 && this.latest !== undefined)
      run.measure(group, 'failover', now - this.since, { isUndecided: true });
    run.measure(group, 'false-failovers', totals.falseFailovers);
    run.measure(group, 'leaderless', totals.none / (now - warmUp));
    run.measure(group, 'leaderless-time', totals.longest);
    run.measure(group, 'two-leaders', totals.several);
  }

  /** Adds the time since the last change. */
  private account(): void {
    const { totals, run } = this;
    const { warmUp, duration: end } = run.timing;
    const length = Math.max(0, Math.min(run.now(), end) - Math.max(this.since, warmUp));
    if (this.leaders > 1) totals.several += length;
    if (this.leaders > 0) return;
    totals.none += length;
    totals.longest = Math.max(totals.longest, length);
  }
}

export const leadership = defineObserver('coordination/leadership', (run) => {
  const elections = new Map<string, Election>();
  return {
    emitted(node, channel, event) {
      if (channel.name !== candidacies.name && channel.name !== holdings.name) return;
      const { kind, service, role } = event as
        | Holding
        | (NonNullable<typeof candidacies.event> & { role?: never });
      if (role === 'holder') return;
      const name = `${node.group.name} ${service}`;
      const election = elections.get(name) ?? new Election(run, node.group.name);
      elections.set(name, election);
      if (kind === 'entered') election.begin(node);
      else if (kind !== 'began') election.end(node, kind === 'left' ? 'deposed' : 'stopped');
    },
    changed(node) {
      for (const election of elections.values())
        if (node.mode === 'down') election.end(node, 'stopped');
        else election.recount();
    },
    finish() {
      for (const election of elections.values()) election.finish();
      return null;
    },
  };
});
