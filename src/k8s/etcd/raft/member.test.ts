/** Tests Raft with a network and disks that are far less reliable than a simulated cluster's. */
import { describe, expect, it } from 'vitest';
import { SeededRandom, assert } from '../../../kernel/index.ts';
import { RaftLog } from './log.ts';
import type { MessageBody, Configuration, Entry, Message } from './messages.ts';
import { Raft } from './member.ts';
import type { DiskWrite } from './state.ts';

const ids = ['a', 'b', 'c', 'd', 'e'];
const founders: Configuration = { voters: ['a', 'b', 'c'], learners: ['d'] };

function newMember(id: string, hasPreVote = true): Raft {
  const durable = { term: 1, vote: '', log: new RaftLog({ index: 1, term: 1 }), applied: 1 };
  return new Raft({ id, electionTicks: 5, hasPreVote }, durable, founders);
}

/** Adds a non-member as a learner, promotes a learner, or removes a voter if two remain. */
function nextConfiguration({ voters, learners }: Configuration, id: string): Configuration {
  const without = (all: readonly string[]) => all.filter((other) => other !== id);
  if (learners.includes(id)) return { voters: [...voters, id], learners: without(learners) };
  if (!voters.includes(id)) return { voters, learners: [...learners, id] };
  return { voters: voters.length > 2 ? without(voters) : voters, learners };
}

/** Five members. Raft's safety properties are checked after every step. */
class Group {
  readonly random: SeededRandom;
  readonly members: Map<string, Raft>;
  readonly wire: Message[] = [];
  readonly cut = new Set<string>();
  readonly committed: Entry[] = [];
  readonly leaders = new Map<number, string>();
  readonly seen = { reads: 0, snapshots: 0, changes: 0 };
  private readonly writes = new Map<string, DiskWrite>();

  constructor(seed: number, hasPreVote = true) {
    this.random = new SeededRandom(seed, 'raft');
    this.members = new Map(ids.map((id) => [id, newMember(id, hasPreVote)]));
  }

  get leader(): Raft | undefined {
    return [...this.members.values()].find(
      ({ id, role }) => role === 'leader' && !this.cut.has(id),
    );
  }

  /** Runs ticks, and delivers every deliverable message in each. */
  run(ticks: number): this {
    for (let i = 0; i < ticks; i++) {
      for (const raft of this.members.values()) {
        raft.tick(this.random);
        this.work(raft);
        while (this.wire.length + this.writes.size > 0) {
          for (const each of this.members.values()) this.sync(each);
          for (const message of this.wire.splice(0)) this.deliver(message);
        }
      }
    }
    return this;
  }

  /** Performs one random action. Messages are reordered, lost and duplicated. */
  randomStep(): void {
    const { random, wire } = this;
    const id = random.pick(ids);
    const raft = this.members.get(id)!;
    const roll = random.below(1_000);
    const at = random.below(wire.length);
    if (roll < 600) this.deliver(wire.splice(at, 1)[0]);
    else if (roll < 620) this.deliver(wire[at]);
    else if (roll < 650) wire.splice(at, 1);
    else if (roll < 800) this.sync(raft);
    else if (roll < 935) raft.tick(random);
    else if (roll < 960) raft.propose({ data: random.next() });
    // A read's ID is the index that it must see.
    else if (roll < 975) raft.requestRead(String(this.committed.length - 1));
    else if (roll < 982) raft.propose({ data: random.pick(ids), isConfChange: true });
    else if (roll < 986) raft.log.compact(raft.durable.applied);
    else if (roll < 990) raft.handOverTo(random.pick(ids));
    else if (roll < 993) this.cut.add(id);
    else if (roll < 996) this.cut.clear();
    else {
      this.writes.delete(id);
      this.members.set(id, new Raft(raft, raft.durable, raft.configuration));
    }
    this.work(this.members.get(id)!);
  }

  private deliver(message: Message | undefined): void {
    if (message === undefined || this.cut.has(message.from) !== this.cut.has(message.to)) return;
    const raft = this.members.get(message.to)!;
    raft.receive(message);
    this.work(raft);
  }

  private sync(raft: Raft): void {
    const write = this.writes.get(raft.id);
    if (write === undefined) return;
    this.writes.delete(raft.id);
    raft.confirmWrite(write);
    this.wire.push(...write.messages);
    this.work(raft);
  }

  private work(raft: Raft): void {
    const { id, role, term } = raft;
    if (role === 'leader') {
      assert((this.leaders.get(term) ?? id) === id, 'a term has one leader:', term);
      this.leaders.set(term, id);
    }
    for (let entry = raft.takeCommitted(); entry; entry = raft.takeCommitted()) {
      assert(
        (this.committed[entry.index] ??= entry) === entry,
        'all commit the same:',
        entry.index,
      );
      if (!entry.isConfChange) continue;
      raft.setConfiguration(nextConfiguration(raft.configuration, entry.data as string));
      this.seen.changes += 1;
    }
    for (const notice of raft.notices.splice(0)) {
      assert(notice.type !== 'log' || notice.level !== 'panic', 'nobody panics');
      if (notice.type === 'snapshot-wanted') raft.provideSnapshot(notice.by, undefined);
      if (notice.type === 'restore') this.seen.snapshots += 1;
      if (notice.type !== 'read') continue;
      assert(notice.index >= Number(notice.read), 'a read is not stale:', notice.read);
      this.seen.reads += 1;
    }
    if (this.writes.has(id)) return;
    const { messages, write } = raft.takeOutput();
    this.wire.push(...messages);
    if (write !== undefined) this.writes.set(id, write);
  }
}

describe('Raft', () => {
  it('keeps its safety properties under random faults', { timeout: 600_000 }, () => {
    const seeds = Number(process.env['SEEDS'] ?? 150);
    const groups = Array.from({ length: seeds }, (_, seed) => {
      const group = new Group(seed, seed % 3 > 0);
      expect(() => {
        for (let i = 0; i < 5_000; i++) group.randomStep();
      }, `seed ${seed}`).not.toThrow();
      return { ...group.seen, terms: group.leaders.size };
    });
    // Safety holds trivially if nothing happens, so check that enough did.
    for (const what of ['reads', 'snapshots', 'changes', 'terms'] as const) {
      expect(
        groups.reduce((sum, seen) => sum + seen[what], 0),
        what,
      ).toBeGreaterThan(seeds);
    }
  });

  it.each([
    [true, 'does not unseat the leader'],
    [false, 'does'],
  ])('pre-vote %s: a partitioned follower %s', (hasPreVote) => {
    const group = new Group(1, hasPreVote).run(20);
    const { id, term } = group.leader!;
    group.cut.add(id === 'a' ? 'b' : 'a');
    group.run(50).cut.clear();
    expect(group.run(30).leader!.term === term).toBe(hasPreVote);
  });

  it('a leader partitioned with only a learner commits nothing, steps down and is overwritten', () => {
    const group = new Group(1).run(20);
    const old = group.leader!;
    group.cut.add(old.id).add('d');
    old.propose({ data: 'lost' });
    group.run(20).leader!.propose({ data: 'kept' });
    expect(old.role).toBe('pre-candidate');
    group.cut.clear();
    expect(group.run(5).committed.flatMap(({ data }) => data ?? [])).toEqual(['kept']);
    expect(old.log.last).toBe(group.leader!.log.last);
  });

  it('commits an entry of an earlier term only with an entry of the current term', () => {
    const raft = newMember('a');
    const receive = (term: number, body: MessageBody) =>
      raft.receive({ from: 'b', to: 'a', term, body });
    const entries = [{ index: 2, term: 2, data: 'old' }];
    receive(2, { type: 'MsgApp', after: { index: 1, term: 1 }, entries, commit: 1 });
    receive(2, { type: 'MsgTimeoutNow' });
    receive(3, { type: 'MsgVoteResp', isRejected: false });
    raft.confirmWrite(raft.takeOutput().write!);
    receive(3, { type: 'MsgAppResp', index: 2, isRejected: false });
    expect(raft.commit).toBe(1);
    receive(3, { type: 'MsgAppResp', index: 3, isRejected: false });
    expect(raft.commit).toBe(3);
  });

  it('a candidate ignores MsgTimeoutNow', () => {
    const raft = newMember('a');
    const timeoutNow = (term: number) =>
      raft.receive({ from: 'b', to: 'a', term, body: { type: 'MsgTimeoutNow' } });
    timeoutNow(1);
    timeoutNow(2);
    expect([raft.role, raft.term]).toEqual(['candidate', 2]);
  });

  it.each([
    [false, 'candidate'],
    [true, 'follower'],
  ])('only an unapplied membership change delays an election: %s', (isConfChange, role) => {
    const raft = newMember('a');
    const entries = [{ index: 2, term: 1, data: 'x', isConfChange }];
    const append = { type: 'MsgApp', after: { index: 1, term: 1 }, entries, commit: 2 } as const;
    raft.receive({ from: 'b', to: 'a', term: 1, body: append });
    raft.receive({ from: 'b', to: 'a', term: 1, body: { type: 'MsgTimeoutNow' } });
    expect(raft.role).toBe(role);
  });

  it('a leader aborts the transfer to a member that is removed', () => {
    const leader = new Group(1).run(20).leader!;
    const target = founders.voters.find((id) => id !== leader.id)!;
    leader.handOverTo(target);
    expect(leader.propose({ data: 'x' })).toBe(false);
    leader.setConfiguration(nextConfiguration(founders, target));
    expect(leader.propose({ data: 'x' })).toBe(true);
  });
});
