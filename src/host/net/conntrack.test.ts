import { expect, it } from 'vitest';
import type { Site } from '../../kernel/index.ts';
import { Conntrack, tupleOf } from './conntrack.ts';
import { blankPacket } from './packet.ts';

it('a new flow survives the sweep that adding it triggers', () => {
  const conntrack = new Conntrack({ now: 5 } as Site);
  for (let sport = 1; sport <= 2_100; sport++) {
    const packet = { ...blankPacket(sport, 0), src: '10.0.0.1', sport, dst: '10.0.0.2', dport: 80 };
    const flow = conntrack.add(packet, tupleOf(packet));
    conntrack.touch(flow, packet, false);
    expect(conntrack.find(packet)?.flow, `of port ${sport}`).toBe(flow);
  }
});
