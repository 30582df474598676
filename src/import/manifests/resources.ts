/**
 * The requests and limits of a pod, from those of its containers. See "Resource Management for Pods and Containers" in
 * the documentation of Kubernetes.
 */
import { sumOf } from '../../kernel/collect.js';
import { listed } from '../../kernel/text.js';
import { printCpu, printMemory, readCpu, readMemory } from '../../language/pod-quantity.js';
import type { Written } from '../draft.js';
import type { Container, Workload } from './read.js';

/** `within` is a path under `resources`, and `text` continues a sentence that begins with the name of the workload. */
interface Guess {
  readonly within: readonly string[];
  readonly text: string;
}

const KINDS = {
  cpu: { name: 'CPU', read: readCpu, print: printCpu, min: 0 },
  memory: { name: 'memory', read: readMemory, print: printMemory, min: 1024 * 1024 },
} as const;

/** `written` is the value of the key `resources`, and `cpuLimit` is in cores. */
export function resourcesOf({ spec }: Workload): {
  readonly written: Written;
  readonly cpuLimit: number;
  readonly guesses: readonly Guess[];
} {
  const { containers = [], initContainers = [] } = spec?.template?.spec ?? {};
  // An init container that restarts is a sidecar, and runs for the whole life of the pod.
  const running = [
    ...containers,
    ...initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always'),
  ];
  const guesses: Guess[] = [];
  const cpu = totalOf(running, 'cpu', guesses);
  const memory = totalOf(running, 'memory', guesses);
  const print = (of: 'requests' | 'limits') =>
    (cpu[of] ?? memory[of]) && {
      cpu: cpu[of] && (Number.isInteger(cpu[of]) ? cpu[of] : printCpu(cpu[of])),
      memory: memory[of] && printMemory(memory[of]),
    };
  const requests = print('requests');
  return {
    written: requests && { requests, limits: print('limits') },
    cpuLimit: cpu.limits ?? Infinity,
    guesses,
  };
}

/** A container without a request has its limit as the request. A pod has a limit only if each container has one. */
function totalOf(containers: readonly Container[], key: keyof typeof KINDS, guesses: Guess[]) {
  const { name, read, print, min } = KINDS[key];
  const amountOf = ({ resources }: Container, of: 'requests' | 'limits'): number | undefined => {
    const text = resources?.[of]?.[key];
    if (text === undefined) return undefined;
    if (/^0+[A-Za-z]*$/.test(String(text))) return 0;
    const amount = read(String(text));
    if (amount.ok && amount.value >= min) return amount.value;
    const hint = amount.ok ? 'a number without a unit is in bytes' : amount.problem.hint;
    guesses.push({
      within: [of, key],
      text: `has an amount of ${name} in its ${of} that is left out, because it is not valid${hint ? ` (${hint})` : ''}.`,
    });
    return undefined;
  };
  const limits = containers.map((each) => amountOf(each, 'limits') ?? 0);
  const requests = sumOf([...containers.entries()], ([i, each]) => amountOf(each, 'requests') ?? limits[i]!);
  const stated = limits.filter((limit) => limit > 0);
  const isLimited = stated.length > 0 && stated.length === containers.length;
  if (stated.length > 0 && containers.length > 1)
    guesses.push({
      within: ['limits', key],
      text: isLimited
        ? `limits the ${name} of its containers separately, to ${listed(stated.map(print))}. The simulation lets the service use their sum.`
        : `limits the ${name} of only some of its containers, to ${listed(stated.map(print))}. The simulation has no such limit.`,
    });
  return { requests: requests || undefined, limits: isLimited ? sumOf(stated) : undefined };
}
