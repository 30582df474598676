async function post(...parts) {
  const response = await fetch(parts.join('/'), { method: 'POST' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}

export const refund = ({ url, key, value }) => post(url, 'refund', key % 10, 10 + (value % 20));
