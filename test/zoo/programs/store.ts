/** A client of the modelled store `db`, shared by the programs in this folder. */
export class StoreError extends Error {
  constructor(readonly status: number) {
    super(`the store responded ${status}`);
  }
}

export async function get<T>(key: string): Promise<T | null> {
  const response = await fetch(`http://db/${key}`);
  if (!response.ok) throw new StoreError(response.status);
  return (await response.json()) as T | null;
}

export async function put(key: string, value: unknown, signal: AbortSignal | null = null): Promise<void> {
  const response = await fetch(`http://db/${key}`, { method: 'PUT', body: JSON.stringify(value), signal });
  if (!response.ok) throw new StoreError(response.status);
}

/** Returns false if the key does not have the expected value. */
export async function cas(key: string, expected: unknown, next: unknown): Promise<boolean> {
  const body = JSON.stringify([expected, next]);
  const response = await fetch(`http://db/${key}?op=cas`, { method: 'POST', body });
  if (!response.ok && response.status !== 409) throw new StoreError(response.status);
  return response.ok;
}

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
