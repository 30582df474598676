/** Rules for client groups with `sessions`. */

import { childOf, type Node } from '../../language/document.js';
import { NOTHING_OUTSIDE } from '../../language/outside.js';
import type { Section } from '../../language/read-settings.js';
import { readScalar } from '../../language/read-settings.js';
import { join, plain, received } from '../../language/section.js';
import { holdsSessions, OPEN_SESSION } from '../../model/connections.js';
import { isOfSessions } from '../../sim/calls/connection.js';
import { withProgram } from '../../sim/calls/programs.js';
import type { Groups } from '../../sim/declared-groups.js';
import type { ServersOf } from '../../sim/steps/call-graph.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import type { ScenarioContext } from '../context.js';
import type { CLIENT } from '../keys/client.js';
import { reportNoEffect } from './no-effect.js';

type ClientSection = Section<typeof CLIENT>;

/**
 * Returns the fields of this client group. Sessions need no `arrivals`, because they may only receive messages. By
 * default each has a key of its own.
 */
export function withSessions<F extends typeof CLIENT>(node: Node, fields: F): F {
  const sessions = childOf(node, 'sessions');
  if (sessions === undefined) return fields;
  const count = readScalar(plain(sessions), fields.sessions, NOTHING_OUTSIDE);
  return {
    ...fields,
    arrivals: { ...fields.arrivals, default: 'trace([0s])' },
    keys: { ...fields.keys, default: `uniform(${count.ok ? count.value : 1})` },
  };
}

/** Whether the group has sessions that send no operations. */
export const onlyListens = ({ node }: Pick<ClientSection, 'node'>): boolean =>
  node('sessions') !== undefined && node('arrivals') === undefined;

/** The operations of a group that sends none. Every client group has at least one. */
export const NO_OPERATIONS: ClientGroup['operations'] = [{ f: OPEN_SESSION, weight: 1 }];

/** The keys that concern only operations. */
export const NOT_WHEN_LISTENING = [
  'operations',
  'maxOperations',
  'maxInFlight',
  'attempts',
  'deadline',
] as const;

const NOT_WITH_SESSIONS = ['script', 'schedule', 'driver', 'transactions', 'hedge', 'eject'] as const;

export function checkSessions(
  context: ScenarioContext,
  section: ClientSection,
  path: string,
  groups: Groups,
  serversOf: ServersOf,
): void {
  const { node, values } = section;
  const report = (key: Parameters<typeof node>[0], expected: string, hint?: string) => {
    const at = node(key);
    if (at !== undefined) context.report(at, join(path, key), { expected, received: received(at), hint });
  };
  const { connection } = withProgram({
    like: values.like ?? 'none',
    ...(values.connection && { connection: values.connection }),
  });
  const stating = node('connection') === undefined ? 'like' : 'connection';
  if (node('sessions') === undefined) {
    if (connection !== undefined && isOfSessions(connection))
      report(stating, 'a client group with sessions', 'state their number, as in sessions: 10k');
    const why = {
      needs: 'sessions',
      hint: 'to raise the rate of operations gradually, use arrivals: profile(…)',
    };
    reportNoEffect(context, node('rampUp'), join(path, 'rampUp'), {
      ...why,
      causes: [join(path, 'sessions')],
    });
    return;
  }
  if (connection !== undefined && !isOfSessions(connection))
    report(stating, 'the connection websocket or websocket-tls, because the group has sessions');
  for (const key of NOT_WITH_SESSIONS) report(key, `no ${key}, because the group has sessions`);
  if (values.arrivals?.kind === 'closed')
    report(
      'arrivals',
      'the rate of all sessions together',
      'divide their number by the think time, as in poisson(500/s)',
    );
  if (values.keys?.kind === 'own')
    report('keys', 'keys that pushes can name', 'without keys, each session has its own');
  if (onlyListens(section))
    for (const key of NOT_WHEN_LISTENING)
      reportNoEffect(context, node(key), join(path, key), {
        needs: 'arrivals',
        hint: 'without arrivals, the sessions only connect and receive messages',
        causes: [join(path, 'arrivals')],
      });
  const other = serversOf(values.target ?? '', OPEN_SESSION).find((name) => {
    const { model } = groups.get(name) ?? {};
    return model !== undefined && holdsSessions.of(model) === undefined;
  });
  if (other !== undefined)
    report('target', `a service, or a balancer in front of services, because ${other} cannot hold sessions`);
}
