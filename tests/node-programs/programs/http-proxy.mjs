import { once } from 'node:events';
import http from 'node:http';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';

const server = http.createServer(async (req, res) => {
  if (req.url === '/') {
    req.pipe(http.request(`${url}/back`, { method: 'PUT', auth: 'a:b' }, (back) => back.pipe(res)));
    return;
  }
  console.log(req.headers.authorization, (await req.toArray()).join(''));
  await pipeline(Readable.from(['x'.repeat(70000), 'y']), res);
  console.log('sent');
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
console.log((await (await fetch(url, { method: 'PUT', body: 'data' })).text()).length);
server.close();
