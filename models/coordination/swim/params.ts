/** The parameters of SWIM. The defaults are the values of the profile `lan` of memberlist. */
import { change, count, duration, flag, orNone, withChanges } from '../../../src/model/index.js';
import { FAILURE_TIMEOUT_CHANGES, shared } from '../../kit/params.js';

const definitions = {
  like: shared.like(['none', 'serf@0.9'], 'none', 'With none, probes use only datagrams, as in the papers'),
  probeInterval: duration('1s', 'Interval at which a member probes one other member'),
  probeTimeout: duration(
    '500ms',
    'Time without an answer after which a member asks others to probe the target',
  ),
  indirectProbes: count(3, 'Number of members that are asked to probe a silent target', { max: 100 }),
  tcpFallback: flag(false, 'Whether a member also probes a silent target over TCP'),
  suspicionMultiplier: count(
    4,
    'Length of a confirmed suspicion in probe intervals. With more than ten members, it is multiplied by log10 of the number of members. The number of confirmations that a suspicion needs is this value minus 2',
    { min: 1, max: 100 },
  ),
  suspicionMaxMultiplier: count(
    6,
    'Factor by which a suspicion lasts longer if no other member confirms it. 1 turns this part of Lifeguard off',
    { min: 1, max: 100 },
  ),
  healthScoreMax: count(
    7,
    'Highest local health score. For each point of its score, a member waits one more probe interval for an answer. 0 turns this part of Lifeguard off',
    { max: 100 },
  ),
  gossipInterval: orNone(
    duration(
      '200ms',
      'Interval at which a member sends pending news. With none, news travels only on probes and their answers',
    ),
    Infinity,
  ),
  antiEntropy: orNone(shared.antiEntropy('30s'), Infinity),
  reconnectInterval: orNone(
    duration('30s', 'Interval at which a member may try to exchange its state with a failed member'),
    Infinity,
  ),
};

export const params = withChanges(definitions, {
  probeInterval: [
    change.less(['latency', 'faults']),
    change.more('errors', { ifStated: true, givesUp: 'fast detection of failures' }),
  ],
  probeTimeout: change.more('errors'),
  indirectProbes: change.more('errors', { start: 2 }),
  tcpFallback: change.to(true, 'errors'),
  suspicionMultiplier: FAILURE_TIMEOUT_CHANGES,
  suspicionMaxMultiplier: change.more('errors'),
  healthScoreMax: change.more('errors', { start: 4 }),
  gossipInterval: change.less('latency', { start: '200ms' }),
  antiEntropy: change.less('faults', { ifStated: true, start: '30s' }),
  reconnectInterval: change.less('faults', { start: '30s' }),
});

export const DEFAULTS_LIKE = { 'serf@0.9': { tcpFallback: true } };
