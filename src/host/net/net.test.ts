import { describe, expect, it } from 'vitest';
import { network, run } from './testing.ts';

describe('TCP between machines', () => {
  it('opens a connection, delivers messages in order, and closes', () => {
    const { machines, log, shard } = network(2);
    const [a, b] = machines;
    run(b!, function* (process, net) {
      net.listen(process, 80, (connection) => ({
        received: (payload) => {
          log(`b got ${String(payload)}`);
          connection.send(`re: ${String(payload)}`);
        },
        closed: (reason) => log(`b closed ${reason}`),
      }));
      yield* forever();
    });
    run(a!, function* (process, net) {
      const connection = net.connect(
        process,
        { ip: b!.description.ip, port: 80 },
        {
          opened: (c) => {
            log('a opened');
            c.send('one');
            c.send('two');
          },
          received: (payload, c) => {
            log(`a got ${String(payload)}`);
            if (payload === 're: two') c.close();
          },
        },
        { detail: 'brief' },
      );
      void connection;
      yield* forever();
    });
    shard.runUntil(10_000);
    expect(log.lines).toEqual([
      '0.5 a opened',
      '0.75 b got one',
      '0.75 b got two',
      '1 a got re: one',
      '1 a got re: two',
      '1.25 b closed closed',
    ]);
  });

  // Like Raft's heartbeats: a message is sent at the same time as each probe, and is dropped
  // because of the gap.
  it('retransmits lost messages while new ones keep being sent', () => {
    const { machines, stacks, shard } = network(2);
    const [a, b] = machines;
    const got: unknown[] = [];
    run(b!, function* (process, net) {
      net.listen(process, 80, () => ({ received: (payload) => void got.push(payload) }));
      yield* forever();
    });
    run(a!, function* (process, net) {
      const to = { ip: b!.description.ip, port: 80 };
      const connection = net.connect(process, to, { received() {} }, { detail: 'brief' });
      for (let count = 0; ; count++) {
        yield { op: 'sleep', ms: 100 };
        connection.send(count);
      }
    });
    shard.runUntil(2_050);
    stacks[1]!.nic.cut(true);
    shard.runUntil(2_750);
    stacks[1]!.nic.cut(false);
    shard.runUntil(6_050);
    expect(got).toEqual(Array.from({ length: 60 }, (_, count) => count));
  });

  // The retransmission timeout doubled with every probe, even an answered one: after a minute of
  // one-way traffic, a cut of two seconds stalled the connection for another minute.
  it('retransmits within seconds after a long time of one-way traffic', () => {
    const { machines, stacks, shard } = network(2);
    const [a, b] = machines;
    let received = 0;
    run(b!, function* (process, net) {
      net.listen(process, 80, () => ({ received: () => void (received += 1) }));
      yield* forever();
    });
    run(a!, function* (process, net) {
      const to = { ip: b!.description.ip, port: 80 };
      const connection = net.connect(process, to, { received() {} }, { detail: 'brief' });
      for (;;) {
        yield { op: 'sleep', ms: 500 };
        connection.send('data');
      }
    });
    shard.runUntil(64_250);
    stacks[1]!.nic.cut(true);
    shard.runUntil(66_250);
    stacks[1]!.nic.cut(false);
    shard.runUntil(72_250);
    expect(received).toBe(144);
  });
});

function* forever() {
  yield { op: 'sleep', ms: 1e9 };
}
