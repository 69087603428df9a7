import { expect, it } from 'vitest';
import { matchesCommand, normalizeCommand } from './command-meaning.ts';

const meaningOf = (line) => normalizeCommand(line.split(' '));

it.each([
  ['ip neighbour show dev flannel.1', 'ip neigh', true],
  ['ip -4 n', 'ip neighbor', true],
  ['ip r', 'ip route', true],
  ['ip -br l', 'ip link', true],
  ['ip a', 'ip address', true],
  ['ip rule', 'ip route', false],
  ['ip netns', 'ip neigh', false],
  ['ip', 'ip addr', false],
])('“%s” matches “%s”: %s', (typed, wanted, expected) => {
  expect(matchesCommand(meaningOf(typed), meaningOf(wanted))).toBe(expected);
});
