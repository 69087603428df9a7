const headers = new Headers({ B: ' 1 ', a: 2 });
headers.append('b', '3');
console.log([...headers], headers.get('none'), headers.has('A'));
const response = Response.json({ a: 1 }, { status: 404 });
console.log(
  response.ok,
  [...response.headers],
  await response.clone().text(),
  await response.json(),
  response.bodyUsed,
);
await response.text().catch((error) => console.log(String(error)));
const request = new Request('http://127.0.0.1:80', { method: 'put', body: 'x' });
console.log(request.url, request.method, await new Request(request).text());
for (const args of [['/path'], ['localhost:3000'], ['http://127.0.0.1', { body: 'x' }]])
  await fetch(...args).catch((error) => console.log(String(error), error.cause?.message));
