import { expect } from 'vitest';
import { blankPacket } from '../../src/host/net/packet.ts';
import { serviceConnectionChart } from '../../src/host/net/service-connection-chart.ts';
import { network } from '../../src/host/net/testing.ts';
import { testScenarios } from './scenarios.ts';

/** A node with the rules of a UDP Service at 10.96.0.10, and a client that always uses one port. */
function setUp() {
  const { stacks, shard } = network(1);
  const { filter } = stacks[0]!;
  const { tables } = filter;
  const comment = 'default/dns:dns';
  const setEndpoint = (ip?: string) => {
    tables.setChain('nat', 'KUBE-SEP-A', [{ comment, target: { type: 'DNAT', to: `${ip}:53` } }]);
    tables.setChain(
      'nat',
      'OUTPUT',
      ip ? [{ destination: '10.96.0.10/32', target: { type: 'jump', chain: 'KUBE-SEP-A' } }] : [],
    );
    tables.setChain(
      'filter',
      'OUTPUT',
      ip ? [] : [{ comment: `${comment} has no endpoints`, target: { type: 'REJECT' } }],
    );
  };
  const pass = (src: string, sport: number, dst: string, dport: number) => {
    const packet = { ...blankPacket(1, 0), protocol: 'udp' as const, src, sport, dst, dport };
    const state = filter.enter('OUTPUT', packet, undefined);
    const verdict = filter.filter('OUTPUT', packet, state, 'eth0');
    if (verdict === 'ACCEPT') filter.leave(packet, state, 'eth0');
    return verdict === 'ACCEPT' ? `${packet.src} > ${packet.dst}` : verdict;
  };
  setEndpoint('10.244.1.2');
  return {
    setEndpoint,
    ask: () => pass('10.0.0.1', 4_000, '10.96.0.10', 53),
    reply: () => pass('10.244.1.2', 53, '10.0.0.1', 4_000),
    wait: (seconds: number) => shard.runUntil(shard.now + seconds * 1_000),
    flush: () => filter.conntrack.delete(() => true),
  };
}

const [first, second] = ['10.0.0.1 > 10.244.1.2', '10.0.0.1 > 10.244.2.2'];

testScenarios(serviceConnectionChart, {
  'a Service without endpoints rejects the first packet'() {
    const { setEndpoint, ask } = setUp();
    setEndpoint();
    expect(ask()).toBe('REJECT');
  },

  'a flow keeps its endpoint for 30 s without a reply, and for 120 s after one'() {
    for (const timeout of [30, 120]) {
      const { setEndpoint, ask, reply, wait } = setUp();
      expect(ask()).toBe(first);
      if (timeout === 120) expect(reply()).toBe('10.96.0.10 > 10.0.0.1');
      setEndpoint('10.244.2.2');
      wait(timeout - 1);
      expect(ask()).toBe(first);
      wait(timeout + 1);
      expect(ask()).toBe(second);
    }
  },

  'a deleted flow gets a new endpoint at once'() {
    for (const isAnswered of [false, true]) {
      const { setEndpoint, ask, reply, flush } = setUp();
      ask();
      if (isAnswered) reply();
      setEndpoint('10.244.2.2');
      flush();
      expect(ask()).toBe(second);
    }
  },
});
