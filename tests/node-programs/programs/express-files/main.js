const path = require('node:path');
const express = require('express');

const root = path.join(__dirname, 'public');
const app = express();
app.use('/site', express.static(root));
app.get('/page', (request, response) => response.sendFile('index.html', { root }));
app.get('/save', (request, response) => response.download('index.html', 'a.html', { root }));

const server = app.listen(0, '127.0.0.1', async () => {
  async function get(url, headers = {}) {
    const base = `http://127.0.0.1:${server.address().port}`;
    const response = await fetch(base + url, { headers });
    const names = ['type', 'length', 'range', 'disposition'];
    const values = names.map((name) => response.headers.get(`content-${name}`));
    console.log(url, response.status, values, await response.text());
    return response.headers.get('etag');
  }
  for (const url of ['/site', '/site/index.html', '/site/missing.css', '/save']) await get(url);
  await get('/page', { 'If-None-Match': await get('/page'), 'Cache-Control': 'max-age=0' });
  await get('/page', { Range: 'bytes=1-2' });
  server.close();
});
