const http = require('http');
const name = require('os').hostname();

const server = http.createServer((req, res) => {
  const page = `Welcome from ${name}\n`;
  // Answer after 1000 ms, like a slow database.
  setTimeout(() => res.end(page), 1000);
});
server.listen(3000);
console.log('Listening on port 3000');

process.on('SIGTERM', () => {
  process.exit(0);
});
