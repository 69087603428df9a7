import { once } from 'node:events';
import http from 'node:http';

// The garbage starts collections while a handler runs.
const server = http.createServer((req, res) => {
  const garbage = { bytes: new ArrayBuffer(300_000) };
  garbage.self = garbage;
  res.end('x');
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
let text = '';
while (text.length < 60) text += await (await fetch(url)).text();
console.log(text);
server.close();
