/** Finds the workload that receives the requests of users, if no traces show it. */
import { greatest } from '../../kernel/collect.js';
import type { Found } from '../found.js';
import { placeholderNameOf } from './match.js';
import { type Service, servicesOf, type Workload, workloadsOf } from './read.js';

export interface EntryPoint {
  readonly name: string;
  /** Why the entry point is a guess. It is absent if the files determine it. */
  readonly doubt: string | undefined;
}

/** @param candidates the workloads that serve requests */
export function entryOf(found: Found, candidates: readonly Workload[]): EntryPoint {
  const all = workloadsOf(found);
  const services = servicesOf(found);
  const nameOf = (workload: Workload) => placeholderNameOf(workload, all);
  const isBehind = (type: string, workload: Workload) =>
    services.some((each) => each.spec?.type === type && selects(each, workload));
  const balanced = candidates.filter((each) => isBehind('LoadBalancer', each));
  const choice = balanced.length > 0 ? balanced : candidates;
  const isExposed = (each: Workload) =>
    isBehind('NodePort', each) || each.compose?.hasPublishedPorts === true;
  const isNeeded = ({ metadata }: Workload) =>
    all.some(({ compose }) => compose?.dependsOn.includes(metadata?.name ?? ''));
  // Each sign outweighs all that follow it.
  const merit = (each: Workload) =>
    [
      !each.compose?.isDatabase,
      isExposed(each),
      each.compose?.hasWebPort,
      each.compose?.isProxy && isExposed(each),
      !isNeeded(each),
    ].reduce((sum, sign) => 2 * sum + Number(sign === true), 0);
  const name = nameOf(greatest(choice, merit) ?? {});
  const isOnly = choice.every((each) => nameOf(each) === name);
  return {
    name,
    doubt: isOnly
      ? undefined
      : `The files do not say which service receives the requests of users, so ${name} is assumed.`,
  };
}

function selects({ metadata, spec }: Service, workload: Workload): boolean {
  const selector = Object.entries(spec?.selector ?? {});
  const labels = workload.spec?.template?.metadata?.labels ?? {};
  const own = metadata?.namespace;
  const theirs = workload.metadata?.namespace;
  return (
    (own ?? theirs) === (theirs ?? own) &&
    selector.length > 0 &&
    selector.every(([key, value]) => labels[key] === value)
  );
}
