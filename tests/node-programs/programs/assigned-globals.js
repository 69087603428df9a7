const http = require('http');

const server = http.createServer((request, response) => {
  const { address, family } = request.socket.address();
  response.end(`${address} ${family} ${request.headers.connection}`);
});
server.listen(0, '127.0.0.1', () => {
  Object.assign(globalThis, {
    URL: `http://127.0.0.1:${server.address().port}`,
    process: (data) => console.log(String(data)),
    performance: 'good',
  });
  http.get(URL, { agent: false }, (response) => {
    response.on('data', process).on('end', () => server.close());
  });
});
