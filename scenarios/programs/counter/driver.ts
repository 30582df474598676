export async function read({ url, key }) {
  const response = await fetch(`${url}/items/${key}`);
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}
export async function write({ url, key, value }) {
  const response = await fetch(`${url}/items/${key}`, { method: 'PUT', body: JSON.stringify(value) });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
}
