// A small client for the Kubernetes API.
import { readFileSync } from 'node:fs';

const { env } = process;
const host = env.KUBERNETES_SERVICE_HOST;
const port = env.KUBERNETES_SERVICE_PORT;

async function send(method, path, body, type) {
  // The kubelet renews the token in this file.
  const token = readFileSync(env.TOKEN_FILE);
  const url = `https://${host}:${port}${path}`;
  const response = await fetch(url, {
    method,
    headers: {
      Authorization: `Bearer ${token}`,
      'Content-Type': type ?? 'application/json',
    },
    body: JSON.stringify(body),
  });
  if (response.ok) return response;
  const { status } = response;
  const { message } = await response.json()
    .catch(() => ({ message: path }));
  const error = Error(`HTTP ${status}: ${message}`);
  throw Object.assign(error, { status });
}

// Returns undefined if there is no such object.
export async function get(path) {
  try {
    return await (await send('GET', path)).json();
  } catch (error) {
    if (error.status !== 404) throw error;
  }
}

// Creates or updates an object: server-side apply.
export async function apply(path, object) {
  const response = await send(
    'PATCH',
    `${path}/${object.metadata.name}` +
      '?fieldManager=site-controller&force=true',
    object,
    'application/apply-patch+yaml',
  );
  return response.json();
}

// Calls handle(name) for each object that exists,
// and again whenever one changes or is deleted.
export async function watch(path, handle) {
  try {
    for await (const event of readEvents(path)) {
      const { message, metadata } = event.object;
      if (event.type === 'ERROR') throw Error(message);
      enqueue(metadata.name, handle);
    }
  } catch (error) {
    console.error(error.message);
  }
  // Every watch ends at some time. Start again.
  setTimeout(watch, 2000, path, handle);
}

// The response has one line of JSON per event.
async function* readEvents(path) {
  // Version 0 starts with the existing objects.
  const query = '?watch=1&resourceVersion=0';
  const { body } = await send('GET', path + query);
  const utf8 = new TextDecoder();
  let text = '';
  for await (const bytes of body) {
    text += utf8.decode(bytes, { stream: true });
    const lines = text.split('\n');
    text = lines.pop();
    yield* lines.map((line) => JSON.parse(line));
  }
}

// The work queue: one call at a time, with retries.
let queue = Promise.resolve();
const retries = new Map();

function enqueue(name, handle) {
  queue = queue.then(async () => {
    clearTimeout(retries.get(name));
    retries.delete(name);
    try {
      await handle(name);
    } catch (error) {
      const { status, message } = error;
      console.error(status ? message : error);
      const retry = () => enqueue(name, handle);
      retries.set(name, setTimeout(retry, 5000));
    }
  });
}
