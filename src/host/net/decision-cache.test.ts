import { expect, it } from 'vitest';
import { SeededRandom, type Site } from '../../kernel/index.ts';
import { Links } from './links.ts';
import { Netfilter } from './netfilter.ts';
import { blankPacket } from './packet.ts';
import type { IptablesRule } from './rule.ts';

/** Returns a namespace's links, and functions to set one DROP rule and to send a packet. */
function setUp() {
  const links = new Links(() => undefined);
  const random = new SeededRandom(1, 'rules');
  const site = { now: 0, randomFor: () => random } as Site;
  const filter = new Netfilter(site, links, () => undefined);
  const drop = (match: Omit<IptablesRule, 'target'>) =>
    filter.tables.setChain('filter', 'OUTPUT', [{ ...match, target: { type: 'DROP' } }]);
  const admits = (dport = 80) =>
    filter.admits('OUTPUT', { ...blankPacket(1, 0), src: '10.0.0.1', dst: '10.0.0.2', dport });
  return { links, drop, admits };
}

it('a new rule applies to the next packet, and only to its own port', () => {
  const { drop, admits } = setUp();
  expect(admits(80)).toBe(true);
  drop({ destinationPort: 80 });
  expect([admits(81), admits(80), admits(81)]).toEqual([true, false, true]);
});

it('a new address applies to the next packet', () => {
  const { links, drop, admits } = setUp();
  drop({ isToLocal: true });
  expect(admits()).toBe(true);
  links.addAddress('lo', '10.0.0.2', 32);
  expect(admits()).toBe(false);
});

it('a random rule decides anew for each packet', () => {
  const { drop, admits } = setUp();
  drop({ probability: 0.5 });
  expect(new Set(Array.from({ length: 20 }, () => admits())).size).toBe(2);
});
