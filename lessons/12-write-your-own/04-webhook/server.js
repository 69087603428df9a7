const fs = require('fs');
const https = require('https');
const check = require('./check.js');

async function review(req, res) {
  let body = '';
  for await (const chunk of req) body += chunk;
  const { apiVersion, kind, request } =
    JSON.parse(body);
  const message = check(request.object);
  console.log(message || 'allowed');
  const response = {
    uid: request.uid,
    allowed: !message,
    status: { message },
  };
  const answer = { apiVersion, kind, response };
  res.setHeader('Content-Type', 'application/json');
  res.end(JSON.stringify(answer));
}

const tls = {
  cert: fs.readFileSync('/tls/tls.crt'),
  key: fs.readFileSync('/tls/tls.key'),
};
const server = https.createServer(tls, (req, res) =>
  review(req, res).catch((error) => {
    console.error(error);
    res.writeHead(500).end();
  }),
);
server.listen(8443);
process.on('SIGTERM', () => {
  setTimeout(() => server.close(), 2000);
});
