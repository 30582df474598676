/** The parameters that DNS records and anycast addresses share. Health checks are named as in the load balancer. */
import {
  change,
  choice,
  count,
  counts,
  duration,
  type NamedGroup,
  names,
  type ParamsOf,
  withChanges,
} from '../../../src/model/index.js';
import { FASTER_DETECTION, IF_STATED, shared } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';

export const routingParams = (routing: 'failover' | 'latency') =>
  withChanges(
    {
      upstream: shared.upstream('Each group is one address. List them in order of priority'),
      routing: choice(
        ['failover', 'latency', 'geography', 'weight', 'key'],
        routing,
        'How a request reaches the node that serves it. It selects a healthy group for each caller. With `failover`, the first one. With `latency`, the nearest one. With `geography`, one in the caller’s region, or else the first one. With `weight`, a random one. With `key`, each key belongs to one group (a cell), whether or not that is healthy, and answers are not cached',
      ),
      weights: counts(
        'Relative weights of the servers. List one for each group, for `routing: weight`. The default weight is 1',
      ),
      check: choice(
        ['none', 'connect', 'request'],
        'connect',
        'Type of active health check. With `connect`, it opens a connection. With `request`, it sends the operation named in `checkOperation`. A group is healthy if at least one of its nodes is healthy',
      ),
      checkOperation: names(
        'Name of the operation that a health check sends, for `check: request`. The default name is `health`',
      ),
      checkInterval: duration('10s', 'Interval between health checks. It is measured from start to start'),
      checkTimeout: duration('4s', 'Timeout for each check. A health check that takes longer fails'),
      fall: count(3, 'Number of consecutive failed health checks that take a server out of rotation', {
        min: 1,
      }),
      rise: count(3, 'Number of consecutive passed health checks that return a server to rotation', {
        min: 1,
      }),
      failoverDelay: duration(
        '0s',
        'Time for which a group must be unhealthy before it is withdrawn, such as the time that an operator needs to decide, or that routes need to converge',
        { unlimited: true },
      ),
      failback: shared.failback(
        '0s',
        'It applies to a withdrawn group. With `unlimited`, the group never returns by itself',
        { unlimited: true },
      ),
      allDown: choice(
        ['first', 'all'],
        'all',
        'Which groups are used when all have been withdrawn: the first one, or all of them',
      ),
    },
    {
      routing: change.to('latency', 'latency', { givesUp: 'control over which group serves a caller' }),
      check: [change.to('connect', 'faults', { from: ['none'] }), change.to('request', 'faults')],
      checkInterval: change.less('faults'),
      fall: [
        FASTER_DETECTION,
        change.more('errors', { ifStated: true, givesUp: 'fast detection of failures' }),
      ],
      failoverDelay: { ...FASTER_DETECTION, start: '1min' },
      checkTimeout: [
        change.less('faults', { ifStated: true, givesUp: 'tolerance of short pauses' }),
        change.more('errors', { ifStated: true, givesUp: 'fast detection of failures' }),
      ],
      rise: [change.less('faults', IF_STATED), change.more('errors', IF_STATED)],
      failback: [
        change.less('latency', { ifStated: true, start: '1min' }),
        change.more('faults', { ifStated: true, start: '1min' }),
      ],
      allDown: change.to('all', 'faults'),
    },
  );

export type Params = ParamsOf<ReturnType<typeof routingParams>>;

/** Here, `upstream` has one entry for each group. */
const WITH_CHECKS = { check: ['connect', 'request'] };

export const appliesWhen = {
  checkInterval: WITH_CHECKS,
  checkTimeout: WITH_CHECKS,
  fall: WITH_CHECKS,
  rise: WITH_CHECKS,
};

export const checkParams = (p: Params, groupsOf: (param: string) => readonly NamedGroup[]) => [
  rule(p.upstream.length === 0, 'upstream', 'at least one node group'),
  rule(
    groupsOf('upstream').some(({ isOwn }) => isOwn),
    'upstream',
    'node groups other than this one',
  ),
  rule(
    p.weights.length > 0 && p.routing !== 'weight',
    'weights',
    'no weights, unless routing is weight',
    'routing',
  ),
  rule(
    p.weights.length > 0 && p.weights.length !== p.upstream.length,
    'weights',
    'one weight for each group in upstream',
  ),
  rule(p.checkOperation.length > 1, 'checkOperation', 'the name of a single operation'),
  rule(
    p.checkOperation.length > 0 && p.check !== 'request',
    'checkOperation',
    'no checkOperation, unless check is request',
    'check',
  ),
  rule(p.checkInterval === 0, 'checkInterval', 'more than 0s'),
  rule(p.checkTimeout === 0, 'checkTimeout', 'more than 0s'),
];
