/**
 * Finds the keys of a manifest that the import does not read. Only keys that are known to have no effect on capacity are
 * omitted, so a key that a later specification adds is listed.
 */

const wordsIn = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** From the API reference of Kubernetes 1.38. The keys of a ScaledObject's `triggers` are named where they are converted. */
export const HARMLESS_IN_KUBERNETES = wordsIn(`
  allocateLoadBalancerNodePorts apiVersion args automountServiceAccountToken clusterIP clusterIPs command dnsConfig
  dnsPolicy enableServiceLinks env envFrom envSourceContainerName exec externalIPs externalName grpc healthCheckNodePort
  hostAliases hostIPC hostPID hostUsers hostname hostnameOverride httpGet image imagePullPolicy imagePullSecrets
  ipFamilies ipFamilyPolicy loadBalancerClass loadBalancerIP loadBalancerSourceRanges name ordinals os
  persistentVolumeClaimRetentionPolicy ports restartPolicy revisionHistoryLimit schedulerName securityContext selector
  serviceAccount serviceAccountName serviceName setHostnameAsFQDN shareProcessNamespace stdin stdinOnce subdomain
  tcpSocket terminationMessagePath terminationMessagePolicy triggers tty type volumeMounts volumes workingDir`);

/** From the Compose Specification of December 2026. */
export const HARMLESS_IN_COMPOSE = wordsIn(`
  annotations attach build cap_add cap_drop command configs container_name credential_spec develop dns dns_opt dns_search
  domainname entrypoint env_file environment expose extra_hosts group_add healthcheck hostname init ipc label_file labels
  logging mac_address name network_mode networks pid platform privileged pull_policy pull_refresh_after read_only required
  restart secrets security_opt stdin_open stop_signal tty umask use_api_socket user userns_mode uts version volumes
  volumes_from working_dir`);

/** The annotations of a pod that limit its bandwidth, or that add a proxy to it. */
const OF_CAPACITY = /-bandwidth$|^(sidecar|proxy)\.istio\.io\/|linkerd\.io\//;

/** The values with which the API server and `docker compose config` fill in a setting that is not in use. */
const OFF: ReadonlySet<unknown> = new Set([false, 'None', 'Cluster', 'replicated']);

const isCollection = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const isOff = (value: unknown): boolean =>
  isCollection(value) ? Object.keys(value).length === 0 : OFF.has(value);

/** The paths, without the indices of lists, that are in `stated` but not in `read`. Values may be secrets, and are never returned. */
export function unusedKeys(stated: unknown, read: unknown, harmless: ReadonlySet<string>): readonly string[] {
  if (!isCollection(stated) || !isCollection(read)) return [];
  const paths = Object.entries(stated).flatMap(([key, value]) => {
    if (Array.isArray(stated)) return unusedKeys(value, read[key], harmless);
    if (harmless.has(key) || key.startsWith('x-') || isOff(value)) return [];
    if (key === 'annotations') return Object.keys(Object(value)).filter((each) => OF_CAPACITY.test(each));
    if (!Object.hasOwn(read, key)) return key;
    const isWrapper = key === 'template' || key === 'spec' || key === 'metadata';
    return unusedKeys(value, read[key], harmless).map((path) => (isWrapper ? path : `${key}.${path}`));
  });
  return [...new Set(paths)];
}
