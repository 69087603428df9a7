import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer((req, res) => {
  res.sendDate = false;
  res.setHeader('Set-Cookie', ['a=1', 'b=2']).setHeader('X-Count', 3);
  if (req.url === '/teapot') res.writeHead(418, { 'x-tea': 'green' });
  if (req.url === '/empty') res.statusCode = 204;
  res.end('é');
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
for (const path of ['/', '/teapot', '/empty']) {
  const [res] = await once(http.get(url + path), 'response');
  console.log(res.statusCode, res.statusMessage, res.headers, String(await res.toArray()));
}
console.log((await fetch(url, { method: 'HEAD' })).body);
server.close();
