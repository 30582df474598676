/** Writes the scenario that corresponds to the options of a Maelstrom test. */
import { LEVEL_NAMES, levelOf } from '../../../analysis/check/transactions/levels.js';
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { durationNotation, percentNotation } from '../../../language/quantity-format.js';
import { SERVICE_NAMES } from '../../../model/maelstrom.js';
import { WORKLOADS, type WorkloadName } from '../../../sim/workload/maelstrom/index.js';
import { skewedKeys } from '../../../sim/workload/maelstrom/requests.js';
import { UsageError } from '../exit.js';
import { known } from '../option-values.js';
import type { MaelstromFlags } from './options.js';

type Flags = MaelstromFlags & { readonly workload: WorkloadName };

export const HEAD =
  '# Written by foretell maelstrom test, which replaces this file. Copy it before you edit it.';

const seconds = (amount: number): string => durationNotation(Math.round(amount * 1000) * MILLISECOND);
const milliseconds = (amount: number): string =>
  durationNotation(Math.max(1, Math.round(amount * MILLISECOND)));

/** `code` is the path of the program, relative to the scenario file. */
export function scenarioText(flags: Flags, code: string): string {
  const { workload, nodeCount, timeLimit, topology, seed } = flags;
  const neighbours =
    workload === 'broadcast' ? `, topology: ${topology === 'tree' ? 'tree2' : topology}` : '';
  const faults = faultsOf(flags);
  return [
    HEAD,
    `name: Maelstrom's ${workload} workload`,
    `duration: ${seconds(timeLimit)}`,
    'warmUp: 0s',
    ...(seed === undefined ? [] : [`seed: ${JSON.stringify(seed)}`]),
    'nodes:',
    `  n: { code: ${JSON.stringify(code)}, count: ${nodeCount}, protocol: maelstrom${neighbours} }`,
    ...SERVICE_NAMES.map((name) => `  ${name}: { model: maelstrom/${name} }`),
    'network:',
    ...networkOf(flags).map((line) => `  ${line}`),
    '  links: [{ from: app, to: n, latency: 0ms }]',
    'clients:',
    '  app:',
    ...clientsOf(flags).map((line) => `    ${line}`),
    ...(faults.length === 0 ? [] : ['faults:', ...faults.map((each) => `  - ${each}`)]),
    'expect:',
    ...expectationsOf(flags).map((each) => `  - ${each}`),
    'hunt: { targets: [n] }',
    '',
  ].join('\n');
}

function networkOf({ latency, latencyDist }: Flags): readonly string[] {
  // Computing takes no simulated time, so without any latency no two operations would overlap.
  if (latency === 0) return ['latency: uniform(0.1ms, 1ms)', 'order: fifo'];
  if (latencyDist === 'constant') return [`latency: ${milliseconds(latency)}`, 'order: fifo'];
  return [
    latencyDist === 'uniform'
      ? `latency: uniform(0ms, ${milliseconds(2 * latency)})`
      : `latency: exponential(${milliseconds(latency)})`,
  ];
}

/** Each of Jepsen's clients has one operation in progress, so a slow program receives less than the rate. */
function clientsOf(flags: Flags): readonly string[] {
  const { workload, concurrency, nodeCount, rate, latency, keyCount, maxTxnLength, maxWritesPerKey } = flags;
  const { keys, isKeyed, transaction } = WORKLOADS[workload];
  const count = Number.parseInt(concurrency, 10) * (concurrency.endsWith('n') ? nodeCount : 1);
  return [
    'target: n',
    `workload: ${workload}`,
    `count: ${count}`,
    `arrivals: closed(think=exponential(${milliseconds((1000 * count) / rate)}))`,
    ...(workload === 'lin-kv'
      ? [`timeout: ${milliseconds(Math.max(10 * latency, SECOND / MILLISECOND))}`]
      : []),
    ...(keys && !isKeyed ? [`keys: ${skewedKeys(keyCount)}`, `writesPerKey: ${maxWritesPerKey}`] : []),
    ...(transaction ? [`transactions: { txn: ${transaction}(${maxTxnLength}) }`] : []),
  ];
}

function expectationsOf({ workload, consistencyModels, availability }: Flags): readonly string[] {
  const { check, transaction } = WORKLOADS[workload];
  const levels = consistencyModels.map((name) => known('consistency model', name, LEVEL_NAMES));
  const checks = transaction ? levels.map((name) => (name === check ? name : levelOf(name)!)) : [check];
  // Maelstrom's checker of echo takes a missing reply for a wrong one.
  const share = workload === 'echo' ? 1 : availability;
  return [
    ...new Set(checks.map((name) => `${name}(app)`)),
    ...(share ? [`ok-fraction(app) >= ${percentNotation(share)}`] : []),
  ];
}

/** The faults of each nemesis, with the least number of nodes for each. They spare clients and services, as in Maelstrom. */
const NEMESES: Readonly<Record<string, readonly (readonly [fault: string, nodesMin: number])[]>> = {
  partition: [
    ['partition: halves(n)', 2],
    ['partition: split(n, random(n))', 3],
    ['partition: ring(n)', 4],
    ['partition: bridge(n)', 3],
  ],
  ...Object.fromEntries(
    Object.entries({ kill: 'crash', pause: 'pause' }).map(([name, fault]) => [
      name,
      [
        [`${fault}: random(n)`, 1],
        [`${fault}: majority(n)`, 3],
        [`${fault}: minority(n)`, 5],
        [`${fault}: n`, 2],
      ],
    ]),
  ),
};

const FAULTS_MAX = 1000;

/**
 * Maelstrom starts and stops its faults at random times, so a short test may have none. Here they last half and
 * twice the interval in turn, which shrinks so that each nemesis acts at least twice. Each seed chooses other nodes.
 */
function faultsOf({ nemesis = [], nemesisInterval, timeLimit, nodeCount }: Flags): readonly string[] {
  const length = Math.min(nemesisInterval, timeLimit / 3);
  const names = [...new Set(nemesis.map((name) => known('nemesis', name, Object.keys(NEMESES))))];
  if (names.length * timeLimit > 2 * FAULTS_MAX * length)
    throw new UsageError(`the test would have more than ${FAULTS_MAX} faults; raise --nemesis-interval`);
  return names.flatMap((name, place) => {
    const possible = NEMESES[name]!.filter(([, nodesMin]) => nodeCount >= nodesMin);
    if (possible.length === 0)
      throw new UsageError(`a ${name} of one node tests nothing; raise --node-count, or use --nemesis kill`);
    // The faults of different nemeses overlap in part.
    const shift = (length * place) / 4;
    const periods = Array.from({ length: Math.ceil(timeLimit / (4 * length)) }, (_, i) => [
      { at: shift + (4 * i + 1 / 4) * length, lasting: length / 2 },
      { at: shift + (4 * i + 1) * length, lasting: 2 * length },
    ]).flat();
    return periods
      .filter(({ at }) => at + length / 4 <= timeLimit)
      .map(({ at, lasting }, i) => {
        const [kind, nodes] = possible[i % possible.length]![0].split(': ');
        return `{ at: ${seconds(at)}, for: ${seconds(Math.min(lasting, timeLimit - at))}, ${kind}: "${nodes}" }`;
      });
  });
}
