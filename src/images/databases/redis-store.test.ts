import { expect, test } from 'vitest';
import { RedisStore } from './redis-store.ts';

/** Runs commands and returns the last reply. A number lets so many milliseconds pass. */
function lastReply(script: string): string {
  let clock = 0;
  const store = new RedisStore(() => clock);
  let reply = '';
  for (const step of script.split('; ')) {
    if (/^\d+$/.test(step)) clock += Number(step);
    else reply = store.run(step.split(' '));
  }
  return reply;
}

test.each([
  ['set k v EX 10; 3000; ttl k', '(integer) 7'],
  ['set k v px 500; 499; get k', '"v"'],
  ['set k v px 500; 500; get k', '(nil)'],
  ['setex k 5 1; incr k; pttl k', '(integer) 5000'],
  ['setex k 5 v; set k w; ttl k', '(integer) -1'],
  ['setex k 5 v; set k w keepttl; ttl k', '(integer) 5'],
  ['rpush k a; expire k 1; 1000; ttl k', '(integer) -2'],
  ['setex k 1 v; persist k; 2000; exists k k', '(integer) 2'],
  ['set k v; set k w nx; get k', '"v"'],
  ['set k v xx', '(nil)'],
  ['set k v nx xx', '(error) ERR syntax error'],
  ['set k v ex 0', "(error) ERR invalid expire time in 'set' command"],
  ['set k', "(error) ERR wrong number of arguments for 'set' command"],
  ['mset ab 1 cd 2; keys a*', '1) "ab"'],
])('%s replies %s', (script, reply) => {
  expect(lastReply(script)).toBe(reply);
});

test('a key that expires while the server is down is not loaded', () => {
  const before = new RedisStore(() => 0);
  before.run(['setex', 'short', '1', 'v']);
  before.run(['setex', 'long', '9', 'v']);
  const after = new RedisStore(() => 2000);
  expect(after.replace(before.copy())).toBe(1);
  expect(after.run(['ttl', 'long'])).toBe('(integer) 7');
});
