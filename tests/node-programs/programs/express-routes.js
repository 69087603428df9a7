const express = require('express');

const app = express();
app.use((request, response, next) => {
  response.set('X-Seen', `${request.method} ${request.path}`);
  next();
});
app.get('/', (request, response) => response.send('Hello, 世界'));
app.get('/users/:id', ({ params, query, ip, hostname, protocol }, response) =>
  response.json({ params, query, ip, hostname, protocol }),
);
app.get('/old', (request, response) => response.cookie('a', 'b c').redirect(301, '/'));
app.delete('/', (request, response) => response.sendStatus(204));
const router = express.Router();
router.get('/*rest', ({ baseUrl, params }, response) => response.json([baseUrl, params]));
app.use('/api', router);

const server = app.listen(0, '127.0.0.1', async () => {
  const base = `http://127.0.0.1:${server.address().port}`;
  for (const [method, path] of [
    ['GET', '/'],
    ['HEAD', '/'],
    ['DELETE', '/'],
    ['OPTIONS', '/'],
    ['GET', '/users/a%20b?x=1&x=2&y=%C3%A4+z'],
    ['GET', '/old'],
    ['GET', '/api/a/b'],
    ['POST', '/missing'],
  ]) {
    const response = await fetch(base + path, { method, redirect: 'manual' });
    const headers = [...response.headers].filter(([name]) => !/date|connection|alive/.test(name));
    console.log(response.status, headers.join('\n'), await response.text());
  }
  server.close();
});
