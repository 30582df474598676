/** Reads Kubernetes objects from YAML and JSON. Of objects that the import does not use, only the names are kept. */
import * as z from 'zod';
import type { Json } from '../../kernel/json.js';
import type { Format, Found } from '../found.js';
import { HARMLESS_IN_KUBERNETES, unusedKeys } from './unused-keys.js';
import { withoutNulls, yamlReader } from './yaml.js';

const some = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape).partial();

const quantity = z.union([z.string(), z.number()], { error: 'expected a number or a string' });
const labels = z.record(z.string(), z.coerce.string());
const amounts = some({ cpu: quantity, memory: quantity });
const resources = some({ limits: amounts, requests: amounts });
const probe = some({ initialDelaySeconds: z.number() });
const target = some({ type: z.string(), averageUtilization: z.number(), averageValue: quantity });

const metadata = some({
  name: z.string(),
  namespace: z.string(),
  labels,
  ownerReferences: z.array(some({ kind: z.string(), name: z.string() })),
});
const reference = some({ kind: z.string(), name: z.string() });
/** A setting of which only the presence matters. Its value may hold a secret. */
const present = z.unknown().transform(() => true);

const container = some({
  name: z.string(),
  resources,
  restartPolicy: z.string(),
  readinessProbe: probe,
  startupProbe: probe,
  lifecycle: some({
    preStop: some({ sleep: some({ seconds: z.number() }), exec: some({ command: z.array(quantity) }) }),
  }),
});

const canaryStep = some({
  setWeight: z.number(),
  pause: some({ duration: quantity }),
  analysis: present,
  experiment: present,
  setCanaryScale: present,
});

const workload = some({
  kind: z.string(),
  metadata,
  spec: some({
    replicas: quantity,
    workloadRef: reference,
    minReadySeconds: z.number(),
    progressDeadlineSeconds: z.number(),
    strategy: some({
      type: z.string(),
      rollingUpdate: some({ maxSurge: quantity, maxUnavailable: quantity }),
      canary: some({
        maxSurge: quantity,
        maxUnavailable: quantity,
        steps: z.array(canaryStep),
        analysis: present,
        trafficRouting: present,
      }),
      blueGreen: some({
        scaleDownDelaySeconds: z.number(),
        autoPromotionEnabled: z.boolean(),
        autoPromotionSeconds: present,
        previewReplicaCount: present,
        prePromotionAnalysis: present,
        postPromotionAnalysis: present,
      }),
    }),
    template: some({
      metadata: some({ labels }),
      spec: some({
        containers: z.array(container),
        initContainers: z.array(container),
        resources,
        terminationGracePeriodSeconds: z.number(),
      }),
    }),
  }),
});

const metric = some({
  type: z.string(),
  resource: some({ name: z.string(), target }),
  containerResource: some({ name: z.string(), container: z.string(), target }),
  pods: present,
  object: present,
  external: present,
});

const autoscaler = some({
  kind: z.string(),
  metadata,
  spec: some({
    scaleTargetRef: reference,
    minReplicas: z.number(),
    maxReplicas: z.number(),
    targetCPUUtilizationPercentage: z.number(),
    behavior: z.custom<Json>(),
    metrics: z.array(metric),
  }),
});

/** Only short numbers and words are kept of a trigger's settings, because the others may hold credentials. */
const triggerSettings = z
  .record(z.string(), z.unknown())
  .transform((all) =>
    Object.fromEntries(
      Object.entries(all).flatMap(([key, value]) =>
        /^[\w.]{1,24}$/.test(String(value)) ? [[key, String(value)] as const] : [],
      ),
    ),
  );

const trigger = some({ type: z.string(), metricType: z.string(), metadata: triggerSettings });

const scaledObject = some({
  kind: z.string(),
  metadata: metadata.extend({
    annotations: some({
      'autoscaling.keda.sh/paused': quantity.or(z.boolean()),
      'autoscaling.keda.sh/paused-replicas': present,
    }).optional(),
  }),
  spec: some({
    scaleTargetRef: reference,
    minReplicaCount: z.number(),
    maxReplicaCount: z.number(),
    pollingInterval: z.number(),
    cooldownPeriod: z.number(),
    initialCooldownPeriod: z.number(),
    idleReplicaCount: present,
    fallback: present,
    advanced: some({
      horizontalPodAutoscalerConfig: some({ behavior: z.custom<Json>() }),
      scalingModifiers: present,
    }),
    triggers: z.array(trigger),
  }),
});

const service = some({ kind: z.string(), metadata, spec: some({ type: z.string(), selector: labels }) });

const other = some({ kind: z.string(), metadata: metadata.omit({ labels: true }) });

export type Container = z.infer<typeof container>;
export type Metric = z.infer<typeof metric>;
export type Workload = z.infer<typeof workload> & { readonly compose?: ComposeFacts };
export type Service = z.infer<typeof service>;
export type Autoscaler = z.infer<typeof autoscaler>;
export type ScaledObject = z.infer<typeof scaledObject>;
export type Trigger = z.infer<typeof trigger>;
export type KubernetesObject = z.infer<typeof other>;

/** What a Compose file says about a service, and a Deployment does not. */
interface ComposeFacts {
  readonly dependsOn: readonly string[];
  readonly hasPublishedPorts: boolean;
  /** Whether it publishes the port of HTTP or HTTPS. */
  readonly hasWebPort: boolean;
  readonly isProxy: boolean;
  readonly isDatabase: boolean;
}

export const COMPOSE_SERVICE = 'Compose service';
/** Knative also has a kind Service, which runs pods. */
export const CORE_SERVICE = 'v1 Service';

const SCHEMAS = new Map<string | undefined, z.ZodType>([
  ['Deployment', workload],
  ['StatefulSet', workload],
  ['Rollout', workload],
  [COMPOSE_SERVICE, workload],
  [CORE_SERVICE, service],
  ['HorizontalPodAutoscaler', autoscaler],
  ['ScaledObject', scaledObject],
]);

/** The kinds that neither run pods nor affect their number or their traffic. Any other kind is imported or named. */
const IRRELEVANT = [
  'ClusterRole',
  'ClusterRoleBinding',
  'ClusterTriggerAuthentication',
  'ConfigMap',
  'CustomResourceDefinition',
  'Kustomization',
  'Namespace',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Role',
  'RoleBinding',
  'Secret',
  'ServiceAccount',
  'TriggerAuthentication',
];

/** Leaves out the objects that another one has created, such as the pods of a Deployment, because it stands for them. */
function objectsOf({ manifests }: Found, schema: z.ZodType | undefined): unknown[] {
  const all = manifests.map(({ object }) => object as KubernetesObject);
  const names = new Set(all.map(({ kind, metadata }) => `${kind}/${metadata?.name}`));
  return all.filter(
    ({ kind, metadata }) =>
      SCHEMAS.get(kind) === schema &&
      !metadata?.ownerReferences?.some((owner) => names.has(`${owner.kind}/${owner.name}`)),
  );
}

/** Whether a reference in `from` names `object`. A namespace that is not stated matches any. */
export function refersTo(
  from: KubernetesObject,
  to: z.infer<typeof reference> | undefined,
  object: KubernetesObject,
): boolean {
  const own = from.metadata?.namespace;
  const theirs = object.metadata?.namespace;
  return (
    to !== undefined &&
    to.name === object.metadata?.name &&
    (to.kind ?? object.kind) === object.kind &&
    (own ?? theirs) === (theirs ?? own)
  );
}

/** A Rollout with a `workloadRef` takes the pod template of that Deployment, and replaces it. */
export function workloadsOf(found: Found): Workload[] {
  const all = objectsOf(found, workload) as Workload[];
  const sourceOf = (rollout: Workload) =>
    all.find((each) => each !== rollout && refersTo(rollout, rollout.spec?.workloadRef, each));
  const replaced = new Set(all.map(sourceOf));
  return all.flatMap((each) => {
    const template = sourceOf(each)?.spec?.template;
    return replaced.has(each) ? [] : template ? { ...each, spec: { ...each.spec, template } } : each;
  });
}

export const autoscalersOf = (found: Found) => objectsOf(found, autoscaler) as Autoscaler[];
export const servicesOf = (found: Found) => objectsOf(found, service) as Service[];
export const scaledObjectsOf = (found: Found) => objectsOf(found, scaledObject) as ScaledObject[];
export const unusedObjectsOf = (found: Found) => objectsOf(found, undefined) as KubernetesObject[];

/** The items of a list such as a DeploymentList have no kind of their own, and get `listed`. */
function keep(object: unknown, file: string, found: Found, line?: number, listed?: string): void {
  const { kind: named = listed, apiVersion, items, spec } = (object ?? {}) as Record<string, unknown>;
  const inner = Array.isArray(object) ? object : items;
  const kind = named === 'Service' && (apiVersion ?? 'v1') === 'v1' ? CORE_SERVICE : named;
  if (Array.isArray(inner))
    for (const each of inner) keep(each, file, found, line, /^(.+)List$/.exec(String(kind))?.[1]);
  else if (typeof kind !== 'string' && spec !== undefined)
    found.problems.push({ file, line, reason: 'an object is ignored, because it has no kind' });
  else if (typeof kind === 'string' && !IRRELEVANT.includes(kind)) {
    const stated = withoutNulls({ ...(object as object), kind });
    const read = (SCHEMAS.get(kind) ?? other).safeParse(stated);
    if (read.success)
      found.manifests.push({
        object: read.data as Json,
        unused: unusedIn(stated as Workload, read.data as Workload),
      });
    else {
      const issue = read.error.issues[0]!;
      const expected = issue.code === 'invalid_type' ? `expected the type ${issue.expected}` : issue.message;
      found.problems.push({
        file,
        line,
        reason: `the ${kind} is ignored: ${issue.path.join('.')}: ${expected}`,
      });
    }
  }
}

/** An init container that is no sidecar only delays the start, which the manifest does not state. */
function unusedIn(own: Workload, used: Workload): readonly string[] {
  const keys = unusedKeys(own.spec, used.spec, HARMLESS_IN_KUBERNETES);
  const hasInit = used.spec?.template?.spec?.initContainers?.some((each) => !isSidecar(each));
  return hasInit ? [...keys, 'initContainers'] : keys;
}

/** An init container that restarts runs for the whole life of the pod. */
const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === 'Always';

/** The containers that run beside each other. */
export function containersOf({ spec }: Workload): readonly Container[] {
  const { containers = [], initContainers = [] } = spec?.template?.spec ?? {};
  return [...containers, ...initContainers.filter(isSidecar)];
}

export const kubernetesJson: Format<unknown> = {
  name: 'Kubernetes JSON',
  matches: (first) => ([first].flat()[0] as { apiVersion?: string } | null)?.apiVersion !== undefined,
  start: (file, found) => ({ add: (object) => keep(object, file, found) }),
};

export const kubernetesYaml: Format<string> = {
  name: 'Kubernetes YAML',
  matches: (head) => /^(- )?("?apiVersion"?:|kind: [A-Z])/m.test(head),
  start: (file, found) => yamlReader(file, found, (object, line) => keep(object, file, found, line)),
};
