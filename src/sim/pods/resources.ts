/** The keys `resources` and `runtime` of a node group: what a node is given, and how its process uses it. */
import * as z from 'zod';
import { byDefault, field } from '../../language/field.js';
import { printCpu, printMemory, readCpu } from '../../language/pod-quantity.js';
import { type MeasuresSpec, overTime, share } from '../../model/params.js';
import { type GcSettings, gcMeasures, printGc } from './gc-settings.js';
import { type MemoryUse, memoryField, printMemoryUse } from './memory-use.js';

/** CPU is in cores, and memory in bytes. */
export interface Amounts {
  readonly cpu: number | undefined;
  readonly memory: number | undefined;
}

/** The amounts of one node, as the file states them. Use {@link requestsOf} for the requests that apply. */
export interface Resources {
  readonly requests: Amounts;
  readonly limits: Amounts;
}

export interface Runtime {
  readonly scheduling: 'run-to-completion' | 'time-slicing';
  readonly memory?: MemoryUse | undefined;
  readonly gc?: GcSettings | undefined;
}

/** The parts of a node group that this folder reads. Each is absent if the file does not state it. */
export interface PodSpec {
  readonly resources?: Resources | undefined;
  readonly runtime?: Runtime | undefined;
}

/** The resource of a model at which its nodes use the CPU. */
export const CORES = 'cores';
/** The resource that work holds while it runs. */
export const THREADS = 'threads';
/** The resource that stands for the quota. */
export const CPU_LIMIT = 'CPU limit';
export const MEMORY = 'memory';
/** A recommended memory limit is at least this multiple of the use. */
export const MEMORY_HEADROOM = 1.25;
/** The resource that stands for the cores of a machine. */
export const MACHINE_CPU = 'CPU';
export const THROTTLED = 'throttled';

/** As in Kubernetes, a request that is not stated equals the limit. */
export const requestsOf = ({ resources }: PodSpec): Amounts => ({
  cpu: resources?.requests.cpu ?? resources?.limits.cpu,
  memory: resources?.requests.memory ?? resources?.limits.memory,
});

export const resourcesFields = { requests: z.unknown().optional(), limits: z.unknown().optional() };

export const cpuField = (about: string) =>
  field({ is: readCpu, expected: 'an amount of CPU such as 250m', examples: ['250m', '1'], about });

export const amountFields = {
  requests: {
    cpu: cpuField(
      'The CPU that is reserved for a node. Nodes on a busy machine share its cores in proportion to it. The default is the limit.',
    ).optional(),
    memory: memoryField('The memory that is reserved for a node. The default is the limit.').optional(),
  },
  limits: {
    cpu: cpuField(
      'The CPU time that a node may use in each period of 100 ms. When it is spent, all threads wait for the next period.',
    ).optional(),
    memory: memoryField(
      'The memory above which a node is killed and restarted. It has this effect only with `runtime.memory`.',
    ).optional(),
  },
};

export const runtimeFields = {
  memory: z.unknown().optional(),
  gc: z.unknown().optional(),
  scheduling: byDefault(
    field({
      is: 'name',
      options: ['run-to-completion', 'time-slicing'],
      about:
        'How work shares the cores. With `run-to-completion`, a step keeps its core until it ends, as in an event loop. With `time-slicing`, all runnable threads progress at the same speed.',
    }),
    'run-to-completion',
  ),
};

const printAmounts = ({ cpu, memory }: Amounts) =>
  (cpu ?? memory) === undefined
    ? undefined
    : { cpu: cpu && printCpu(cpu), memory: memory && printMemory(memory) };

/** Returns both keys as a scenario file writes them. */
export const printPod = ({ resources, runtime }: PodSpec) => ({
  resources: resources && {
    requests: printAmounts(resources.requests),
    limits: printAmounts(resources.limits),
  },
  runtime: runtime && {
    scheduling: runtime.scheduling === 'time-slicing' ? runtime.scheduling : undefined,
    memory: runtime.memory && printMemoryUse(runtime.memory),
    gc: runtime.gc && printGc(runtime.gc),
  },
});

/** The measures that a group has because of these keys. */
export const measuresOfPod = ({ resources, runtime }: PodSpec): MeasuresSpec => ({
  ...(resources?.limits.cpu !== undefined && {
    [THROTTLED]: overTime(share('periods with work in which the CPU limit was reached')),
  }),
  ...(runtime?.gc && gcMeasures),
});
