import { once } from 'node:events';
import http from 'node:http';

function attempt(action) {
  try {
    action();
  } catch (error) {
    console.log(error.name, error.code, error.message);
  }
}
const server = http.createServer((req, res) => {
  attempt(() => res.setHeader('a b', 'c'));
  attempt(() => res.setHeader('a', undefined));
  attempt(() => res.setHeader('a', 'b\n'));
  attempt(() => res.writeHead(42));
  attempt(() => res.write({}));
  res.on('error', (error) => console.log(error.code)).end('first');
  attempt(() => res.setHeader('a', 'b'));
  attempt(() => res.writeHead(200));
  res.end('second');
});
attempt(() => server.listen(70000));
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
attempt(() => http.get('https://127.0.0.1/'));
console.log(await (await fetch(url)).text());
server.close();
