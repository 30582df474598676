/** Performs the operations of a client over HTTP. An exception means that the outcome is unknown. */
interface Operation {
  readonly url: string;
  readonly key: number;
  readonly value: number | null;
}

export async function read({ url, key }: Operation) {
  const response = await fetch(`${url}/items/${key}`);
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}

export async function write({ url, key, value }: Operation) {
  const response = await fetch(`${url}/items/${key}`, { method: 'PUT', body: JSON.stringify(value) });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
}
