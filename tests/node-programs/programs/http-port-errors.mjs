import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer();
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
const { port } = server.address();
const show = (error) => console.log(error.code, error.syscall, error.message.replace(port, 'PORT'));
show(...(await once(http.createServer().listen(port, '127.0.0.1'), 'error')));
await once(server.close(), 'close');
show(...(await once(http.get(url), 'error')));
const failure = await fetch(url).catch((error) => error);
console.log(String(failure));
show(failure.cause);
server.close(show);
