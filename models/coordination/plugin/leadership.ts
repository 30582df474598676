/**
 * Measures leader elections in true time. A leader is a process that considers itself the leader and is not paused.
 */

import { count, duration, type Instant, type MeasuresSpec, share } from '../../../src/model/index.js';
import { defineObserver, type ObservedNode, type ObservedRun } from '../../../src/plugin.js';
import { sumOf } from '../../../src/plugin-private.js';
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
  /** Each change of the number of leaders, and the time of each takeover from a running process. */
  private readonly changes = [{ since: 0, leaders: 0 }];
  private readonly falseFailovers: Instant[] = [];

  constructor(
    private readonly run: ObservedRun,
    private readonly group: string,
  ) {}

  begin(node: ObservedNode): void {
    const { latest, run } = this;
    const isSuccessor = latest && (latest.node !== node || latest.incarnation !== node.incarnation);
    const { since, leaders } = this.changes.at(-1)!;
    if (isSuccessor) {
      run.measure(this.group, 'failover', leaders === 0 ? run.now() - since : 0);
      if (latest.end !== 'stopped') this.falseFailovers.push(run.now());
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
    if (leaders !== this.changes.at(-1)!.leaders) this.changes.push({ since: this.run.now(), leaders });
  }

  finish(): void {
    const { run, group, changes } = this;
    const { warmUp } = run.timing;
    const end = Math.min(run.now(), run.timing.duration);
    if (end <= warmUp) return;
    const lengths = (counts: (leaders: number) => boolean) =>
      changes.map(({ since, leaders }, i) =>
        counts(leaders)
          ? Math.max(0, Math.min(changes[i + 1]?.since ?? end, end) - Math.max(since, warmUp))
          : 0,
      );
    const leaderless = lengths((leaders) => leaders === 0);
    const last = changes.findLast(({ since }) => since < end)!;
    if (last.leaders === 0 && last !== changes[0])
      run.measure(group, 'failover', end - last.since, { isUndecided: true });
    run.measure(
      group,
      'false-failovers',
      this.falseFailovers.filter((at) => at >= warmUp && at < end).length,
    );
    run.measure(group, 'leaderless', sumOf(leaderless) / (end - warmUp));
    run.measure(
      group,
      'leaderless-time',
      leaderless.reduce((a, b) => Math.max(a, b)),
    );
    run.measure(group, 'two-leaders', sumOf(lengths((leaders) => leaders > 1)));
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
