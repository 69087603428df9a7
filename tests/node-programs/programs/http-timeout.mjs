import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer();
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
const request = http.get(url, { timeout: 20 });
await Promise.all([once(request, 'timeout'), once(server, 'request')]);
console.log((await once(request.destroy(new Error('too slow')), 'error'))[0].message);
server.setTimeout(20);
console.log((await once(http.get(url), 'error'))[0].code);
server.close();
