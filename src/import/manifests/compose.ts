/** Reads the services of a Compose file as workloads. See the Compose Specification, "Services" and "Deploy". */
import * as z from 'zod';
import type { Json } from '../../kernel/json.js';
import { listed } from '../../kernel/text.js';
import type { Format, Found } from '../found.js';
import { COMPOSE_SERVICE, type Workload } from './read.js';
import { HARMLESS_IN_COMPOSE, unusedKeys } from './unused-keys.js';
import { withoutNulls, yamlReader } from './yaml.js';

const some = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape).partial();

/** A variable has its default value, as in `${REPLICAS:-2}`. That may hold further variables. */
function withDefaults(value: string): string {
  const replaced = value.replace(/\$\{\w+:?-([^{}]*)\}/g, '$1');
  return replaced === value ? value : withDefaults(replaced);
}

const text = z.union([z.string(), z.number()]).transform((value) => withDefaults(String(value)));
const count = text.pipe(z.string().regex(/^\d+$/)).transform(Number);
const amounts = some({ cpus: text, memory: text });

const service = some({
  image: text,
  ports: z.array(z.unknown()),
  depends_on: z.union([z.array(z.string()), z.record(z.string(), some({ condition: z.string() }))]),
  scale: count,
  links: z.array(text),
  cpus: text,
  cpu_quota: count,
  cpu_period: count,
  mem_limit: text,
  mem_reservation: text,
  deploy: some({ replicas: count, resources: some({ limits: amounts, reservations: amounts }) }),
});

/** The default of `cpu_period` in Linux. */
const CPU_PERIOD_US = 100_000;

/** The images of the products that the model `database` stands for. */
const DATABASE = /(^|\/)(postgres(ql)?|mysql|mariadb)(:[^/]*|@.*)?$/;
/** The images of reverse proxies, which usually receive the requests of users. */
const PROXY =
  /(^|\/)(nginx(-proxy|-unprivileged)?|openresty[\w-]*|haproxy|traefik|envoy|caddy|httpd|kong)(:[^/]*|@.*)?$/;

export const composeYaml: Format<string> = {
  name: 'Compose YAML',
  // Any number of lines with other top-level keys may precede the services.
  matches: (head) => /^"?(services|x-[\w.-]*|include|networks|volumes|configs|secrets)"?:/m.test(head),
  start: (file, found) => yamlReader(file, found, (project) => readProject(project, file, found)),
};

export const composeJson: Format<unknown> = {
  name: 'Compose JSON',
  matches: (first) =>
    Object.values(Object(Object(first).services)).some((each) => Object(each).image || Object(each).build),
  start: (file, found) => ({ add: (project) => readProject(project, file, found) }),
};

function readProject(project: unknown, file: string, { manifests, problems, warnings }: Found): void {
  if (project === null) return;
  const { services = {}, ...others } = withoutNulls(Object(project)) as { services?: object };
  const report = (reason: string): void =>
    void problems.push({
      file,
      line: undefined,
      reason: `${reason}; import the output of docker compose config`,
    });
  const unused = unusedKeys(others, {}, HARMLESS_IN_COMPOSE);
  if (Object.keys(services).length === 0) report('the Compose file has no services');
  else if (unused.length > 0)
    warnings.push(`${file}: these top-level keys are not imported: ${listed(unused)}.`);
  for (const [name, stated] of Object.entries(services)) {
    const { data, error } = service.safeParse(stated);
    if (error === undefined)
      manifests.push({
        object: workloadOf(name, data) as Json,
        unused: unusedKeys(stated, data, HARMLESS_IN_COMPOSE),
      });
    else
      report(
        `the service ${name} is ignored, because ${error.issues[0]!.path.join('.') || 'its definition'} cannot be read`,
      );
  }
}

function workloadOf(name: string, stated: z.infer<typeof service>): Workload {
  const { image = '', ports = [], depends_on: needed = [], links = [], deploy } = stated;
  const { limits, reservations } = deploy?.resources ?? {};
  const quota = stated.cpu_quota && (stated.cpu_quota / (stated.cpu_period || CPU_PERIOD_US)).toFixed(3);
  const resources = {
    limits: {
      cpu: limits?.cpus ?? stated.cpus ?? quota,
      memory: memoryOf(limits?.memory ?? stated.mem_limit),
    },
    requests: { cpu: reservations?.cpus, memory: memoryOf(reservations?.memory ?? stated.mem_reservation) },
  };
  // A service that must have completed, such as a migration, receives no calls.
  const dependsOn = Array.isArray(needed)
    ? needed
    : Object.keys(needed).filter((each) => needed[each]!.condition !== 'service_completed_successfully');
  return {
    kind: COMPOSE_SERVICE,
    metadata: { name },
    spec: {
      replicas: deploy?.replicas ?? stated.scale,
      template: { spec: { containers: [{ name, resources }] } },
    },
    compose: {
      dependsOn: [...new Set([...dependsOn, ...links.map((link) => link.split(':')[0]!)])],
      hasPublishedPorts: ports.length > 0,
      hasWebPort: ports.some(isWebPort),
      isProxy: PROXY.test(image),
      isDatabase: DATABASE.test(image),
    },
  };
}

/** A port is written as `[[IP:]HOST:]CONTAINER[/PROTOCOL]`, or as a mapping with the host's port in `published`. */
function isWebPort(port: unknown): boolean {
  const { data: long } = some({ published: text }).safeParse(port);
  const published = long?.published ?? text.safeParse(port).data?.split(':').at(-2);
  return published === '80' || published === '443';
}

/** Docker's units are binary, so its `256M` is the `256Mi` of Kubernetes. */
const memoryOf = (size: string | undefined): string | undefined =>
  size?.replace(/(?<=\d) ?(?:([kmgt])i?b?|b)$/i, (_, unit?: string) =>
    unit ? `${unit.toUpperCase()}i` : '',
  );
