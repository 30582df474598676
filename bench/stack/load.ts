/** An open-loop load generator: Poisson arrivals do not wait for responses, and latency counts from the intended arrival. */
import { Agent, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { PRODUCTS_SHARE } from './experiments.js';
import type { Settings } from './settings.js';

export interface Sample {
  /** The intended arrival, in seconds from the start of the load. */
  readonly at: number;
  readonly latenessMs: number;
  /** Includes all attempts. It is infinite if the last one failed. */
  readonly latencyMs: number;
}

export interface Load {
  readonly ratePerS: number;
  readonly duration: number;
}

/** The most retries that a budget saves up, as in Foretell's `share(…)`. */
const RETRIES_SAVED = 10;
/** The time that the last requests get to end, so that their traces are complete. */
const LINGER_MS = 500;

/**
 * Returns the requests that arrived within the duration. As in a simulated run, the load continues until they have ended.
 */
export async function generate(port: number, load: Load, settings: Settings): Promise<readonly Sample[]> {
  const client = new Client(port, settings);
  const began = performance.now();
  const samples: Sample[] = [];
  let sent = 0;
  let inFlight = 0;
  for (let at = 0; at < load.duration || samples.length < sent;) {
    const arrival = at;
    const due = began + 1000 * at;
    // Timers have a resolution of 1 ms, so a request may leave that much early. It then counts from its departure.
    if (due - performance.now() > 1) await sleep(Math.floor(due - performance.now()));
    const latenessMs = Math.max(0, performance.now() - due);
    const start = Math.min(due, performance.now());
    if (arrival < load.duration) sent++;
    inFlight++;
    void client.operate().then((isOk) => {
      inFlight--;
      const latencyMs = isOk ? performance.now() - start : Infinity;
      if (arrival < load.duration) samples.push({ at: arrival, latenessMs, latencyMs });
    });
    at -= Math.log(1 - Math.random()) / load.ratePerS;
  }
  for (const end = performance.now() + LINGER_MS; inFlight > 0 && performance.now() < end;) await sleep(10);
  client.close();
  return samples;
}

class Client {
  private readonly agent = new Agent({ keepAlive: true });
  private retries = RETRIES_SAVED;
  private isClosed = false;

  constructor(
    private readonly port: number,
    private readonly settings: Settings,
  ) {}

  /** Resolves to whether an attempt succeeded. */
  async operate(): Promise<boolean> {
    const { keys, attempts, backoff, retryShare } = this.settings;
    const key = Math.random() < keys.hotShare ? 0 : Math.floor(Math.random() * keys.count);
    const [method, path] = Math.random() < PRODUCTS_SHARE ? ['GET', 'products'] : ['POST', 'orders'];
    this.retries = Math.min(RETRIES_SAVED, this.retries + retryShare);
    for (let attempt = 1; !this.isClosed; attempt++) {
      if (await this.send(method, `/${path}/${key}`)) return true;
      if (attempt === attempts || this.retries < 1) break;
      if (retryShare < Infinity) this.retries--;
      const pauseMs = Math.random() * Math.min(backoff.capMs, backoff.baseMs * 2 ** (attempt - 1));
      if (pauseMs > 0) await sleep(pauseMs);
    }
    return false;
  }

  close(): void {
    this.isClosed = true;
    this.agent.destroy();
  }

  private send(method: string, path: string): Promise<boolean> {
    const { agent, port } = this;
    return new Promise((resolve) => {
      const end = (isOk: boolean) => {
        clearTimeout(timer);
        resolve(isOk);
      };
      const outgoing = request({ host: '127.0.0.1', port, method, path, agent }, (response) =>
        response.resume().on('close', () => end(response.complete && response.statusCode === 200)),
      );
      const timer = setTimeout(() => outgoing.destroy(new Error('timeout')), this.settings.timeoutMs);
      outgoing.on('error', () => end(false)).end();
    });
  }
}
