/** The driver for all programs in this folder. They respond 503 only if a request had no effect. */
interface Operation {
  readonly url: string;
  readonly key: number;
  readonly value: unknown;
  readonly id: string;
  fail(reason: string): never;
}

async function send(method: string, { url, key, value, id, fail }: Operation): Promise<Response> {
  const body = method === 'GET' ? null : JSON.stringify(value);
  const response = await fetch(`${url}/items/${key}`, { method, body, headers: { 'idempotency-key': id } });
  if (response.status === 503) fail('unavailable');
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response;
}

export const read = async (operation: Operation) => (await send('GET', operation)).json();
export const write = async (operation: Operation) => void (await send('PUT', operation));
export const add = async (operation: Operation) => void (await send('POST', operation));
