import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer((req, res) =>
  req.url === '/' ? req.socket.destroy() : res.write('a'),
);
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
const [error] = await once(http.get(url), 'error');
console.log(error.code, error.message);
await fetch(url).catch(({ cause }) => console.log(cause.code, cause.message));
const response = await fetch(`${url}/half`);
server.closeAllConnections();
await response.text().catch((problem) => console.log(String(problem), problem.cause.code));
const [res] = await once(http.get(`${url}/half`), 'response');
server.close().closeAllConnections();
await res.toArray().catch((problem) => console.log(problem.code, problem.message, res.complete));
