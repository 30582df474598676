/**
 * HAProxy's `roundrobin`, written from a description that was checked against measured sequences.
 *
 * Picks are numbered within a cycle, and a server is due every (total weight / its weight) picks. Each server is in one
 * of three pools. `fresh` holds the servers that have not been picked in this cycle, `running` holds the servers that are
 * due again in this cycle, and `later` holds the servers that are not due until the next cycle.
 */
import { type Candidate, NO_SERVER, type Picker, Ranking } from '../../../../src/model/index.js';
import { totalWeight } from './picker.js';

/** Weights are scaled by this factor, so that slow start can raise them in fractional steps. */
export const SCALE = 16;

interface Turn {
  due: number;
  last: number;
  remainder: number;
}

export function haproxyRoundRobin<S extends Candidate>(servers: readonly S[]): Picker<S> {
  const turns = servers.map((): Turn => ({ due: 0, last: 0, remainder: 0 }));
  const running = new Ranking(servers.length);
  let fresh = new Ranking(servers.length);
  let later = new Ranking(servers.length);
  let total = SCALE * totalWeight(servers);
  let cycle = total;
  let position = total;
  let cycles = 0;
  for (const { index, weight } of servers) if (weight > 0) fresh.set(index, -weight);

  /** Takes the next server of this cycle out of its pool. */
  function take(): S | undefined {
    const first = running.first();
    const unused = fresh.first();
    if (first !== NO_SERVER && (turns[first]!.due <= position || unused === NO_SERVER)) {
      running.remove(first);
      return servers[first];
    }
    if (unused === NO_SERVER) return undefined;
    fresh.remove(unused);
    turns[unused] = { due: position, last: 0, remainder: 0 };
    return servers[unused];
  }

  function beginCycle(): S | undefined {
    [fresh, later] = [later, fresh];
    cycles++;
    cycle = total;
    position = total;
    return take();
  }

  function place({ index, weight }: S): void {
    const turn = turns[index]!;
    if (turn.due >= cycle + Math.min(cycle, total)) {
      turn.due -= cycle;
      later.set(index, -weight);
    } else running.set(index, 256 * turn.due + Math.floor((4096 + turn.remainder) / SCALE - weight));
  }

  return {
    pick(allowed) {
      // A skipped server loses its turn, but returns to the state `fresh` if a new cycle begins in the meantime.
      const cyclesBefore = cycles;
      const passed: S[] = [];
      let server = take() ?? beginCycle();
      for (; server !== undefined; server = take() ?? beginCycle()) {
        advance(turns[server.index]!, server.weight, total);
        position++;
        if (allowed(server)) break;
        passed.push(server);
      }
      if (server !== undefined) place(server);
      for (const each of passed.reverse())
        if (cycles === cyclesBefore) place(each);
        else fresh.set(each.index, -each.weight);
      return server;
    },
    weightChanged(server, before) {
      const { index, weight } = server;
      const turn = turns[index]!;
      total += SCALE * (weight - before);
      if (weight > 0 && fresh.has(index)) return fresh.set(index, -weight);
      if (later.has(index)) turn.due += cycle;
      for (const pool of [fresh, running, later]) pool.remove(index);
      if (weight === 0) return;
      if (before === 0) turn.due = position + Math.floor((total + cycle - position) / (SCALE * weight));
      else {
        const step = Math.floor(total / (SCALE * weight));
        turn.due = Math.min(turn.due, turn.last + step);
        turn.remainder = 0;
        if (turn.due < position + 2) turn.due = position + step;
      }
      place(server);
    },
  };
}

function advance(turn: Turn, weight: number, total: number): void {
  const distance = total + turn.remainder;
  turn.last = turn.due;
  turn.due += Math.floor(distance / (SCALE * weight));
  turn.remainder = distance % (SCALE * weight);
}
