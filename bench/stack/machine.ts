/** Reads the CPU use from `/proc`, and decides whether the machine limited a measurement. */
import { readdirSync, readFileSync } from 'node:fs';
import { cpus } from 'node:os';

export interface Strain {
  /** The mean number of busy cores: of the benchmark with all its processes except a pinned service, and of everything else. */
  readonly ownCores: number;
  readonly otherCores: number;
  /** How late the load generator sent its requests. */
  readonly latenessMsP99: number;
  /** The longest time for which the event loop of a service did not run. */
  readonly pauseMsMax: number;
}

const LIMITS = { ownCores: 1, latenessMsP99: 10, pauseMsMax: 250 };
/** Other programs must leave this many cores, because the benchmark's use comes in bursts. */
const FREE_CORES_MIN = 1.7;
const TICKS_PER_S = 100;

/** The reason why a measurement is invalid, if it is. */
export function invalidity(
  { ownCores, otherCores, latenessMsP99, pauseMsMax }: Strain,
  cores = cpus().length,
): string | undefined {
  if (ownCores > LIMITS.ownCores) return `the benchmark used ${ownCores.toFixed(2)} cores`;
  if (cores - otherCores < FREE_CORES_MIN)
    return `other programs used ${otherCores.toFixed(2)} of ${cores} cores`;
  if (latenessMsP99 > LIMITS.latenessMsP99)
    return `1 % of the requests were sent more than ${latenessMsP99.toFixed(0)} ms late`;
  if (pauseMsMax > LIMITS.pauseMsMax) return `a service did not run for ${pauseMsMax.toFixed(0)} ms`;
  return undefined;
}

/** Returns a function that gives the CPU use since this call. */
export function watchCpu(): () => Pick<Strain, 'ownCores' | 'otherCores'> {
  const began = performance.now();
  const own = ownTicks();
  const all = allTicks();
  return () => {
    const ticks = ((performance.now() - began) / 1000) * TICKS_PER_S;
    const ownCores = (ownTicks() - own) / ticks;
    return { ownCores, otherCores: Math.max(0, (allTicks() - all) / ticks - ownCores) };
  };
}

const sum = (values: readonly (string | number)[]) =>
  values.reduce<number>((total, value) => total + Number(value), 0);

/** Time that the hypervisor took away counts as busy. */
function allTicks(): number {
  const [, user, nice, system, , , irq, softIrq, steal] = readFileSync('/proc/stat', 'utf8').split(/\s+/);
  return sum([user!, nice!, system!, irq!, softIrq!, steal!]);
}

/** The time of this process and its descendants. That of an ended process has passed to its parent (proc(5)). */
function ownTicks(): number {
  const processes = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      try {
        const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
          .replace(/^.*\) /s, '')
          .split(' ');
        return { pid: Number(pid), parent: Number(fields[1]), ticks: sum(fields.slice(11, 15)) };
      } catch {
        return []; // The process has just ended.
      }
    });
  const below = ({ pid, ticks }: (typeof processes)[number]): number =>
    ticks + sum(processes.filter(({ parent }) => parent === pid).map(below));
  return below(processes.find(({ pid }) => pid === process.pid)!);
}
