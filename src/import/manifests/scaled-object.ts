/**
 * Converts a ScaledObject of KEDA to the parameters of an autoscaler. The names and defaults are those of the manual of
 * KEDA 2.15. Only numbers and the types of triggers are copied.
 */
import type { Written } from '../draft.js';
import type { Autoscaler, ScaledObject, Trigger } from './read.js';

/** A trigger on the number of waiting messages: the key of its target, and the default of that target. */
interface BacklogTrigger {
  readonly key: string;
  readonly byDefault: number;
  readonly isLog?: true;
}

const BACKLOG_TRIGGERS = new Map<string | undefined, BacklogTrigger>([
  ['kafka', { key: 'lagThreshold', byDefault: 10, isLog: true }],
  ['apache-kafka', { key: 'lagThreshold', byDefault: 10, isLog: true }],
  ['aws-sqs-queue', { key: 'queueLength', byDefault: 5 }],
  ['azure-queue', { key: 'queueLength', byDefault: 5 }],
  ['azure-servicebus', { key: 'messageCount', byDefault: 5 }],
  ['gcp-pubsub', { key: 'value', byDefault: 10 }],
  ['nats-jetstream', { key: 'lagThreshold', byDefault: 10 }],
  ['pulsar', { key: 'msgBacklogThreshold', byDefault: 10 }],
  ['rabbitmq', { key: 'value', byDefault: 20 }],
  ['redis', { key: 'listLength', byDefault: 5 }],
]);

/** Some triggers have further modes, in which they read a rate or an age. */
const BACKLOG_MODES = [undefined, 'QueueLength', 'SubscriptionSize'];

/** The options of the Kafka trigger that the autoscaler does not have. */
const KAFKA_OPTIONS = ['allowIdleConsumers', 'excludePersistentLag', 'limitToPartitionsWithLag'];

const REPLICAS_MAX = 100;

/** The first trigger on a backlog. A formula in `scalingModifiers` replaces all such triggers. */
export function backlogOf({ spec }: ScaledObject) {
  const trigger = spec?.triggers?.find(
    ({ type, metadata }) => BACKLOG_TRIGGERS.has(type) && BACKLOG_MODES.includes(metadata?.mode),
  );
  if (trigger === undefined || spec?.advanced?.scalingModifiers) return undefined;
  const { key, byDefault, isLog = false } = BACKLOG_TRIGGERS.get(trigger.type)!;
  const { metadata = {}, metricType } = trigger;
  // RabbitMQ's queueLength is the former name of its value.
  const target = Number(metadata[key] ?? metadata.queueLength) || byDefault;
  return {
    trigger,
    isLog,
    target: metricType === 'Value' ? target : `${target} per node`,
    activation: Number(metadata[`activation${key[0]!.toUpperCase()}${key.slice(1)}`]) || 0,
  };
}

const isCpuShare = ({ type, metricType, metadata }: Trigger): boolean =>
  type === 'cpu' && (metricType ?? metadata?.type) === 'Utilization' && Number(metadata?.value) > 0;

export const rangeOf = ({ spec }: ScaledObject) => ({
  min: spec?.minReplicaCount ?? 0,
  max: spec?.maxReplicaCount ?? REPLICAS_MAX,
});

export interface Converted {
  /** The HorizontalPodAutoscaler that KEDA creates, with only the metrics of the CPU. */
  readonly autoscaler: Autoscaler;
  /** The parameters that replace its spec, if the group is scaled on its backlog. */
  readonly params: Readonly<Record<string, Written>> | undefined;
  /** The triggers and the settings that are left out. */
  readonly leftOut: readonly string[];
}

/** `hasBacklog` says whether the group consumes a queue or a log in the scenario. */
export function convert(object: ScaledObject, group: string, hasBacklog: boolean): Converted {
  const { triggers = [], advanced, pollingInterval, cooldownPeriod } = object.spec ?? {};
  const { min, max } = rangeOf(object);
  const behavior = advanced?.horizontalPodAutoscalerConfig?.behavior;
  const backlog = hasBacklog ? backlogOf(object) : undefined;
  const cpu = triggers.filter(isCpuShare);
  const percents = cpu.map(({ metadata }) => Number(metadata!.value));
  const metrics = percents.map((averageUtilization) => ({
    resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } },
  }));
  const seconds = (value: number | undefined) => (value === undefined ? undefined : `${value}s`);
  const oneOrList = (items: readonly Written[]) => (items.length === 1 ? items[0] : items);
  const params = backlog && {
    like: 'keda@2.15',
    group,
    min,
    max,
    metric: oneOrList([`backlog(${group})`, ...cpu.map(() => `cpu(${group})`)]),
    target: oneOrList([backlog.target, ...percents.map((percent) => `${percent}%`)]),
    ...(min === 0 && {
      activation: backlog.activation > 0 ? oneOrList([backlog.activation, ...cpu.map(() => 0)]) : undefined,
      pollingInterval: seconds(pollingInterval),
      cooldownPeriod: seconds(cooldownPeriod),
    }),
    behavior,
  };
  const unused = triggers.filter((each) => each !== backlog?.trigger && !cpu.includes(each));
  return {
    autoscaler: {
      spec: { minReplicas: backlog ? min : Math.max(1, min), maxReplicas: max, metrics, behavior },
    },
    params,
    leftOut: [
      ...unused.map(({ type }) => `the ${type} trigger`),
      ...KAFKA_OPTIONS.filter((key) => backlog?.trigger.metadata?.[key] === 'true'),
      ...unusedSettings(object),
    ],
  };
}

function unusedSettings({ metadata, spec = {} }: ScaledObject): readonly string[] {
  const { idleReplicaCount, fallback, initialCooldownPeriod, advanced } = spec;
  const annotations = metadata?.annotations ?? {};
  const settings = {
    idleReplicaCount,
    fallback,
    initialCooldownPeriod,
    scalingModifiers: advanced?.scalingModifiers,
    'the annotation that pauses it':
      String(annotations['autoscaling.keda.sh/paused']) === 'true' ||
      annotations['autoscaling.keda.sh/paused-replicas'],
  };
  return Object.entries(settings).flatMap(([name, value]) => (value ? name : []));
}
