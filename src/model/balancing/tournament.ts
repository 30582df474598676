/** Finds the server with the lowest cost in logarithmic time (a winner tree; Knuth, TAOCP 3, §5.2.3). */
import { NO_SERVER } from './ranking.js';

export class Tournament {
  /** The children of node i are 2i and 2i + 1. The second half holds the leaves. */
  private readonly winners: Int32Array;

  constructor(private readonly costs: number[]) {
    const { length } = costs;
    this.winners = Int32Array.from({ length: 2 * length }, (_, node) => node - length);
    for (let node = length - 1; node > 0; node--) this.play(node);
  }

  set(index: number, cost: number): void {
    this.costs[index] = cost;
    for (let node = (index + this.costs.length) >> 1; node > 0; node >>= 1) this.play(node);
  }

  /** The first allowed server with the lowest cost below `Infinity`, or {@link NO_SERVER}. */
  lowest(allowed: (index: number) => boolean, node = 1): number {
    const winner = this.winners[node];
    if (winner === undefined || this.costs[winner] === Infinity) return NO_SERVER;
    if (allowed(winner)) return winner;
    return this.better(this.lowest(allowed, 2 * node), this.lowest(allowed, 2 * node + 1));
  }

  private play(node: number): void {
    this.winners[node] = this.better(this.winners[2 * node]!, this.winners[2 * node + 1]!);
  }

  private better(a: number, b: number): number {
    if (a === NO_SERVER || b === NO_SERVER) return Math.max(a, b);
    if (this.costs[a] === this.costs[b]) return Math.min(a, b);
    return this.costs[a]! < this.costs[b]! ? a : b;
  }
}
