/** The driver for `server.mjs`. */

async function send(url, init) {
  const response = await fetch(url, init);
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}

export const read = ({ url, key }) => send(`${url}/items/${key}`);
export const write = ({ url, key, value }) =>
  send(`${url}/items/${key}`, { method: 'PUT', body: JSON.stringify(value) });
