/** Reads Kubernetes objects from YAML and JSON. Only workloads and autoscalers are kept. */
import { parseDocument } from 'yaml';
import type { Json } from '../../kernel/json.js';
import type { Format, Found } from '../found.js';

type Labels = Readonly<Record<string, string>>;
type Cpu = { readonly cpu?: string | number };

export interface Container {
  readonly name?: string;
  readonly resources?: { readonly limits?: Cpu; readonly requests?: Cpu };
  readonly readinessProbe?: { readonly initialDelaySeconds?: number };
  readonly startupProbe?: { readonly initialDelaySeconds?: number };
  readonly lifecycle?: {
    readonly preStop?: {
      readonly sleep?: { readonly seconds?: number };
      readonly exec?: { readonly command?: readonly string[] };
    };
  };
}

export interface Workload {
  readonly kind: string;
  readonly metadata?: { readonly name?: string; readonly labels?: Labels };
  readonly spec?: {
    readonly replicas?: number;
    readonly minReadySeconds?: number;
    readonly progressDeadlineSeconds?: number;
    readonly strategy?: {
      readonly type?: string;
      readonly rollingUpdate?: {
        readonly maxSurge?: string | number;
        readonly maxUnavailable?: string | number;
      };
    };
    readonly template?: {
      readonly metadata?: { readonly labels?: Labels };
      readonly spec?: {
        readonly containers?: readonly Container[];
        readonly terminationGracePeriodSeconds?: number;
      };
    };
  };
}

export interface Autoscaler {
  readonly metadata?: { readonly name?: string };
  readonly spec?: {
    readonly scaleTargetRef?: { readonly name?: string };
    readonly minReplicas?: number;
    readonly maxReplicas?: number;
    readonly targetCPUUtilizationPercentage?: number;
    readonly behavior?: Json;
    readonly metrics?: readonly Partial<
      Record<'resource' | 'containerResource', { readonly name?: string; readonly target?: Json }>
    >[];
  };
}

const WORKLOADS = ['Deployment', 'StatefulSet'];
const AUTOSCALERS = ['HorizontalPodAutoscaler'];

const ofKinds = ({ manifests }: Found, kinds: readonly string[]): unknown[] =>
  manifests.map(({ object }) => object).filter((object) => kinds.includes((object as { kind: string }).kind));

export const workloadsOf = (found: Found) => ofKinds(found, WORKLOADS) as Workload[];
export const autoscalersOf = (found: Found) => ofKinds(found, AUTOSCALERS) as Autoscaler[];

function keep(object: unknown, file: string, found: Found): void {
  const { kind = '', items } = (object ?? {}) as { kind?: string; items?: unknown };
  const inner = Array.isArray(object) ? object : items;
  if (Array.isArray(inner)) for (const each of inner) keep(each, file, found);
  else if ([...WORKLOADS, ...AUTOSCALERS].includes(kind))
    found.manifests.push({ file, object: object as Json });
}

export const kubernetesJson: Format<unknown> = {
  name: 'Kubernetes JSON',
  matches: (first) => ([first].flat()[0] as { apiVersion?: string } | null)?.apiVersion !== undefined,
  start: (file, found) => ({ add: (object) => keep(object, file, found) }),
};

export const kubernetesYaml: Format<string> = {
  name: 'Kubernetes YAML',
  matches: (head) => /^(- )?apiVersion:/m.test(head),
  start(file, found) {
    let lines: string[] = [];
    let before = 0;
    const end = () => {
      const text = lines.join('\n');
      const document = parseDocument(text, { merge: true, prettyErrors: false, logLevel: 'silent' });
      const template = text.search(/^[^#"'\n]*\{\{/m);
      const isTemplate = template >= 0 && /\{\{-?\s*(\.Values|\.Release|include)\b/.test(text);
      const offset = isTemplate ? template : document.errors[0]?.pos[0];
      // The parser's message is left out, because it may quote a secret.
      const reason = isTemplate
        ? 'this is a Helm template; import the output of helm template'
        : 'the YAML is invalid';
      if (offset !== undefined)
        found.problems.push({ file, line: before + text.slice(0, offset).split('\n').length, reason });
      [before, lines] = [before + lines.length + 1, []];
      if (offset === undefined) keep(document.toJS(), file, found);
    };
    return { add: (line) => void (/^---(\s|$)/.test(line) ? end() : lines.push(line)), end };
  },
};
