import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer((req, res) => {
  server.close(() => console.log('closed'));
  console.log(server.listening, server.address());
  res.setHeader('Connection', 'close');
  res.on('finish', () => console.log('finished'));
  setTimeout(() => res.end('late'), 20);
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
const [response] = await Promise.all([fetch(url), once(server, 'close')]);
console.log(await response.text());
