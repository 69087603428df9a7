import { expect, it } from 'vitest';
import { reachOf } from './link-reach.ts';

const hosts = {
  computer:
    'localhost:5173 LOCALHOST. app.localhost 127.0.0.1 127.8.9.1 0.0.0.0 [::1] [::ffff:127.0.0.1]',
  network:
    '10.1.2.3 172.16.0.1 172.31.9.9 192.168.1.20:8080 169.254.1.1 100.64.0.1 [fd00::1] [fe80::1] mac.local teacher-pc lab.internal',
  internet:
    'example.org localhost.example.org 127.example.org 10.0.0.1.example.org 172.32.0.1 172.15.0.1 192.169.1.1 100.128.0.1 [2001:db8::1] mylocal.org',
};

it.each(
  Object.entries(hosts).flatMap(([reach, all]) => all.split(' ').map((host) => [host, reach])),
)('a link to %s reaches the %s', (host, reach) => {
  expect(reachOf(new URL(`http://${host}/`))).toBe(reach);
});

it('a link to a file works only on this computer', () => {
  expect(reachOf(new URL('file:///home/kim/index.html'))).toBe('computer');
});
