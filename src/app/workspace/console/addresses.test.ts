import { expect, test } from 'vitest';
import { splitAtAddresses } from './addresses.ts';

const addresses = (text: string): readonly string[] =>
  splitAtAddresses(text).filter((_, index) => index % 2 === 1);

test('splits a text at the addresses that a browser can open', () => {
  expect(splitAtAddresses('Forwarding from 127.0.0.1:8080 -> 80')).toEqual([
    'Forwarding from ',
    '127.0.0.1:8080',
    ' -> 80',
  ]);
  expect(addresses('See http://192.168.56.11:30080/hello?x=1, or "https://k8s.io/docs/".')).toEqual(
    ['http://192.168.56.11:30080/hello?x=1', 'https://k8s.io/docs/'],
  );
  expect(addresses('$ curl localhost:8080/healthz')).toEqual(['localhost:8080/healthz']);
  expect(addresses('web  NodePort  10.104.97.241  <none>  80:30628/TCP  20s')).toEqual([]);
  expect(addresses('Forwarding from [::1]:8080 -> 80; nginx:1.25; 12:30:45')).toEqual([]);
});
