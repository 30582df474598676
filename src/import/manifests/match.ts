/** Finds the workloads that run each service. A service may have several versions, each with its own workload. */
import { pushTo } from '../../kernel/collect.js';
import { listed } from '../../kernel/text.js';
import type { Found } from '../found.js';
import { toScenarioName } from '../names.js';
import type { Workload } from './read.js';

const NAME_LABELS = [
  'service.istio.io/canonical-name',
  'app.kubernetes.io/name',
  'app',
  'service',
  'app.kubernetes.io/component',
  'k8s-app',
];
const VERSION_LABELS = [
  'service.istio.io/canonical-revision',
  'app.kubernetes.io/version',
  'version',
  'track',
];
/** These labels distinguish the parts of one application, such as its web server and its workers. */
const PART_LABELS = ['app.kubernetes.io/component', 'component', 'tier', 'role'];

const labelOf = ({ metadata, spec }: Workload, key: string): string | undefined =>
  spec?.template?.metadata?.labels?.[key] ?? metadata?.labels?.[key];

/** Each workload is compared with all others, so its names are kept. */
const names = new WeakMap<Workload, readonly string[]>();

/** The name of the workload, and then those in its labels. */
const namesOf = (workload: Workload): readonly string[] =>
  names.getOrInsertComputed(workload, () => [
    workload.metadata?.name ?? 'service',
    ...NAME_LABELS.flatMap((key) => labelOf(workload, key) ?? []),
  ]);

const differIn = (keys: readonly string[], a: Workload, b: Workload): boolean =>
  keys.some((key) => labelOf(a, key) !== labelOf(b, key));

/** Versions have the same identifying labels. They differ in a version label, or have containers of the same names. */
function areVersions(a: Workload, b: Workload): boolean {
  if (namesOf(a).length === 1 || namesOf(a)[1] !== namesOf(b)[1]) return false;
  const [first, second] = [a, b].map(({ spec }) =>
    spec?.template?.spec?.containers?.map(({ name }) => name).join(),
  );
  const [own, theirs] = [a, b].map(({ metadata }) => metadata?.namespace);
  return (
    a.metadata?.name !== b.metadata?.name &&
    (own ?? theirs) === (theirs ?? own) &&
    !differIn(PART_LABELS, a, b) &&
    (differIn(VERSION_LABELS, a, b) || (Boolean(first) && first === second))
  );
}

/** The name of a workload's group if there are no traces. Labelled versions have the name of their service. */
export function placeholderNameOf(workload: Workload, all: readonly Workload[]): string {
  const hasVersions = all.some(
    (each) => areVersions(workload, each) && differIn(VERSION_LABELS, workload, each),
  );
  return toScenarioName(namesOf(workload)[hasVersions ? 1 : 0]!);
}

/** Returns the workloads of each group that has any, and warns about the other workloads. */
export function matchWorkloads(
  workloads: readonly Workload[],
  groups: readonly string[],
  { spans, warnings }: Found,
): ReadonlyMap<string, readonly Workload[]> {
  const matched = new Map<string, Workload[]>();
  const tracedAs = (name: string) => [...spans.services].filter((each) => each.startsWith(`${name}.`));
  // Istio names a service APP.NAMESPACE. A manifest without a namespace can be applied to any.
  const groupsOf = (name: string, { metadata }: Workload) => {
    const inMesh = tracedAs(name).filter(
      (each, _, all) =>
        each.slice(name.length).split('.')[1] === (metadata?.namespace ?? 'default') ||
        (metadata?.namespace === undefined && all.length === 1),
    );
    return [name, ...inMesh].map(toScenarioName).filter((each) => groups.includes(each));
  };
  const candidatesOf = (workload: Workload) => namesOf(workload).flatMap((name) => groupsOf(name, workload));
  const isNamed = (workload: Workload) => Number(groupsOf(namesOf(workload)[0]!, workload).length > 0);
  const ignored: Workload[] = [];
  // Match workloads by name first, so that another workload's label cannot take their group.
  for (const workload of workloads.toSorted((a, b) => isNamed(b) - isNamed(a))) {
    const group = candidatesOf(workload).find((each) =>
      (matched.get(each) ?? []).every((other) => areVersions(workload, other)),
    );
    if (group === undefined) ignored.push(workload);
    else pushTo(matched, group, workload);
  }
  const reasonOf = (workload: Workload): string => {
    const [taken] = candidatesOf(workload);
    if (taken !== undefined)
      return `another workload already matches ${taken}, and the two are not versions of one service`;
    const elsewhere = [...new Set(namesOf(workload).flatMap(tracedAs))].filter((each) =>
      groups.includes(toScenarioName(each)),
    );
    if (elsewhere.length > 0) return `it does not state the namespace of ${listed(elsewhere, 3, 'or')}`;
    const free = groups.filter((each) => !matched.has(each));
    return `its name and labels match no service${free.length > 0 ? `, such as ${listed(free, 5, 'or')}` : ''}`;
  };
  for (const each of ignored)
    warnings.push(`${each.kind} ${each.metadata?.name} is ignored, because ${reasonOf(each)}.`);
  return matched;
}
