import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer((req, res) => req.url === '/body' && res.flushHeaders());
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
const show = (error) => console.log(error.name, error.message);
const controller = new AbortController();
const [response, [, res]] = await Promise.all([
  fetch(`${url}/body`, { signal: controller.signal }),
  once(server, 'request'),
]);
const reading = response.text().catch(show);
controller.abort();
await Promise.all([reading, once(res, 'close')]);
await fetch(url, { signal: controller.signal }).catch(show);
await fetch(url, { signal: AbortSignal.timeout(20) }).catch(show);
server.close().closeAllConnections();
