/**
 * The stationary distribution of a finite continuous-time Markov chain, as an independent reference for tests.
 *
 * The state reduction of Grassmann, Taksar and Heyman (Operations Research 33(5), 1985), which subtracts nothing
 * and so loses no digits. Infinite chains are truncated where the probability is negligible.
 */

/** Probabilities of states 0 .. size - 1, given the rate from one to another. */
export function stationary(size: number, rate: (from: number, to: number) => number): readonly number[] {
  const q = Array.from({ length: size }, (_, i) =>
    Float64Array.from({ length: size }, (__, j) => (i === j ? 0 : rate(i, j))),
  );
  for (let n = size - 1; n > 0; n--) {
    const row = q[n]!;
    let out = 0;
    for (let j = 0; j < n; j++) out += row[j]!;
    for (let i = 0; i < n; i++) {
      const factor = q[i]![n]! / out;
      q[i]![n] = factor;
      if (factor > 0) for (let j = 0; j < n; j++) q[i]![j]! += factor * row[j]!;
    }
  }
  const weights = [1];
  for (let n = 1; n < size; n++) {
    let weight = 0;
    for (let i = 0; i < n; i++) weight += weights[i]! * q[i]![n]!;
    weights.push(weight);
  }
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return weights.map((weight) => weight / total);
}

/** A chain that goes up and down by one. */
export const birthDeath = (
  size: number,
  birth: (n: number) => number,
  death: (n: number) => number,
): readonly number[] =>
  stationary(size, (from, to) => (to === from + 1 ? birth(from) : to === from - 1 ? death(from) : 0));

/** Mean of `value` over the states. */
export const expectation = (p: readonly number[], value: (state: number) => number): number =>
  p.reduce((sum, share, state) => sum + share * value(state), 0);

/** Solves the Markov chain of sorted queue lengths. `join` gives the probability of joining each queue, longest first. */
export function shortest(servers: number, serviceMs: number, join: () => readonly number[]) {
  const LONGEST = servers === 2 ? 30 : 13;
  const states: number[][] = [];
  const build = (prefix: number[]): void => {
    if (prefix.length === servers) states.push(prefix);
    else for (let n = 0; n <= (prefix.at(-1) ?? LONGEST); n++) build([...prefix, n]);
  };
  build([]);
  const index = new Map(states.map((state, i) => [state.join(), i]));
  const moved = (state: readonly number[], place: number, by: number): number | undefined =>
    index.get(
      state
        .map((n, i) => (i === place ? n + by : n))
        .toSorted((a, b) => b - a)
        .join(),
    );
  const rates = states.map((state) => {
    const to = new Map<number, number>();
    const add = (at: number | undefined, rate: number) => {
      if (at !== undefined && rate > 0) to.set(at, (to.get(at) ?? 0) + rate);
    };
    for (const [place, share] of join().entries()) add(moved(state, place, 1), share);
    for (const [place, n] of state.entries()) if (n > 0) add(moved(state, place, -1), 1 / serviceMs);
    return to;
  });
  const p = stationary(states.length, (from, to) => rates[from]!.get(to) ?? 0);
  const present = expectation(p, (i) => states[i]!.reduce((sum, n) => sum + n, 0));
  return { sojournMs: present, present };
}
