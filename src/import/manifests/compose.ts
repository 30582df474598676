/** Reads the services of a Compose file as workloads. See the Compose Specification, "Services" and "Deploy". */
import { parseDocument } from 'yaml';
import * as z from 'zod';
import type { Json } from '../../kernel/json.js';
import type { Format, Found } from '../found.js';
import { COMPOSE_SERVICE, type Workload } from './read.js';

const some = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape).partial();

/** A variable has its default value, as in `${REPLICAS:-2}`. */
const text = z
  .union([z.string(), z.number()])
  .transform((value) => String(value).replace(/\$\{\w+:?-([^}]*)\}/g, '$1'));
const count = text.pipe(z.string().regex(/^\d+$/)).transform(Number);
const amounts = some({ cpus: text, memory: text });

const service = some({
  image: text,
  ports: z.array(z.unknown()),
  depends_on: z.union([z.array(z.string()), z.record(z.string(), some({ condition: z.string() }))]),
  scale: count,
  cpus: text,
  mem_limit: text,
  mem_reservation: text,
  deploy: some({ replicas: count, resources: some({ limits: amounts, reservations: amounts }) }),
});

/** The images of the products that the model `database` stands for. */
const DATABASE = /(^|\/)(postgres(ql)?|mysql|mariadb)(:[^/]*|@.*)?$/;
/** The images of reverse proxies, which usually receive the requests of users. */
const PROXY =
  /(^|\/)(nginx(-proxy|-unprivileged)?|openresty[\w-]*|haproxy|traefik|envoy|caddy|httpd|kong)(:[^/]*|@.*)?$/;

export const compose: Format<string> = {
  name: 'Compose YAML',
  matches: (head) => /^services:/m.test(head),
  start(file, found) {
    const lines: string[] = [];
    return { add: (line) => void lines.push(line), end: () => readServices(lines.join('\n'), file, found) };
  },
};

function readServices(source: string, file: string, { manifests, problems }: Found): void {
  const document = parseDocument(source, { merge: true, prettyErrors: false, logLevel: 'silent' });
  const offset = document.errors[0]?.pos[0];
  // The messages of the parsers are left out, because they may quote a secret.
  if (offset !== undefined) {
    problems.push({ file, line: source.slice(0, offset).split('\n').length, reason: 'the YAML is invalid' });
    return;
  }
  const { services } = JSON.parse(JSON.stringify(document.toJS(), (_, value) => value ?? undefined));
  for (const [name, stated] of Object.entries(services)) {
    const read = service.safeParse(stated);
    if (read.success) manifests.push({ file, object: workloadOf(name, read.data) as Json });
    else {
      const key = read.error.issues[0]!.path.join('.') || 'its definition';
      const reason = `the service ${name} is ignored, because ${key} cannot be read; import the output of docker compose config`;
      problems.push({ file, line: undefined, reason });
    }
  }
}

function workloadOf(name: string, stated: z.infer<typeof service>): Workload {
  const { image = '', ports = [], depends_on: needed = [], deploy } = stated;
  const { limits, reservations } = deploy?.resources ?? {};
  const resources = {
    limits: { cpu: limits?.cpus ?? stated.cpus, memory: memoryOf(limits?.memory ?? stated.mem_limit) },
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
      dependsOn,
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
