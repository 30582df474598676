async function post(...parts) {
  const response = await fetch(parts.join('/'), { method: 'POST' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}

export const pay = ({ url, key, value, id }) =>
  post(url, 'transfer', encodeURIComponent(id), key % 4, (key + 1 + (value % 3)) % 4, 1 + (value % 40));
