import express, { json, Router } from 'express';

const app = express();
app.set('env', 'production');
app.use(json({ limit: '1kb' }), express.urlencoded({ extended: true }), express.text());
app.use(Router().post('/', (request, response) => response.status(201).json([request.body])));
// oxlint-disable-next-line no-async-endpoint-handlers -- express 5 must handle the rejection
app.post('/rejected', async (request, response, next) => {
  const error = new Error('no database');
  // Only express 4 has `del`. It does not handle a rejected promise.
  if (app.del) return next(error);
  throw error;
});
app.post('/unhandled', (request) => request.missing.field);
app.use((error, request, response, next) =>
  error instanceof TypeError
    ? next(error)
    : response.status(error.status ?? 503).send(error.type ?? error.message),
);

const server = app.listen(0, '127.0.0.1', async () => {
  const base = `http://127.0.0.1:${server.address().port}`;
  for (const [path, type, body] of [
    ['/', 'application/json', '{"name":"Zoë"}'],
    ['/', 'application/json', '{name'],
    ['/', 'application/json', JSON.stringify(['x'.repeat(2000)])],
    ['/', 'application/x-www-form-urlencoded', 'a[b]=1&c=x+y'],
    ['/', 'text/plain; charset=latin1', Buffer.from([0x61, 0xe4])],
    ['/', 'image/png', 'unread'],
    ['/rejected', 'text/plain', ''],
    ['/unhandled', 'text/plain', ''],
  ]) {
    const headers = { 'Content-Type': type };
    const response = await fetch(base + path, { method: 'POST', headers, body });
    console.log(response.status, await response.text());
  }
  server.close();
});
