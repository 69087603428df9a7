import { expect, it } from 'vitest';
import { nameOf } from '../../locales/phrases.ts';

it.each([
  ['web-65d846d465-mq74w', '…mq74w'],
  ['web-65d846d465-24567', '…24567'],
  ['cassandra-1', 'cassandra-1'],
])('calls the Pod %s "%s"', (name, shown) => {
  expect(nameOf({ kind: 'Pod', key: 'uid', name, isGenerated: true })).toBe(shown);
});
