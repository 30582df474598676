/** Reads the key `clients`. */

import { numberedTogether, type TraceKeys } from '../../language/keys/trace.js';
import { withoutUndefined } from '../../language/read-settings.js';
import { join, received } from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { Policy } from '../../model/policy.js';
import { TXN } from '../../model/transaction.js';
import { CLIENT_DEFAULTS, defaultsFor, policyOf, withTimeoutOfDeadline } from '../../sim/calls/defaults.js';
import { withProgram } from '../../sim/calls/programs.js';
import { declarationHint, namesOf } from '../../sim/declared-groups.js';
import { SESSION_DEFAULTS } from '../../sim/sessions/spec.js';
import { refusalOf } from '../../sim/steps/call-graph.js';
import { type ClientGroup, SENDING } from '../../sim/workload/client-group.js';
import { WORKLOAD_POLICY } from '../../sim/workload/maelstrom/index.js';
import { scheduled } from '../../sim/workload/schedule.js';
import type { ScenarioContext } from '../context.js';
import { usageByClients } from '../policy-usage.js';
import type { NodeGroup } from '../scenario.js';
import { sizedOperations } from '../sizes.js';
import type { Models } from '../source.js';
import { checkPolicy, reportUnused } from './calls.js';
import { forwardersIn, serversBehind } from './forwarding.js';
import { reportInapplicable } from './no-effect.js';
import type { ClientSection, Sketch } from './nodes.js';
import { checkSpecification, readObject } from './operations.js';
import { readSchedule } from './schedule.js';
import { checkScript } from './script.js';
import { checkSessions, onlyListens } from './sessions.js';
import { readClientSizes } from './sizes.js';
import { sentAs, type Workload } from './transactions.js';
import { checkWorkload } from './workload.js';

/**
 * Reads the client groups, and returns the groups that have no errors. By default, clients are active until the end of
 * the run.
 */
export function readClients(
  context: ScenarioContext,
  sketch: Sketch,
  nodes: readonly NodeGroup[],
  duration: number | undefined,
  models: Models,
): readonly ClientGroup[] {
  const serversOf = serversBehind(forwardersIn(nodes, sketch.groups));
  const clients = sketch.clients.flatMap(({ entry, section, path, operations, transactions, keys }) => {
    const { values, node } = section;
    const target = node('target');
    const targets = namesOf(sketch.groups, 'nodes');
    if (target !== undefined && values.target !== undefined && !targets.includes(values.target))
      context.report(target, join(path, 'target'), {
        expected: `a node group: ${oneOf(targets)}`,
        received: received(target),
        hint: didYouMean(values.target, targets),
      });
    // After an error in a node group, it is not known what the target offers.
    const areKnown = node('operations') !== undefined || nodes.length === sketch.nodes.length;
    if (areKnown)
      checkOperations(context, section, path, { operations, transactions }, (f) =>
        refusalOf(sketch.groups, serversOf, values.target ?? '', f),
      );
    reportInapplicable(context, section);
    checkPolicy(context, section, path, sketch.groups, values.target);
    const usage = usageByClients(values, (name) => sketch.groups.get(name)?.count);
    const model = sketch.groups.get(values.target ?? '')?.model;
    const called = nodes.find(({ name }) => name === values.target);
    const defaults = values.workload
      ? WORKLOAD_POLICY
      : values.sessions === undefined
        ? defaultsFor(CLIENT_DEFAULTS, model, called)
        : SESSION_DEFAULTS;
    const causes = [`nodes.${values.target}.count`, join(path, 'target')];
    reportUnused(context, section, path, usage, causes, { balance: defaults.balance });
    const object =
      operations === undefined || !areKnown
        ? undefined
        : readObject(context, section, operations, path, entry.keyOffset);
    if (object?.startsWith('.')) {
      const sent = sketch.groups.get(entry.key)?.checkedAs ?? [];
      checkSpecification(context, node('object')!, path, models.get(object)?.specification, sent);
    }
    checkScript(context, section, path, sketch.groups);
    checkSessions(context, section, path, sketch.groups, serversOf);
    checkWorkload(context, section, path, { operations, transactions }, sketch.groups, called);
    checkTimes(context, section, path, duration);
    const { placement, count } = sketch.groups.get(entry.key) ?? {};
    if (placement !== undefined && count !== undefined && count < placement.places.length)
      context.report(node('count')!, join(path, 'count'), {
        expected: `at least ${placement.places.length} clients, one for each place`,
        received: String(count),
        hint: undefined,
      });
    const complete = {
      name: entry.key,
      ...values,
      ...(placement && { count }),
      placement,
      keys,
      operations,
      transactions,
      object,
      until: values.until ?? duration,
      sessions: values.sessions && { count: values.sessions, rampUp: values.rampUp ?? 0 },
      ...(onlyListens(section) && { maxOperations: 0 }),
    };
    const schedule = readSchedule(context, section, path, sketch.groups, duration);
    if (!isComplete(complete)) return [];
    const plain = asClientGroup(complete, defaults);
    const group = schedule === undefined ? plain : scheduled(plain, schedule);
    return {
      ...group,
      ...readClientSizes({ context, path, kinds: sketch.kinds, operations: sizedOperations(group) }, section),
    };
  });
  const traced = clients.filter(({ keys }) => keys.kind === 'trace');
  const traces = numberedTogether(traced.map(({ keys }) => keys as TraceKeys));
  return clients.map((group) => ({ ...group, keys: traces[traced.indexOf(group)] ?? group.keys }));
}

/** Checks that the target group, or a server that it forwards to, accepts every operation that the clients send. */
function checkOperations(
  context: ScenarioContext,
  { node }: ClientSection,
  path: string,
  { operations = [], transactions }: Workload,
  refusalFor: (f: string) => ReturnType<typeof refusalOf>,
): void {
  const section = node('operations') ?? node('target');
  if (section === undefined || (node('script') ?? node('driver')) !== undefined || onlyListens({ node }))
    return;
  for (const { f } of operations) {
    const refusal = refusalFor(sentAs(f, transactions));
    if (refusal === undefined) continue;
    const { expected, operations: known } = refusal;
    const entry = section.kind === 'map' ? section.entries.find(({ key }) => key === f) : undefined;
    context.reportAt(entry?.keyOffset ?? section.offset, join(path, 'operations'), {
      expected,
      received: sentAs(f, transactions),
      hint: known.includes(TXN)
        ? (didYouMean(f, Object.keys(transactions ?? {})) ??
          [`define ${f} under transactions`, declarationHint([f], known) ?? []].flat().join(', or '))
        : (didYouMean(f, known) ?? declarationHint([f], known)),
    });
  }
}

function checkTimes(
  context: ScenarioContext,
  { values, node }: ClientSection,
  path: string,
  duration: number | undefined,
): void {
  const { from = 0, until } = values;
  const end = Math.min(until ?? Infinity, duration ?? Infinity);
  const late = node('from');
  const early = node('until');
  if (until !== undefined && until <= from && early !== undefined)
    context.report(early, join(path, 'until'), {
      expected: 'a time later than the value of from',
      received: received(early),
      hint: undefined,
    });
  else if (from >= end && late !== undefined)
    context.report(late, join(path, 'from'), {
      expected: 'a time before the run ends',
      received: received(late),
      hint: undefined,
    });
}

type Draft = Partial<Record<keyof ClientGroup | 'rampUp' | 'keyClass', unknown>>;

const REQUIRED = [
  ...['count', 'target', 'arrivals', 'operations', 'keys', 'object', 'until'],
  ...Object.entries(SENDING).flatMap(([key, setting]) => ('default' in setting ? key : [])),
] as (keyof Draft)[];

/** Whether the client group has all required values. Missing values have already been reported. */
function isComplete(draft: Draft): draft is ClientGroup {
  return REQUIRED.every((key) => draft[key] !== undefined);
}

/** Adds the defaults of the policy, and drops the keys that other properties stand for. */
function asClientGroup(draft: ClientGroup, defaults: Policy): ClientGroup {
  const { rampUp: _, keyClass: _class, restarts = 0, ...own } = draft as ClientGroup & Draft;
  return {
    ...withoutUndefined(own),
    ...defaults,
    ...withTimeoutOfDeadline(withProgram(policyOf(draft))),
    priority: draft.priority,
    ...(draft.transactions && { restarts }),
  };
}
