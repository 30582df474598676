/** Hints for amounts of CPU and memory that are written outside the key `resources`. */
import { type Entry, entriesIn, type Node } from '../../language/document.js';
import { printCpu, printMemory, readCpu, readMemory } from '../../language/pod-quantity.js';
import { CORES } from '../../sim/pods/resources.js';
import { textIn } from '../settings.js';
import type { Models } from '../source.js';

const block = (key: 'cpu' | 'memory', amount: string): string =>
  `resources: { requests: { ${key}: ${amount} }, limits: { ${key}: ${amount} } }`;

/** The hint for an unknown key of a node group or of its `params`, if the key is about CPU or memory. */
export function resourceHint({ key, value }: Entry): string | undefined {
  const text = value.kind === 'scalar' ? value.text : '';
  const cpu = readCpu(text.replace(/^(\d+)%$/, (_, percent) => `${10 * percent}m`));
  const memory = readMemory(text);
  const cores = cpu.ok ? printCpu(cpu.value) : '500m';
  const bytes = memory.ok && /[A-Za-z]/.test(text) ? printMemory(memory.value) : '512Mi';
  const beside = 'next to the model of the group, write';
  switch (key) {
    case 'cpu':
    case CORES:
    case 'resources':
    case 'requests':
    case 'limits':
      return `${beside} ${block('cpu', cores)}`;
    case 'memory':
      return `${beside} ${block('memory', bytes)}`;
    case 'cpuRequest':
      return `the autoscaler reads the request of the scaled group; add resources: { requests: { cpu: ${cores} } } to that group`;
    default:
      return undefined;
  }
}

/** The hints for the keys of a node group. A parameter of its model is left to the search, which finds it under `params`. */
export const resourceHints = (group: Node, models: Models): Readonly<Record<string, string>> =>
  Object.fromEntries(
    entriesIn(group).flatMap((entry) => {
      const isParam = entry.key in (models.get(textIn(group, 'model') ?? '')?.params ?? {});
      const hint = isParam ? fractionalCoresHint(entry.key, textIn(group, entry.key)) : resourceHint(entry);
      return hint === undefined ? [] : [[entry.key, hint]];
    }),
  );

/** The hint for a parameter `cores` whose value is an amount of CPU, such as `500m` or `0.5`. */
export function fractionalCoresHint(name: string, text = ''): string | undefined {
  const cpu = readCpu(text);
  return name === CORES && cpu.ok && !/^\d+$/.test(text)
    ? `cores is the number of threads that can run at once; for an amount of CPU, write ${block('cpu', printCpu(cpu.value))} next to the model of the group`
    : undefined;
}
