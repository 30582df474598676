/** Records which times a file states, and gives the others the values that they have until a pilot run chooses them. */

import { MILLISECOND } from '../../kernel/time.js';
import type { Node } from '../../language/document.js';
import { parseQuantity } from '../../language/quantity.js';
import { isNull } from '../../language/section.js';
import { followsPlan, type Plan } from '../../model/extensions.js';
import type { ParamSpec } from '../../model/params.js';
import { coldStartOf } from '../../model/start.js';
import { occurrencesOf } from '../../sim/faults/index.js';
import { isCorrectness, isStatistical } from '../expectations/bounded.js';
import type { Scenario } from '../scenario.js';
import { nodeIn } from '../settings.js';
import type { Models } from '../source.js';
import type { Timer, Timing } from '../stated-times.js';
import { dailyIn } from '../time-of-day.js';
import { entriesOf, startsOf, USUAL_DURATION, windowsOf } from '../timing.js';

/** `read` has the longest possible duration if the file states none. */
export function withTiming(
  read: Scenario,
  root: Node,
  models: Models,
  options: Pick<Timing, 'isContinued' | 'effort' | 'scaleDown' | 'recurring' | 'isRecorded'>,
): Scenario {
  const isStated = (path: string) => [nodeIn(root, path)].some((node) => node !== undefined && !isNull(node));
  const { warmUp, warmUpBy } = read;
  const hasDuration = isStated('duration') && !options.recurring;
  const lacksAt = read.faults.length > 0 && !isStated('faults.0.at') && !options.recurring;
  const plans = read.nodes.flatMap(({ name, model, params }) => {
    const plan = followsPlan.of(models.get(model))?.(params);
    return plan ? { ...plan, group: name } : [];
  });
  const duration = hasDuration ? read.duration : provisionalDuration(read, plans);
  const ending = read.clients.flatMap(({ name }) => (isStated(`clients.${name}.until`) ? name : []));
  const open: Timing['open'] = [
    'duration',
    ...(isStated('warmUp') && warmUpBy.kind === 'time' ? [] : (['warmUp'] as const)),
    ...(lacksAt ? (['at'] as const) : []),
  ];
  const setsStart = read.nodes.some(({ name, model, params }) =>
    Object.entries<ParamSpec>(models.get(model)?.params ?? {}).some(
      ([key, spec]) =>
        params[key] !== undefined &&
        coldStartOf(spec) === params[key] &&
        (isStated('start') || isStated(`nodes.${name}.params.${key}`)),
    ),
  );
  const getsWarmUp =
    !isStated('warmUp') && options.isContinued && !setsStart && read.expect.some(isStatistical);
  const at = warmUp + Math.floor((duration - warmUp) / 3 / MILLISECOND) * MILLISECOND;
  const entries = entriesOf(read.faults).map((fault, i) => (lacksAt && i === 0 ? { ...fault, at } : fault));
  return {
    ...read,
    duration,
    faults:
      hasDuration && !lacksAt ? read.faults : entries.flatMap((fault) => occurrencesOf(fault, duration)),
    clients: read.clients.map((group) =>
      group.until === read.duration && !ending.includes(group.name) ? { ...group, until: duration } : group,
    ),
    timing: {
      // A warm-up of a number of operations has its own pilot runs, which need a fixed duration.
      open:
        hasDuration || warmUpBy.kind === 'operations'
          ? open.filter((time) => time === 'at' || (time === 'warmUp' && getsWarmUp))
          : open,
      ...options,
      timers: timersOf(read, root, models),
      plans,
      ending,
    },
  };
}

function provisionalDuration(scenario: Scenario, plans: readonly Plan[]): number {
  const { warmUp, faults, clients } = scenario;
  const times = [
    warmUp,
    ...startsOf(plans),
    ...entriesOf(faults).map(({ at }) => at),
    ...clients.flatMap(({ from, schedule, arrivals }) => [
      from,
      schedule?.at(-1)?.at ?? 0,
      arrivals.kind === 'profile' ? arrivals.points.at(-1)!.at - 1 : 0,
    ]),
    ...[...windowsOf(scenario), ...dailyIn(clients).map(({ day = 0 }) => day)].map(
      (length) => warmUp + length - 1,
    ),
  ];
  return (Math.floor(Math.max(...times) / USUAL_DURATION) + 1) * USUAL_DURATION;
}

/** A limit on waiting starts no work, and neither does the expiry of an idempotency key. The work that waits shows as a stock. */
const WITHOUT_TIMERS = /timeout$|keyTtl$|^(deadline|backoff|price|clock|env|files|code|model)$/i;
/** After such a wait, a model acts again, as by a redelivery. No stock shows a single item, but it can violate a property. */
const WAIT_OF_MODEL = /Timeout$|^backoff$/;
const DURATION = /(?<![\w.])\d[\d.]*(?:ms|s|m|min|h|d)\b/g;
/** Under these keys, `500m` is a Kubernetes quantity, and not a number of minutes. */
const IN_THOUSANDTHS = /^(cpu|allocatableCpu|memory|averageValue|value)$/;
const KINDS_OF_WORK: readonly string[] = ['steps', 'delay', 'delays'];

function timersOf({ nodes, clients, expect }: Scenario, root: Node, models: Models): Timer[] {
  const ofNodes = nodes.flatMap(({ name, model }) =>
    timesIn(nodeIn(root, `nodes.${name}`), `nodes.${name}`).map((timer): Timer => {
      const [, , section, key = ''] = timer.path.split('.');
      const kind = section === 'params' ? models.get(model)?.params?.[key]?.kind : undefined;
      return kind === undefined
        ? timer
        : { ...timer, kind: KINDS_OF_WORK.includes(kind) ? 'work' : 'parameter' };
    }),
  );
  const ofClients = clients
    .flatMap(({ name }) => ['connection', 'keys'].map((key) => `clients.${name}.${key}`))
    .flatMap((path) => timesIn(nodeIn(root, path), path));
  const waits = (expect.some(isCorrectness) ? nodes : [])
    .flatMap(({ name, params }) =>
      Object.keys(params).flatMap((key) => (WAIT_OF_MODEL.test(key) ? `nodes.${name}.params.${key}` : [])),
    )
    .flatMap((path) => timesIn(nodeIn(root, path), path));
  return [...ofNodes, ...ofClients, ...waits].sort((a, b) => a.length - b.length);
}

function timesIn(node: Node | undefined, path: string): Timer[] {
  if (node === undefined) return [];
  // The path ends at a list of steps.
  const inText = (text: string) =>
    [...text.matchAll(DURATION)].flatMap(([word]) => {
      const length = parseQuantity('duration', word);
      return length.ok && length.value > 0 ? { path, length: length.value, kind: 'other' as const } : [];
    });
  if (node.kind === 'scalar') return inText(node.text);
  if (node.kind === 'list')
    return node.items.flatMap((item) => timesIn(item, path)).map((each) => ({ ...each, path }));
  return node.entries.flatMap(({ key, value }) =>
    WITHOUT_TIMERS.test(key) || IN_THOUSANDTHS.test(key)
      ? []
      : [...inText(key), ...timesIn(value, `${path}.${key}`)],
  );
}
