import { once } from 'node:events';
import http from 'node:http';
import { Readable } from 'node:stream';

let open;
const server = http.createServer((req, res) => (open = res).write('one'));
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
for (const wrap of [
  (body) => body,
  (body) => body.pipeThrough(new TextDecoderStream()),
  Readable.fromWeb,
]) {
  for await (const piece of wrap((await fetch(url)).body)) {
    console.log(piece);
    if (!open.writableEnded) open.end('twö');
  }
}
const reader = (await fetch(url)).body.getReader();
console.log((await reader.read()).value);
await Promise.all([reader.cancel(), once(open, 'close')]);
console.log((await reader.read()).done);
server.close().closeAllConnections();
