/** Builds small scenarios with a group `api` that changes size, and reads its size from a run. */
import { evaluated } from '../../support/evaluated.js';
import { S } from '../../support/scenario.js';

export interface Scaled {
  readonly duration?: string;
  /** Its nodes start at once, unless it has a `lifecycle` with `start`. */
  readonly api?: { readonly lifecycle?: object; readonly [key: string]: unknown };
  /** Parameters of the autoscaler. By default it decides every second, on fresh metrics and without memory. */
  readonly scaler: object;
  readonly nodes?: object;
  readonly users?: object;
  readonly more?: object;
}

export const service = (params: object) => ({ model: 'service', params });

export const textOf = ({ duration = '60s', api, scaler, nodes, users, more }: Scaled): string =>
  JSON.stringify({
    duration,
    nodes: {
      api: {
        ...service({ operations: 'wait 100ms' }),
        ...api,
        lifecycle: { start: '0s', ...api?.lifecycle },
      },
      scaler: {
        model: 'scaling/autoscaler',
        params: { group: 'api', decisionInterval: '1s', window: '1s', delay: '0s', ...scaler },
      },
      ...nodes,
    },
    network: { latency: '0ms' },
    clients: {
      users: {
        target: 'api',
        balance: 'round-robin',
        arrivals: 'constant(10/s)',
        operations: { write: '100%' },
        timeout: '60s',
        ...users,
      },
    },
    ...more,
  });

/** The changes of size are texts such as `1@0 3@10`, which give each size with its time in seconds. */
export function run(scaled: Scaled) {
  const { record, evaluations } = evaluated(textOf(scaled));
  const of = (name: string) => record.deployments!.find(({ group }) => group === name)!;
  return {
    record,
    evaluations,
    operations: record.clients[0]!.operations,
    desired: (name = 'api') =>
      of(name)
        .changes.map(({ at, desired }) => `${desired}@${at / S}`)
        .join(' '),
    ready: (name = 'api') =>
      [...new Map(of(name).readiness.map(({ at, ready }) => [at, `${ready}@${at / S}`])).values()].join(' '),
    /** The time for which the instances of `api` existed, in seconds. */
    upTime: of('api').measured.up / S,
  };
}
