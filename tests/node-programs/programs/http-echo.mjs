import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer(async (req, res) => {
  const chunks = [];
  for await (const chunk of req) chunks.push(chunk);
  console.log(
    req.method,
    req.url,
    req.headers['content-type'],
    req.headers['content-length'],
    req.socket.remoteAddress,
  );
  res.end(Buffer.concat(chunks));
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
for (const body of [
  'héllo 世界',
  new URLSearchParams({ a: 'b c' }),
  Uint8Array.of(0, 255, 195),
  undefined,
]) {
  const response = await fetch(`${url}/a b/../c?d=é#e`, { method: 'post', body });
  console.log(Buffer.from(await response.arrayBuffer()).toString('hex'));
}
server.close();
