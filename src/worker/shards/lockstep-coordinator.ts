/**
 * Runs a world whose shards are in workers. The shards run time windows in lockstep and exchange
 * messages between windows. The history is the same as with a single shard.
 */
import {
  type ShardMessage,
  type Ms,
  type Shard,
  type TraceSink,
  assert,
  timeResolution,
  historyHash,
  shardRunLimits,
} from '../../kernel/index.ts';
import type { FromShard, Port, ToShard } from './lockstep-protocol.ts';
import type { TimedInput } from '../protocol.ts';

/** The coordinator's interface to a shard, in this thread or another. */
export interface ShardRunner {
  /** When its next event is due. */
  readonly nextAt: Ms;
  /** The time of its last event. */
  readonly now: Ms;
  /** Whether its last window ended early because of an interesting event. */
  readonly isStopped: boolean;
  window(
    limit: Ms,
    inbox: readonly ShardMessage[],
    stops: boolean,
  ): Promise<readonly ShardMessage[]>;
  enter(input: TimedInput): Promise<void>;
  hashes(): Promise<Readonly<Record<string, string>>>;
  /** Closes the shard. Pending requests are rejected. */
  close(): void;
}

/** A shard in this thread. */
export class LocalShardRunner implements ShardRunner {
  isStopped = false;
  private readonly shard: Shard;
  private readonly take: (input: TimedInput) => void;
  private readonly hasInterest: () => boolean;

  /** @param hasInterest returns whether an interesting event happened since the last call. */
  constructor(shard: Shard, take: (input: TimedInput) => void, hasInterest: () => boolean) {
    this.shard = shard;
    this.take = take;
    this.hasInterest = hasInterest;
  }

  get nextAt(): Ms {
    return this.shard.queue.nextAt;
  }

  get now(): Ms {
    return this.shard.now;
  }

  async window(
    limit: Ms,
    inbox: readonly ShardMessage[],
    stops: boolean,
  ): Promise<readonly ShardMessage[]> {
    this.shard.accept(inbox);
    this.isStopped = false;
    const stop = () => (this.isStopped ||= this.hasInterest());
    this.hasInterest();
    return this.shard.run(limit, stops ? stop : undefined);
  }

  async enter(input: TimedInput): Promise<void> {
    this.take(input);
  }

  async hashes(): Promise<Readonly<Record<string, string>>> {
    return this.shard.hashes;
  }

  close(): void {}
}

/** A shard in a worker, at the other end of a port. */
export class RemoteShardRunner implements ShardRunner {
  nextAt: Ms;
  now: Ms = 0;
  isStopped = false;
  private readonly port: Port;
  private readonly sink: TraceSink;
  private readonly waiting: {
    readonly resolve: (answer: FromShard) => void;
    readonly reject: (error: Error) => void;
  }[] = [];

  /** @param nextAt when its first event is due, as returned by `narrow`. */
  constructor(port: Port, nextAt: Ms, sink: TraceSink) {
    this.port = port;
    this.nextAt = nextAt;
    this.sink = sink;
    port.onmessage = ({ data }) => {
      const answer = data as FromShard;
      const next = this.waiting.shift();
      if (answer.type === 'crash') next?.reject(new Error(answer.message));
      else next?.resolve(answer);
    };
  }

  async window(
    limit: Ms,
    inbox: readonly ShardMessage[],
    stops: boolean,
  ): Promise<readonly ShardMessage[]> {
    const answer = await this.request({ type: 'window', limit, inbox, stops });
    assert(answer.type === 'window', 'expected a window reply from the shard, got', answer.type);
    this.nextAt = answer.nextAt;
    this.now = answer.now;
    this.isStopped = answer.isStopped;
    for (const entry of answer.trace) this.sink(entry);
    return answer.sent;
  }

  async enter(input: TimedInput): Promise<void> {
    const answer = await this.request({ type: 'input', input });
    assert(answer.type === 'input', 'expected an input reply from the shard, got', answer.type);
    this.nextAt = answer.nextAt;
  }

  async hashes(): Promise<Readonly<Record<string, string>>> {
    const answer = await this.request({ type: 'hashes' });
    assert(answer.type === 'hashes', 'expected a hashes reply from the shard, got', answer.type);
    return answer.hashes;
  }

  close(reason = new Error('the shard was closed')): void {
    this.port.onmessage = null;
    for (const { reject } of this.waiting.splice(0)) reject(reason);
  }

  private request(message: ToShard): Promise<FromShard> {
    return new Promise((resolve, reject) => {
      this.waiting.push({ resolve, reject });
      this.port.postMessage(message);
    });
  }
}

/** Conditions that stop the coordinator before the target time. */
export interface StopConditions {
  /** Stop right after an interesting event. */
  readonly stopsAtInterest: boolean;
  isOver(): boolean;
}

const neverStop: StopConditions = { stopsAtInterest: false, isOver: () => false };

export class LockstepCoordinator {
  private readonly members: readonly ShardRunner[];
  private readonly lookahead: Ms;
  /** For each site, the index of the shard that runs it. */
  private readonly shardOfSite: readonly number[];
  private readonly inboxes: ShardMessage[][];

  constructor(members: readonly ShardRunner[], shardOfSite: readonly number[], lookahead: Ms) {
    this.members = members;
    this.shardOfSite = shardOfSite;
    this.lookahead = lookahead;
    this.inboxes = members.map(() => []);
  }

  /** The time of the next event in any shard. All earlier events have run. */
  get nextAt(): Ms {
    return Math.min(...this.members.map((member, i) => this.nextOf(member, i)));
  }

  /** The time of the latest event that any shard has run. */
  get reached(): Ms {
    return Math.max(...this.members.map(({ now }) => now));
  }

  /** Enters an input at a time that no shard has reached yet. */
  async enter(input: TimedInput): Promise<void> {
    await Promise.all(this.members.map((member) => member.enter(input)));
  }

  /** Runs all events up to and including `until`. */
  async runUntil(until: Ms): Promise<void> {
    await this.runBefore(until + timeResolution, neverStop);
  }

  /** Runs all events before `end`, unless a stop condition holds. */
  async runBefore(end: Ms, { stopsAtInterest, isOver }: StopConditions): Promise<void> {
    for (;;) {
      const nextAt = this.members.map((member, i) => this.nextOf(member, i));
      if (Math.min(...nextAt) >= end || isOver()) return;
      const bounds = shardRunLimits(nextAt, this.lookahead, end - timeResolution);
      const taking = this.members.filter((_, i) => (nextAt[i] as Ms) < (bounds[i] as Ms));
      const sent = await Promise.all(
        taking.map((member) => {
          const i = this.members.indexOf(member);
          const inbox = this.inboxes[i] ?? [];
          this.inboxes[i] = [];
          return member.window(bounds[i] as Ms, inbox, stopsAtInterest);
        }),
      );
      for (const message of sent.flat()) {
        const inbox = this.inboxes[this.shardOfSite[message.site] ?? -1];
        assert(inbox, 'a shard must run the destination site', message.site);
        inbox.push(message);
      }
      if (stopsAtInterest && taking.some(({ isStopped }) => isStopped)) return;
    }
  }

  close(): void {
    for (const member of this.members) member.close();
  }

  async hash(): Promise<string> {
    const hashes = await Promise.all(this.members.map((member) => member.hashes()));
    return historyHash(Object.assign({}, ...hashes) as Record<string, string>);
  }

  private nextOf(member: ShardRunner, i: number): Ms {
    return (this.inboxes[i] ?? []).reduce((least, { at }) => Math.min(least, at), member.nextAt);
  }
}

/**
 * Returns each machine's shard: the first for the control plane and laptop, the rest for workers.
 */
export function assignShards(
  machines: readonly { readonly name: string; readonly role: string }[],
  shards: number,
): number[] {
  let node = 0;
  return machines.map(({ role }) => {
    if (role !== 'worker' || shards === 1) return 0;
    node += 1;
    return 1 + ((node - 1) % (shards - 1));
  });
}
