/**
 * Requests that wait for Raft: proposals until they are applied, and reads until this member has
 * applied everything that was committed when they arrived. Upstream:
 * server/etcdserver/v3_server.go.
 */
import type { Site } from '../../kernel/index.ts';
import { type RaftCommand, errorAnswer } from './database.ts';
import { type EtcdAnswer, etcdErrors } from './protocol.ts';
import type { Raft } from './raft/member.ts';

/** The data of a log entry. */
export interface ProposalData {
  /** Globally unique, so that the proposing member can recognize the entry. */
  readonly id: string;
  readonly command: RaftCommand;
}

export type AnswerCallback = (answer: EtcdAnswer) => void;
/** @param problem the error if a linearizable read is not possible; otherwise undefined. */
export type ReadCallback = (problem: string | undefined) => void;

interface PendingRead {
  readonly dueAt: number;
  readonly readable: ReadCallback;
  askedAt: number;
  /** The index that must be applied first; undefined until the leader has reported it. */
  index: number | undefined;
}

const readRetryMs = 500;

export class PendingRequests {
  private readonly site: Site;
  private readonly raft: Raft;
  private readonly timeoutMs: number;
  private readonly prefix: string;
  private readonly proposals = new Map<string, { dueAt: number; answered: AnswerCallback }>();
  private readonly reads = new Map<string, PendingRead>();
  /** Proposals not yet sent to a leader. */
  private unsent: ProposalData[] = [];
  private count = 0;

  constructor(site: Site, raft: Raft, timeoutMs: number) {
    this.site = site;
    this.raft = raft;
    this.timeoutMs = timeoutMs;
    this.prefix = `${site.index}/${site.now}/`;
  }

  /** Queues a proposal. If it times out it may still be committed: the client cannot know. */
  propose(command: RaftCommand, answered: AnswerCallback): void {
    const id = this.nextId();
    this.proposals.set(id, { dueAt: this.site.now + this.timeoutMs, answered });
    this.unsent.push({ id, command });
  }

  /** Passes the queued proposals to Raft, if there is a leader. */
  submit(): void {
    if (this.unsent.length === 0) return;
    this.unsent = this.unsent.filter((data) => {
      const isConfChange = data.command.type === 'conf-change';
      return this.proposals.has(data.id) && !this.raft.propose({ data, isConfChange });
    });
  }

  /** Responds to a proposal. Does nothing if it came from another member. */
  answer(id: string, answer: EtcdAnswer): void {
    const waiting = this.proposals.get(id);
    this.proposals.delete(id);
    waiting?.answered(answer);
  }

  read(readable: ReadCallback, timeoutMs = this.timeoutMs): void {
    const { now } = this.site;
    const id = this.nextId();
    this.reads.set(id, { dueAt: now + timeoutMs, readable, askedAt: now, index: undefined });
    this.raft.requestRead(id);
  }

  /** Records the commit index that the leader reported for a read. */
  confirm(id: string, index: number): void {
    const read = this.reads.get(id);
    if (read !== undefined) read.index ??= index;
  }

  /** Completes the reads whose index has been applied. */
  release(): void {
    if (this.reads.size === 0) return;
    for (const [id, { index = Infinity }] of this.reads) {
      if (index <= this.raft.durable.applied) this.endRead(id, undefined);
    }
  }

  /** Fails the reads that the previous leader has not confirmed. */
  leaderChanged(): void {
    for (const [id, { index }] of this.reads) {
      if (index === undefined) this.endRead(id, etcdErrors.leaderChanged);
    }
  }

  /** Times out overdue requests and retries unconfirmed reads. */
  tick(): void {
    if (this.proposals.size + this.reads.size === 0) return;
    const { now } = this.site;
    for (const [id, { dueAt }] of this.proposals) {
      if (dueAt <= now) this.answer(id, errorAnswer(etcdErrors.timeout));
    }
    for (const [id, read] of this.reads) {
      if (read.dueAt <= now) this.endRead(id, etcdErrors.timeout);
      else if (read.index === undefined && now - read.askedAt >= readRetryMs) {
        read.askedAt = now;
        this.raft.requestRead(id);
      }
    }
  }

  private endRead(id: string, problem: string | undefined): void {
    const read = this.reads.get(id);
    this.reads.delete(id);
    read?.readable(problem);
  }

  private nextId(): string {
    this.count += 1;
    return this.prefix + this.count;
  }
}
