import { expect, it } from 'vitest';
import { podRules } from './pod-rules.ts';

const placed = (...containers) => ({ spec: { containers } });
const redis = (line) => placed({ image: 'redis:7', ...(line && { command: ['sh', '-c', line] }) });

it.each([
  ['', 'mkdir /a; exec /usr/local/bin/redis-server --dir /a', []],
  ['until nslookup db; do sleep 2; done', 'until nslookup store; do sleep 1; done', []],
  ['', 'sleep infinity', ['command']],
  ['nslookup db', 'echo nslookup', ['command']],
])('apart from arguments, changing %j to %j loses %j', (before, after, lost) => {
  expect(podRules.program(redis(before), redis(after))).toEqual(lost);
  expect(podRules.arguments(redis(before), redis(after))).toHaveLength(1 - lost.length);
});

it("a new container does not hide another one's changed command", () => {
  const after = placed({ image: 'redis:7', command: ['sleep', '9'] }, { image: 'nginx' });
  expect(podRules.program(redis(''), after)).toEqual(['command']);
});

it.each([
  [[], ['NET_ADMIN']],
  [['ALL'], ['CHOWN', 'NET_ADMIN']],
])('a container that dropped %j gains %j', (drop, gained) => {
  const adding = (...add) => placed({ securityContext: { capabilities: { drop, add } } });
  expect(podRules['security-context'](adding(), adding('CHOWN', 'NET_ADMIN'))).toEqual(gained);
});
