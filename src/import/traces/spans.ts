/** The spans of all files in a compact form, by trace. No attribute values are kept except names and sizes. */
import { formatCount } from '../../analysis/format.js';
import { put } from '../../kernel/collect.js';
import { hashOf } from '../../kernel/hash.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { LimitError, SERVICES_MAX, SPANS_MAX } from '../limits.js';
import { type ByPayload, isSize, PAYLOADS } from '../sizes.js';
import { type Status, statusOfHttp, statusOfRpc } from '../status.js';

export type SpanKind = 'internal' | 'server' | 'client' | 'producer' | 'consumer';

/** The properties shared by all spans that come from the same place in the code. */
export interface Site {
  readonly service: string;
  readonly name: string;
  readonly kind: SpanKind;
  /** For a span that calls another system, the name of that system, if the span has it. */
  readonly peer: string | undefined;
  /** For a producer or a consumer: the messaging system, and the queue or topic, if the span has them. */
  readonly broker: string | undefined;
  readonly destination: string | undefined;
  /** Whether a consumer's span fetches messages, and does not process them. */
  readonly isReceive: boolean;
}

/** A reference to a span, which may be in another trace. */
interface Link<Id> {
  readonly trace: string;
  readonly id: Id;
}

export interface Span {
  /** Hashes of the ids, which need to be distinct only within a trace. The parent of a root is 0. */
  readonly id: number;
  readonly parent: number;
  readonly site: Site;
  readonly instance: number;
  /** The start time, relative to the first whole second that was read. A time that the span lacks is NaN. */
  readonly start: Instant;
  readonly duration: Duration;
  /** `aborted` is an HTTP request without an error and without a status code. */
  readonly outcome: 'ok' | 'error' | 'aborted';
  /** Whether the parent did not wait for this span. */
  readonly isFollowUp: boolean;
  readonly links: readonly Link<number>[] | undefined;
  /** The number of messages and their partition, if the span states them. */
  readonly batch: number | undefined;
  readonly partition: number | undefined;
  /** In bytes. A message counts as a request. */
  readonly sizes: ByPayload<number> | undefined;
}

/**
 * The relevant attributes of a span. Accepts the attribute names of all three trace formats and of older conventions.
 */
export class Attributes {
  kind: SpanKind | undefined;
  route: string | undefined;
  operation: string | undefined;
  database: string | undefined;
  peer: string | undefined;
  host: string | undefined;
  sampling: number | undefined;
  /** The attributes of messages, by their keys in {@link MESSAGING}. */
  messaging: Partial<Record<keyof typeof MESSAGING, string>> | undefined;
  sizes: ByPayload<number> | undefined;
  /** The sidecar that wrote the span. */
  proxy: string | undefined;
  isFollowUp = false;
  isHttp = false;
  isError = false;
  /** The status codes of HTTP and of an RPC. That of the RPC counts, because gRPC sends its errors with the status 200. */
  httpStatus: Status | undefined;
  rpcStatus: Status | undefined;

  set(key: string, value: unknown): void {
    switch (key) {
      case 'span.kind':
        this.kind = kindOf(String(value));
        break;
      case 'http.route':
        this.route = String(value);
        break;
      case 'db.operation.name':
      case 'db.operation':
        this.operation = String(value);
        break;
      case 'db.system.name':
      case 'db.system':
      case 'db.type':
        this.database = String(value);
        break;
      case 'server.service.name':
      case 'service.peer.name':
      case 'peer.service':
        this.peer = String(value);
        break;
      case 'server.address':
      case 'net.peer.name':
        this.host = serviceAt(String(value));
        break;
      case 'http.request.method':
        this.isHttp = true;
        break;
      case 'http.response.status_code':
      case 'http.status_code':
        this.httpStatus = statusOfHttp(Number(value));
        break;
      case 'rpc.status_code':
      case 'rpc.response.status_code':
      case 'rpc.grpc.status_code':
      case 'rpc.connect_rpc.error_code':
      case 'grpc.status_code':
        this.rpcStatus = statusOfRpc(String(value));
        break;
      case 'error.type':
        this.isError ||= Boolean(value);
        break;
      case 'error':
        this.isError ||= value !== false && value !== 'false';
        break;
      case 'otel.status_code':
        this.isError ||= value === 'ERROR';
        break;
      case 'foretell.sampling':
        this.sampling = Number(value);
        break;
      default:
        this.setOther(key, value);
    }
  }

  private setOther(key: string, value: unknown): void {
    if (value === '' || value === undefined) return;
    const field = MESSAGING_FIELDS.get(key);
    if (field !== undefined) this.messaging = { ...this.messaging, [field]: String(value) };
    const payload = SIZE_FIELDS.get(key);
    // Of a compressed and an uncompressed size, the smaller one was sent.
    if (payload !== undefined && isSize(Number(value)))
      this.sizes = { ...this.sizes, [payload]: Math.min(this.sizes?.[payload] || Infinity, Number(value)) };
    if (key === 'kafka.topic') this.peer ??= 'kafka';
    // Istio writes sidecar~IP~POD.NAMESPACE~DOMAIN and outbound|PORT|SUBSET|SERVICE.NAMESPACE.svc.cluster.local.
    if (key === 'node_id' && String(value).includes('~')) this.proxy = String(value);
    if (key === 'upstream_cluster') this.host ??= /^outbound\|.*\|([\w-]+\.[\w-]+)/.exec(String(value))?.[1];
  }
}

/** Within a cluster, the first label of a host name is the service. Elsewhere it may be as common as `api`, and needs the second. */
function serviceAt(host: string): string | undefined {
  const labels = /^(?!localhost)[a-z][\w.-]*$/i.test(host) ? host.split('.') : [];
  const isShort = labels.length < 3 || /\.(svc|local|internal|consul)(\.|$)/.test(host);
  return isShort ? labels[0] : `${labels[0]}.${labels[1]}`;
}

function outcomeOf({ isError, isHttp, httpStatus, rpcStatus }: Attributes, kind: SpanKind): Span['outcome'] {
  const status = rpcStatus ?? httpStatus;
  if (status === 'error' || (isError && status !== 'answer')) return 'error';
  return kind === 'client' && isHttp && status === undefined ? 'aborted' : 'ok';
}

/** The keys of the OpenTelemetry semantic conventions (new and old), of Zipkin and of Envoy. */
const SIZES = {
  requestSize: [
    'http.request.size',
    'http.request.body.size',
    'http.request_content_length',
    'http.request_content_length_uncompressed',
    'request_size',
    'messaging.message.envelope.size',
    'messaging.message.body.size',
    'messaging.message.payload_size_bytes',
    'messaging.message_payload_size_bytes',
  ],
  responseSize: [
    'http.response.size',
    'http.response.body.size',
    'http.response_content_length',
    'http.response_content_length_uncompressed',
    'response_size',
  ],
};

const SIZE_FIELDS = new Map(PAYLOADS.flatMap((field) => SIZES[field].map((key) => [key, field] as const)));

/** The keys of the OpenTelemetry semantic conventions for messaging (old and new), of OpenTracing and of Brave. */
const MESSAGING = {
  system: ['messaging.system.name', 'messaging.system'],
  operation: ['messaging.operation', 'messaging.operation.type'],
  destination: [
    'messaging.destination.name',
    'messaging.destination',
    'messaging.source.name',
    'message_bus.destination',
    'kafka.topic',
    'rabbit.exchange',
    'jms.queue',
    'jms.topic',
  ],
  routingKey: [
    'rabbitmq.destination.routing_key',
    'messaging.rabbitmq.destination.routing_key',
    'messaging.rabbitmq.routing_key',
    'rabbit.routing_key',
  ],
  queue: ['rabbit.queue'],
  batch: ['messaging.batch.message_count'],
  partition: [
    'messaging.destination.partition.id',
    'messaging.kafka.destination.partition',
    'messaging.kafka.partition',
  ],
} as const;

const MESSAGING_FIELDS = new Map<string, string>(
  Object.entries(MESSAGING).flatMap(([field, keys]) => keys.map((key) => [key, field] as const)),
);

/** The conventions give the kind `client` to spans that receive, and to spans that send messages created earlier. */
function roleOf({ kind = 'internal', database, messaging }: Attributes, hasLinks: boolean): SpanKind {
  const operation = kind === 'client' || kind === 'internal' ? messaging?.operation : undefined;
  if (operation === 'receive' || operation === 'process') return 'consumer';
  if (operation === 'publish' || operation === 'send') return hasLinks ? 'internal' : 'producer';
  return kind === 'internal' && database !== undefined ? 'client' : kind;
}

/** A message of RabbitMQ goes where its exchange and its routing key lead together. */
function destinationOf({ destination, routingKey, queue }: NonNullable<Attributes['messaging']>) {
  const named = /^(<default>|amq\.default)$/.test(destination ?? '') ? undefined : destination;
  return withoutIds([...new Set([named, routingKey])].join(' ').trim() || (queue ?? '')) || undefined;
}

const wholeOf = (text: string | undefined): number | undefined =>
  /^\d{1,4}$/.test(text ?? '') ? Number(text) : undefined;

const KINDS: readonly SpanKind[] = ['internal', 'server', 'client', 'producer', 'consumer'];

/** Reads `SERVER`, `server`, `SPAN_KIND_SERVER`, or the number that OTLP has for it. */
export const kindOf = (given: string | number): SpanKind =>
  KINDS[Number(given) - 1] ?? KINDS.find((kind) => String(given).toLowerCase().endsWith(kind)) ?? 'internal';

/** The attribute keys that identify an instance of a service, the most specific first. */
export const INSTANCE_KEYS = [
  'service.instance.id',
  'k8s.pod.name',
  'client-uuid',
  'host.name',
  'hostname',
  'ip',
];

export interface Reading {
  readonly trace: string;
  readonly id: string;
  readonly parent: string | undefined;
  readonly service: string;
  /** Services in different namespaces may have the same name. */
  readonly namespace: string | undefined;
  readonly instance: string;
  readonly name: string;
  readonly links?: readonly Link<string>[] | undefined;
  /** The start as whole seconds since 1970, and the ns after them. A time that the span lacks is NaN. */
  readonly seconds: number;
  readonly nanos: number;
  readonly duration: Duration;
  readonly attributes: Attributes;
}

/** Hexadecimal ids may be in either case, and Jaeger omits their leading zeros. Ids in base64 end with `=`. */
function plainId(text: string): string {
  const id = text.endsWith('=') ? text : text.toLowerCase();
  return id[0] === '0' ? id.replace(/^0+/, '') : id;
}

/** Hashes an id to a small integer, which V8 stores without an allocation. */
const idOf = (text: string): number => hashOf(plainId(text)) >>> 2 || 1;

/** Replaces numbers, hexadecimal ids and path segments that contain two digits. Keeps versions such as `v10`. */
const withoutIds = (name: string): string =>
  name
    .replace(/\?.*/, '')
    .replace(/(?<=\/)(?!v\d+\b)[^/\s]*\d[^/\s]*\d[^/\s]*|\b(?=[a-f-]*\d)[\da-f-]{8,}\b|\b\d+\b/gi, 'id');

const RECEIVE = /\b(receive|poll|next-message)\b/i;
/** Larger times come from the overflow of an unsigned number. The longest duration is about 100 days. */
const SECONDS_MAX = 1e10;
const DURATION_MAX = 2 ** 53;

export class SpanStore {
  readonly traces = new Map<string, Span[]>();
  /** The names of the services, as the spans have them. */
  readonly services = new Set<string>();
  count = 0;
  /** The number of spans that could not be read. They are not in `count`. */
  unreadable = 0;
  /** The share of the requests that were traced, for each trace that states it. */
  readonly sampling = new Map<string, number>();
  private readonly sites = new Map<string, Site[]>();
  private readonly instances = new Map<string, number>();
  private readonly namespaces = new Map<string, string>();
  private firstSecond: number | undefined;

  /** Adds the span that `read` returns for each item. Throws the first error after the last item. */
  addEach<T>(items: readonly T[] | undefined | null, read: (item: T) => Reading): void {
    readEach(items, (item) => {
      this.unreadable++;
      this.add(read(item));
      this.unreadable--;
    });
  }

  /** The producer spans that a span links to, as far as they were read. */
  producersOf({ links = [] }: Span): readonly Span[] {
    return links.flatMap(
      ({ trace, id }) =>
        this.traces.get(trace)?.find((span) => span.id === id && span.site.kind === 'producer') ?? [],
    );
  }

  private add(reading: Reading): void {
    const { id, parent, service, name, seconds, nanos, duration, attributes, links = [] } = reading;
    if (typeof reading.trace !== 'string' || typeof id !== 'string') throw new Error('a span has no id');
    if (
      typeof service !== 'string' ||
      typeof name !== 'string' ||
      typeof (attributes.peer ?? '') !== 'string'
    )
      throw new Error('the name of a span or of its service is not a string');
    const { isFollowUp, sampling = 0, messaging } = attributes;
    const trace = plainId(reading.trace);
    const instance = reading.instance || (attributes.proxy ?? '');
    const site = this.siteOf(reading);
    const hasStart = seconds + nanos >= 0 && seconds < SECONDS_MAX;
    if (hasStart) this.firstSecond ??= seconds;
    const span: Span = {
      id: idOf(id),
      parent: /^0*$/.test(parent ?? '') ? 0 : idOf(parent!),
      site,
      instance: this.instances.get(instance) ?? put(this.instances, instance, this.instances.size),
      start: hasStart ? (seconds - this.firstSecond!) * 1e9 + nanos : Number.NaN,
      duration: duration >= 0 && duration < DURATION_MAX ? duration : Number.NaN,
      outcome: outcomeOf(attributes, site.kind),
      isFollowUp,
      links:
        links.length === 0
          ? undefined
          : links.map((each) => ({ trace: plainId(each.trace), id: idOf(each.id) })),
      batch: wholeOf(messaging?.batch),
      partition: wholeOf(messaging?.partition),
      sizes: attributes.sizes,
    };
    if (sampling > 0 && sampling <= 1) this.sampling.set(trace, sampling);
    (this.traces.get(trace) ?? put(this.traces, trace, [])).push(span);
    if (++this.count > SPANS_MAX)
      throw new LimitError(
        `the files have more than ${formatCount(SPANS_MAX)} spans; import a shorter period`,
      );
  }

  /** The first service of a name keeps it. Those in other namespaces are named as Istio names them. */
  private serviceOf({ service, namespace }: Reading): string {
    if (!namespace) return service;
    const first = this.namespaces.get(service) ?? put(this.namespaces, service, namespace);
    return namespace === first ? service : `${service}.${namespace}`;
  }

  private siteOf(reading: Reading): Site {
    const { name: given, attributes, links = [] } = reading;
    const service = this.serviceOf(reading);
    const { route, operation, database, host, messaging } = attributes;
    const full = operation ?? (route === undefined || given.includes(route) ? given : `${given} ${route}`);
    const name = this.sites.has(full) ? full : withoutIds(full);
    const kind = roleOf(attributes, links.length > 0);
    const isMessage = kind === 'producer' || kind === 'consumer';
    const peer = kind === 'client' ? (attributes.peer ?? messaging?.system ?? database ?? host) : undefined;
    const broker = isMessage ? (messaging?.system ?? attributes.peer) : undefined;
    const destination = isMessage && messaging !== undefined ? destinationOf(messaging) : undefined;
    const isReceive = kind === 'consumer' && RECEIVE.test(messaging?.operation ?? name);
    const named = this.sites.get(name) ?? put(this.sites, name, []);
    const known = named.find(
      (site) =>
        site.service === service &&
        site.kind === kind &&
        site.peer === peer &&
        site.broker === broker &&
        site.destination === destination &&
        site.isReceive === isReceive,
    );
    if (known === undefined && this.services.add(service).size > SERVICES_MAX)
      throw new LimitError(
        `the traces have more than ${formatCount(SERVICES_MAX)} services; import a part of the system`,
      );
    return known ?? named[named.push({ service, name, kind, peer, broker, destination, isReceive }) - 1]!;
  }
}

/** Calls `read` for every item, and throws the first error only after the last item. */
export function readEach<T>(items: readonly T[] | undefined | null, read: (item: T) => void): void {
  let first: unknown;
  for (const item of items ?? [])
    try {
      read(item);
    } catch (error) {
      if (error instanceof LimitError) throw error;
      first ??= error;
    }
  if (first !== undefined) throw first;
}
