/**
 * The requests and limits of a pod, from its own and those of its containers. See "Resource Management for Pods and Containers" in
 * the documentation of Kubernetes.
 */
import { sumOf } from '../../kernel/collect.js';
import { listed } from '../../kernel/text.js';
import { printCpu, printMemory, readCpu, readMemory } from '../../language/pod-quantity.js';
import type { Written } from '../draft.js';
import { type Container, containersOf, type Workload } from './read.js';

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
export function resourcesOf(workload: Workload): {
  readonly written: Written;
  readonly cpuLimit: number;
  readonly guesses: readonly Guess[];
} {
  const guesses: Guess[] = [];
  const cpu = totalOf(workload, 'cpu', guesses);
  const memory = totalOf(workload, 'memory', guesses);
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

/** The request of one container in cores, if it has one. */
export const cpuRequestOf = (container: Container): number | undefined =>
  amountOf(container, 'requests', 'cpu', []) ?? amountOf(container, 'limits', 'cpu', []);

type Kind = keyof typeof KINDS;

function amountOf(
  { resources }: Container,
  of: 'requests' | 'limits',
  key: Kind,
  guesses: Guess[],
): number | undefined {
  const { name, read, min } = KINDS[key];
  const text = resources?.[of]?.[key];
  if (text === undefined) return undefined;
  if (/^[0.]+[A-Za-z]*$/.test(String(text))) return 0;
  const amount = read(String(text));
  if (amount.ok && amount.value >= min) return amount.value;
  const hint = amount.ok ? 'a number without a unit is in bytes' : amount.problem.hint;
  guesses.push({
    within: [of, key],
    text: `has an amount of ${name} in its ${of} that is left out, because it is not valid${hint ? ` (${hint})` : ''}.`,
  });
  return undefined;
}

/**
 * The pod's own amounts take precedence. Without them, its request is that of its containers, and it has their limit if each
 * has one. A container or a pod that is left without a request has its limit as the request.
 */
function totalOf(
  workload: Workload,
  key: Kind,
  guesses: Guess[],
): Record<'requests' | 'limits', number | undefined> {
  const { name, print } = KINDS[key];
  const pod = workload.spec?.template?.spec ?? {};
  const containers = containersOf(workload);
  const limits = containers.map((each) => amountOf(each, 'limits', key, guesses) ?? 0);
  const requests = containers.map((each, i) => amountOf(each, 'requests', key, guesses) ?? limits[i]!);
  const stated = limits.filter((limit) => limit > 0);
  const sum = stated.length > 0 && stated.length === containers.length ? sumOf(stated) : Infinity;
  const least = Math.min(sum, amountOf(pod, 'limits', key, guesses) || Infinity);
  const limit = least < Infinity ? least : undefined;
  if (containers.length > 1 && stated.some((each) => each < least))
    guesses.push({
      within: ['limits', key],
      text: `limits the ${name} of ${sum < Infinity ? 'its containers separately' : 'only some of its containers'}, to ${listed(stated.map(print))}. The simulation ${limit === undefined ? 'has no such limit' : `lets the service use ${limit === sum ? 'their sum' : 'the limit of the pod'}`}.`,
    });
  const request = amountOf(pod, 'requests', key, guesses) || sumOf(requests) || limit;
  return { requests: request && Math.min(request, least), limits: limit };
}
