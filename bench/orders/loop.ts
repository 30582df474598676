/**
 * A hand-written event loop for `scenarios/services/orders.yaml`, as an engineer would write it for this one question.
 *
 * A request takes ten events: its arrival, six messages, and the end of its work at each of the three services. The loop
 * allocates nothing per request, and records only the clients' latency. It has no faults, digest or resource metrics, and
 * omits the timeouts of the clients and the database, which do not expire at this load. Times are in ms.
 */
import { xorshift } from '../xorshift.js';

export interface Latencies {
  readonly requests: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

const SERVERS = 3;
const RATE_PER_MS = 0.25;
const WARM_UP = 5000;
const LINK = 1;
const COMPUTE = 3;
const TIMEOUT = 1000;
const ATTEMPTS = 2;
const FAILURE_RATE = 0.01;
/** The 99th percentile of the standard normal distribution. */
const Z99 = 2.3263478740408408;
const DATABASE_P50 = 6;
const DATABASE_SIGMA = Math.log(40 / 6) / Z99;
const PAYMENT_P50 = 80;
const PAYMENT_SIGMA = Math.log(600 / 80) / Z99;
/** The maximum number of requests in progress; a power of two. */
const REQUESTS_MAX = 4096;
/** The histogram has buckets of 0.1 ms. The last one counts failures and latencies above 5 s. */
const BUCKETS_PER_MS = 10;
const BUCKETS = 50_000;

// An event is the number of its request times 16, plus one of these kinds.
const ARRIVAL = 0;
const AT_API = 1;
const COMPUTED = 2;
const AT_DATABASE = 3;
const QUERIED = 4;
const FROM_DATABASE = 5;
const AT_PAYMENTS = 6;
const CHARGED = 7;
const PAID = 8;
const NOT_PAID = 9;
const SUCCESS = 10;
const FAILURE = 11;

/** Simulates the service for this many seconds. */
export function ordersLoop(seconds: number, threads = 32): Latencies {
  const random = xorshift();
  const normal = normalDraws(random);
  const heap = new Heap();
  const links = new Fifo();
  const began = new Float64Array(REQUESTS_MAX);
  const serverOf = new Uint8Array(REQUESTS_MAX);
  const attempts = new Uint8Array(REQUESTS_MAX);
  /** Links each request to the next one in the list of free requests, or in a server's queue. */
  const next = Int32Array.from({ length: REQUESTS_MAX }, (_, i) => i + 1);
  const idle = new Int32Array(SERVERS).fill(threads);
  const first = new Int32Array(SERVERS).fill(-1);
  const last = new Int32Array(SERVERS);
  const histogram = new Uint32Array(BUCKETS);
  let free = 0;
  let arrivals = 0;
  // V8 optimises a function better than the body of a loop that is already running.
  const step = () => {
    const isMessage = links.size > 0 && (heap.size === 0 || links.times[links.head]! <= heap.times[0]!);
    const now = isMessage ? links.times[links.head]! : heap.times[0]!;
    const event = isMessage ? links.pop() : heap.pop();
    const kind = event & 15;
    const request = event >> 4;
    const server = serverOf[request]!;
    const base = event - kind;
    if (kind === ARRIVAL) {
      if (now >= seconds * 1000) return;
      if (free === REQUESTS_MAX) throw new Error('too many requests are in progress');
      began[free] = now;
      serverOf[free] = arrivals++ % SERVERS;
      attempts[free] = 1;
      links.push(now + LINK, free * 16 + AT_API);
      free = next[free]!;
      heap.push(now - Math.log(random()) / RATE_PER_MS, ARRIVAL);
    } else if (kind === AT_API && idle[server]! > 0) {
      idle[server]!--;
      heap.push(now + COMPUTE, base + COMPUTED);
    } else if (kind === AT_API) {
      next[request] = -1;
      if (first[server]! < 0) first[server] = request;
      else next[last[server]!] = request;
      last[server] = request;
    } else if (kind === COMPUTED || kind === QUERIED || kind === FROM_DATABASE) {
      links.push(now + LINK, event + 1);
    } else if (kind === AT_DATABASE) {
      heap.push(now + DATABASE_P50 * Math.exp(DATABASE_SIGMA * normal()), base + QUERIED);
    } else if (kind === AT_PAYMENTS) {
      // The duration is known here, so only an attempt that will time out needs a timer.
      const wait = PAYMENT_P50 * Math.exp(PAYMENT_SIGMA * normal());
      if (wait + 2 * LINK < TIMEOUT) heap.push(now + wait, base + CHARGED);
      else heap.push(now - LINK + TIMEOUT, base + NOT_PAID);
    } else if (kind === CHARGED) {
      links.push(now + LINK, base + (random() < FAILURE_RATE ? NOT_PAID : PAID));
    } else if (kind === NOT_PAID && attempts[request]!++ < ATTEMPTS) {
      links.push(now + LINK, base + AT_PAYMENTS);
    } else if (kind === PAID || kind === NOT_PAID) {
      links.push(now + LINK, base + (kind === PAID ? SUCCESS : FAILURE));
      const waiting = first[server]!;
      if (waiting < 0) idle[server]!++;
      else {
        first[server] = next[waiting]!;
        heap.push(now + COMPUTE, waiting * 16 + COMPUTED);
      }
    } else {
      const bucket = kind === SUCCESS ? Math.floor((now - began[request]!) * BUCKETS_PER_MS) : BUCKETS;
      if (began[request]! >= WARM_UP) histogram[Math.min(bucket, BUCKETS - 1)]!++;
      next[request] = free;
      free = request;
    }
  };
  heap.push(0, ARRIVAL);
  while (heap.size > 0 || links.size > 0) step();
  return latenciesOf(histogram);
}

function latenciesOf(histogram: Uint32Array): Latencies {
  const requests = histogram.reduce((sum, count) => sum + count, 0);
  const quantile = (share: number) => {
    let bucket = 0;
    for (let seen = histogram[0]!; seen < share * requests;) seen += histogram[++bucket]!;
    return (bucket + 0.5) / BUCKETS_PER_MS;
  };
  return { requests, p50Ms: quantile(0.5), p99Ms: quantile(0.99) };
}

/** Marsaglia's polar method, which yields two values at a time. */
function normalDraws(random: () => number): () => number {
  const spare = Float64Array.of(Number.NaN);
  return () => {
    const kept = spare[0]!;
    spare[0] = Number.NaN;
    if (!Number.isNaN(kept)) return kept;
    for (;;) {
      const u = 2 * random() - 1;
      const v = 2 * random() - 1;
      const square = u * u + v * v;
      if (square >= 1) continue;
      const scale = Math.sqrt((-2 * Math.log(square)) / square);
      spare[0] = v * scale;
      return u * scale;
    }
  };
}

/** All messages have the same latency, so a ring buffer keeps them in order. */
class Fifo {
  readonly times = new Float64Array(REQUESTS_MAX);
  private readonly events = new Int32Array(REQUESTS_MAX);
  head = 0;
  size = 0;

  push(time: number, event: number): void {
    const i = (this.head + this.size++) & (REQUESTS_MAX - 1);
    this.times[i] = time;
    this.events[i] = event;
  }

  pop(): number {
    const event = this.events[this.head]!;
    this.head = (this.head + 1) & (REQUESTS_MAX - 1);
    this.size--;
    return event;
  }
}

/** A binary heap of events in typed arrays. Each request has one pending event, and so has the next arrival. */
class Heap {
  readonly times = new Float64Array(REQUESTS_MAX + 1);
  private readonly events = new Int32Array(REQUESTS_MAX + 1);
  size = 0;

  push(time: number, event: number): void {
    const { times, events } = this;
    let i = this.size++;
    for (let parent = (i - 1) >> 1; i > 0 && times[parent]! > time; parent = (i - 1) >> 1) {
      times[i] = times[parent]!;
      events[i] = events[parent]!;
      i = parent;
    }
    times[i] = time;
    events[i] = event;
  }

  pop(): number {
    const { times, events } = this;
    const top = events[0]!;
    const size = --this.size;
    const time = times[size]!;
    let i = 0;
    for (let child = 1; child < size; child = 2 * i + 1) {
      if (child + 1 < size && times[child + 1]! < times[child]!) child++;
      if (times[child]! >= time) break;
      times[i] = times[child]!;
      events[i] = events[child]!;
      i = child;
    }
    times[i] = time;
    events[i] = events[size]!;
    return top;
  }
}

/**
 * Whether two simulators measured the same latencies, up to four standard errors and the 0.5 % resolution of Foretell's
 * histograms. With n requests, the relative standard error is about 1 / √n for this p50, and 3.3 / √n for this p99.
 */
export function agree(a: Latencies, b: Latencies): boolean {
  const error = 4 * Math.sqrt(1 / a.requests + 1 / b.requests);
  return (
    Math.abs(a.p50Ms / b.p50Ms - 1) < error + 0.005 && Math.abs(a.p99Ms / b.p99Ms - 1) < 3.3 * error + 0.005
  );
}
