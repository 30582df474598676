/** The parameters and measures of `scaling/function`. */
import {
  change,
  count,
  duration,
  type NamedGroup,
  overTime,
  type ParamsOf,
  share,
  withChanges,
} from '../../../src/model/index.js';
import { shared } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';

const CONCURRENCY_MAX = 10_000;

const definitions = {
  upstream: shared.upstream(
    'Name one group, whose nodes are the instances. Its `count` is the number of instances that are warm when the run begins, and its `lifecycle.start` is the cold start',
  ),
  maxConcurrency: count(
    100,
    'Maximum number of requests in progress, including those that wait for a cold start. Further requests are throttled',
    { min: 1, max: CONCURRENCY_MAX },
  ),
  instanceConcurrency: count(1, 'Maximum number of concurrent requests at one instance', {
    min: 1,
    max: CONCURRENCY_MAX,
  }),
  provisioned: count(0, 'Number of instances that stay warm while they are idle', { max: CONCURRENCY_MAX }),
  idleTimeout: duration('10min', 'Time without a request after which an instance is removed'),
  timeout: shared.timeout(
    '30s',
    'It excludes the cold start. An instance that exceeds it is removed, unless it has other requests',
  ),
};

export const params = withChanges(definitions, {
  maxConcurrency: [
    { ...change.limit('concurrency'), against: ['overload', 'errors', 'safety'] },
    change.less('errors', { givesUp: 'peak throughput' }),
  ],
  provisioned: [change.more('latency', { start: 4 }), change.less('cost', { givesUp: 'warm instances' })],
  idleTimeout: change.more('latency'),
  timeout: [
    change.more('errors'),
    change.less(['faults', 'cost'], { ifStated: true, givesUp: 'invocations that take longer' }),
  ],
  instanceConcurrency: [
    change.more(['overload', 'cost'], { ifStated: true, givesUp: 'isolation between requests' }),
    change.less('latency'),
  ],
});

export const measures = { cold: overTime(share('requests that waited for a cold start')) };

export const checkParams = (
  p: ParamsOf<typeof params>,
  groupsOf: (param: string) => readonly NamedGroup[],
) => [
  rule(
    p.upstream.length !== 1 || groupsOf('upstream').some(({ isOwn }) => isOwn),
    'upstream',
    'the name of one other node group, whose nodes are the instances of the function',
  ),
  rule(
    p.instanceConcurrency > p.maxConcurrency,
    'instanceConcurrency',
    `at most ${p.maxConcurrency}, which is the value of maxConcurrency`,
  ),
  rule(
    p.provisioned > Math.ceil(p.maxConcurrency / p.instanceConcurrency),
    'provisioned',
    `at most ${Math.ceil(p.maxConcurrency / p.instanceConcurrency)}, because maxConcurrency allows no more instances`,
  ),
  ...(['idleTimeout', 'timeout'] as const).map((time) => rule(p[time] === 0, time, 'more than 0s')),
];
