async function post(...parts) {
  const response = await fetch(parts.join('/'), { method: 'POST' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}

export const submit = ({ url, key }) => post(url, 'submit', key);
