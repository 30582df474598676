/**
 * An independent scheduler that advances in small ticks and gives each core to one thread per tick. It shares no code
 * and no formula with the simulator. Times are in ticks.
 */

export interface Pod {
  /** CPU time per period, or `Infinity`. */
  readonly quota: number;
  readonly weight: number;
  readonly cores: number;
  readonly isTimeSliced: boolean;
  readonly jobs: readonly { readonly at: number; readonly work: number }[];
}

/** Returns the time at which each job of each pod ends. */
export function bruteForce(pods: readonly Pod[], period: number, machineCores = Infinity): number[][] {
  const states = pods.map((pod) => ({
    pod,
    arrived: 0,
    queue: [] as { index: number; left: number }[],
    ends: [] as number[],
    spent: 0,
    virtualTime: 0,
    onCores: 0,
  }));
  let left = pods.reduce((sum, { jobs }) => sum + jobs.length, 0);
  for (let tick = 0; left > 0; tick++) {
    for (const state of states) {
      if (tick % period === 0) state.spent = 0;
      state.onCores = 0;
      for (; state.pod.jobs[state.arrived]?.at === tick; state.arrived++)
        state.queue.push({ index: state.arrived, left: state.pod.jobs[state.arrived]!.work });
    }
    const wantsCore = ({ pod, queue, spent, onCores }: (typeof states)[number]) =>
      spent < pod.quota && onCores < Math.min(pod.cores, queue.length);
    for (let core = 0; core < machineCores && states.some(wantsCore); core++) {
      const state = states.filter(wantsCore).reduce((a, b) => (b.virtualTime < a.virtualTime ? b : a));
      state.virtualTime += 1 / state.pod.weight;
      state.spent++;
      state.onCores++;
    }
    // As in Linux, a pod cannot save up a claim while it does not need the cores.
    const behind = Math.min(...states.filter(wantsCore).map(({ virtualTime }) => virtualTime));
    const floor = behind < Infinity ? behind : Math.max(...states.map(({ virtualTime }) => virtualTime));
    for (const state of states) {
      if (!wantsCore(state)) state.virtualTime = Math.max(state.virtualTime, floor - 1 / state.pod.weight);
      const { queue, pod } = state;
      const ran = queue.splice(0, state.onCores);
      for (const job of ran)
        if (--job.left === 0) {
          state.ends[job.index] = tick + 1;
          left--;
        }
      // The threads that have a core take turns if the machine gives the pod fewer cores than it has threads.
      const place = pod.isTimeSliced ? queue.length : Math.min(pod.cores - ran.length, queue.length);
      queue.splice(place, 0, ...ran.filter((job) => job.left > 0));
    }
  }
  return states.map(({ ends }) => ends);
}
