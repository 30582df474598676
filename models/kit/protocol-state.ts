/** The fields of the built-in stores and brokers that a counterexample shows. All others are bookkeeping. */

export const PROTOCOL_STATE: readonly string[] = [
  // Who is in charge.
  ...[
    'role',
    'status',
    'term',
    'epoch',
    'view',
    'ballot',
    'promised',
    'votedFor',
    'granted',
    'owner',
    'views',
  ],
  ...['acceptedEpoch', 'currentEpoch', 'chain', 'replicas', 'generation'],
  // What is in the log, and how much of it is agreed.
  ...[
    'log',
    'entries',
    'command',
    'operation',
    'slot',
    'history',
    'proposals',
    'votes',
    'normalView',
    'op',
    'accepted',
    'prepared',
    'decided',
    'phase',
    'success',
  ],
  ...[
    'prevIndex',
    'lastIndex',
    'lastTerm',
    'commit',
    'commitIndex',
    'committed',
    'end',
    'highWatermark',
    'offset',
  ],
  // What is stored.
  ...['data', 'rows', 'key', 'value', 'versions', 'content', 'hints', 'locks', 'leases', 'items'],
];
