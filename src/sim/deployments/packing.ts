/**
 * Packs pods onto machines by their requests. See "Resource Management for Pods and Containers" and "Node Autoscaling"
 * in the documentation of Kubernetes.
 */
import { greatest, sumOf } from '../../kernel/collect.js';
import type { Allocatable } from '../../model/control-plane.js';
import type { Amounts } from '../pods/resources.js';
import { inOrderOfRemoval, type Pod } from './pod.js';

type Guest = Pick<Pod, 'requests'>;

/** A machine, real or planned, with the pods that it has or would have. */
interface Bin {
  readonly guests: Iterable<Guest>;
}

/** CPU is added in millicores, so that ten requests of 100m are exactly one core. */
const millicores = (cores = 0): number => Math.round(1000 * cores);

/** The number of pods with these requests that fit on an empty machine. */
export const podsPerMachine = ({ cpu, memory, pods }: Allocatable, requests: Amounts): number =>
  Math.floor(Math.min(pods, millicores(cpu) / millicores(requests.cpu), memory / (requests.memory ?? 0)));

/** The shares of a machine that its pods and one more pod request. */
function sharesWith({ guests }: Bin, pod: Guest, allocatable: Allocatable) {
  const pods = [...guests, pod];
  const cpu = sumOf(pods, ({ requests }) => millicores(requests.cpu)) / millicores(allocatable.cpu);
  const memory = sumOf(pods, ({ requests }) => requests.memory ?? 0) / allocatable.memory;
  return { cpu, memory, pods: pods.length / allocatable.pods };
}

/** Returns the load of a machine with one more pod, or `undefined` if that pod does not fit. */
function loadWith(machine: Bin, pod: Guest, allocatable: Allocatable) {
  const { cpu, memory, pods } = sharesWith(machine, pod, allocatable);
  return Math.max(cpu, memory, pods) <= 1 ? { share: cpu + memory, pods } : undefined;
}

const AMOUNTS = ['cpu', 'memory', 'pods'] as const;

/** What the machine with the most room lacks for a pod, or `undefined` if the pod fits there or there is no machine. */
export function lackOf(machines: readonly Bin[], pod: Pod, allocatable: Allocatable) {
  const shares = greatest(
    machines.map((machine) => sharesWith(machine, pod, allocatable)),
    (each) => -Math.max(...Object.values(each)),
  );
  return shares && AMOUNTS.find((key) => shares[key] > 1);
}

/**
 * The machine with room that has the smallest share of its CPU and memory requested, as with the scheduler's default
 * strategy `LeastAllocated`. Among equals, it is the first with the fewest pods.
 */
export function leastAllocated<B extends Bin>(
  machines: readonly B[],
  pod: Guest,
  allocatable: Allocatable,
): B | undefined {
  let best: { readonly machine: B; readonly share: number; readonly pods: number } | undefined;
  for (const machine of machines) {
    const load = loadWith(machine, pod, allocatable);
    if (load !== undefined && (best === undefined || (load.share - best.share || load.pods - best.pods) < 0))
      best = { machine, ...load };
  }
  return best?.machine;
}

/**
 * The number of machines that the pods need. Machines are added for the pending pods that fit on none, counting those
 * that still start. Otherwise machines are taken away, in their order of removal, while their pods fit on the others.
 */
export function machinesNeeded(
  machines: readonly Pod[],
  pods: readonly Pod[],
  allocatable: Allocatable,
): number {
  const bins = new Map(machines.map((machine) => [machine, { guests: [] as Pod[] }]));
  for (const pod of pods) if (pod.host !== undefined) bins.get(pod.host)?.guests.push(pod);
  const planned = [...bins.values()];
  // Pending pods fill each new machine as soon as it is ready, so they take the first that fits.
  for (const pod of pods.filter(({ host }) => host === undefined)) {
    const bin = planned.find((each) => loadWith(each, pod, allocatable) !== undefined);
    if (bin === undefined) planned.push({ guests: [pod] });
    else bin.guests.push(pod);
  }
  if (planned.length > machines.length) return planned.length;
  for (const machine of machines.toSorted(inOrderOfRemoval)) {
    const { guests } = bins.get(machine)!;
    bins.delete(machine);
    for (const pod of guests) {
      const other = leastAllocated([...bins.values()], pod, allocatable);
      if (other === undefined) return bins.size + 1;
      other.guests.push(pod);
    }
  }
  return 0;
}
