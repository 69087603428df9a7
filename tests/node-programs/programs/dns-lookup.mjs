import dns from 'node:dns';
import { lookup } from 'node:dns/promises';
import { promisify } from 'node:util';

console.log(await lookup('localhost', 4), await lookup('127.0.0.2', { all: true }));
console.log(await promisify(dns.lookup)('127.0.0.1'));
dns.lookup('localhost', { family: 4 }, console.log);
