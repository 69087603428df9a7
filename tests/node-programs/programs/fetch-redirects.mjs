import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer((req, res) => {
  if (req.url === '/end') res.end(req.method);
  else if (req.url === '/loop') res.writeHead(302, { location: 'loop' }).end();
  else res.writeHead(Number(req.url.slice(1)), { location: '/end' }).end();
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
for (const status of [301, 303, 307]) {
  const response = await fetch(`${url}/${status}`, { method: 'POST', body: 'a' });
  console.log(response.redirected, response.url.replace(url, ''), await response.text());
}
console.log((await fetch(`${url}/302`, { redirect: 'manual' })).status);
for (const redirect of ['error', 'follow'])
  await fetch(`${url}/loop`, { redirect }).catch(({ cause }) => console.log(cause.message));
server.close();
