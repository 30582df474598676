async function post(...parts) {
  const response = await fetch(parts.join('/'), { method: 'POST' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}

export const subscribe = ({ url, key }) => post(url, 'subscribe', key);
export const notify = ({ url, key, value }) => post(url, 'notify', key, value);
export const unsubscribe = ({ url, key }) => post(url, 'unsubscribe', key);
