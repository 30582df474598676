/** Smooth weighted round robin, as in nginx. */
import type { Candidate, Picker } from './picker.js';
import { Tournament } from './tournament.js';

/**
 * Each pick adds every allowed server's weight to its score, selects the highest score, and subtracts the total weight
 * from it. Penalties decrease by 1 per pick. A pick examines only the servers that have changed or are not allowed.
 *
 * @param rankOf if given, only the allowed servers with the lowest rank take part in a pick
 */
export function smoothWeighted<S extends Candidate>(
  servers: readonly S[],
  rankOf?: (server: S) => number,
): Picker<S> {
  const scores = new Scores(servers, rankOf ?? (() => 0));
  const detach = (server: S) => scores.detach(server);
  return {
    pick: (allowed) => scores.pick(allowed),
    weightChanged: detach,
    restricted: detach,
    ...(rankOf && { loadChanged: detach }),
  };
}

/** Servers of equal rank and weight, whose scores rise together. */
interface Cohort {
  rank: number;
  weight: number;
  size: number;
  /** The amount to add to the score of each member. */
  gain: number;
  readonly order: Tournament;
}

const always = () => true;

class Scores<S extends Candidate> {
  private readonly scores: number[];
  private readonly cohortOf: (Cohort | undefined)[];
  private readonly cohorts: Cohort[] = [];
  /** The servers that are in no cohort. */
  private detached: S[];

  constructor(
    private readonly servers: readonly S[],
    private readonly rankOf: (server: S) => number,
  ) {
    this.scores = servers.map(() => 0);
    this.cohortOf = servers.map(() => undefined);
    this.detached = [...servers];
  }

  pick(allowed: (server: S) => boolean): S | undefined {
    const examined = this.detached;
    this.detached = [];
    for (const server of examined)
      if (allowed(server)) this.attach(server);
      else this.detached.push(server);
    let rank = Infinity;
    for (const cohort of this.cohorts) {
      while (cohort.size > 0 && !allowed(this.firstOf(cohort))) this.detach(this.firstOf(cohort));
      if (cohort.size > 0) rank = Math.min(rank, cohort.rank);
    }
    const penalised = examined.filter(({ penalty }) => penalty > 0);
    for (const server of penalised) if (this.cohortOf[server.index]?.rank === rank) server.penalty--;
    const best = this.advance(rank);
    for (const server of penalised) this.detach(server);
    return best;
  }

  private advance(rank: number): S | undefined {
    let best: S | undefined;
    let highest = -Infinity;
    let total = 0;
    for (const cohort of this.cohorts) {
      if (cohort.size === 0 || cohort.rank !== rank) continue;
      cohort.gain += cohort.weight;
      total += cohort.weight * cohort.size;
      const first = this.firstOf(cohort);
      const score = this.scores[first.index]! + cohort.gain;
      if (score > highest || (score === highest && first.index < best!.index)) best = first;
      highest = Math.max(highest, score);
    }
    if (best === undefined) return undefined;
    this.detach(best);
    this.scores[best.index]! -= total;
    return best;
  }

  detach(server: S): void {
    const { index } = server;
    const cohort = this.cohortOf[index];
    if (cohort === undefined) return;
    this.cohortOf[index] = undefined;
    this.scores[index]! += cohort.gain;
    cohort.size--;
    cohort.order.set(index, Infinity);
    this.detached.push(server);
  }

  private attach(server: S): void {
    const { index, weight, penalty } = server;
    const cohort = this.cohortFor(this.rankOf(server), Math.max(0, weight - penalty));
    this.cohortOf[index] = cohort;
    this.scores[index]! -= cohort.gain;
    cohort.size++;
    cohort.order.set(index, -this.scores[index]!);
  }

  private cohortFor(rank: number, weight: number): Cohort {
    const { cohorts, servers } = this;
    const same = cohorts.find((each) => each.rank === rank && each.weight === weight);
    if (same !== undefined) return same;
    const empty = cohorts.find(({ size }) => size === 0);
    if (empty !== undefined) return Object.assign(empty, { rank, weight });
    cohorts.push({ rank, weight, size: 0, gain: 0, order: new Tournament(servers.map(() => Infinity)) });
    return cohorts.at(-1)!;
  }

  private firstOf({ order }: Cohort): S {
    return this.servers[order.lowest(always)]!;
  }
}
