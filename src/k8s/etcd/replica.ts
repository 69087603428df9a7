/**
 * Runs Raft on a machine: provides its clock, disk and network, and applies committed entries. No
 * message is sent during a disk write, so a slow disk can cost a leader its leadership. Upstream:
 * server/etcdserver/raft.go.
 *
 * Simplified (etcd): A member that is alone runs no Raft timers and keeps no applied entries in its
 * log. A new member always starts from a snapshot.
 */
import type { Process } from '../../host/index.ts';
import { Actor } from '../../kernel/index.ts';
import { raftStatusTracer } from './raft-status-tracer.ts';
import { peerUrlsOf } from './bootstrap.ts';
import { type RaftCommand, Database, type DatabaseImage, errorAnswer } from './database.ts';
import type { MemberData } from './disk.ts';
import { Logger } from './logger.ts';
import { memberChart, roleEvents } from './member-chart.ts';
import { configurationOf } from './membership.ts';
import type { PeerFrame } from './peer.ts';
import type { EtcdAnswer } from './protocol.ts';
import type { Entry, Snapshot } from './raft/messages.ts';
import { Raft } from './raft/member.ts';
import type { DiskWrite, RaftNotice } from './raft/state.ts';
import {
  type AnswerCallback,
  type ProposalData,
  type ReadCallback,
  PendingRequests,
} from './pending-requests.ts';
import { type EtcdFlags, timingOf } from './start-up.ts';
import { Transport } from './transport.ts';
import { currentCommand } from '../../host/processes/command-tracer.ts';

/** The server that applies the log. */
export interface StateMachine {
  apply(command: RaftCommand): EtcdAnswer;
  /** Called after a snapshot has replaced the database. */
  onRestored(): void;
  leaderChanged(): void;
  /** Called when this member was removed from the cluster. */
  onRemoved(): void;
}

type ReplicaEvent = { readonly type: 'tick' } | { readonly type: 'synced'; readonly ms: number };

/** The number of entries kept before a snapshot, for followers that are slightly behind. */
const catchUpEntries = 5_000;
/** A learner can be promoted once it has this fraction of the leader's log. */
const readyShare = 0.9;
const raftCallers = { info: 77, warn: 85, panic: 101 };

export class Replica {
  readonly raft: Raft;
  /** The request timeout: 5 s plus twice the election timeout. */
  readonly timeoutMs: number;
  private readonly process: Process;
  private readonly flags: EtcdFlags;
  private readonly data: MemberData;
  private readonly server: StateMachine;
  private readonly log: Logger;
  private readonly requests: PendingRequests;
  private readonly chart: Actor<typeof memberChart.machine>;
  private readonly address: number;
  private readonly tickMs: number;
  private network: Transport | undefined;
  private traceStatus: ((database: Database) => void) | undefined;
  private writing: DiskWrite | undefined;
  private isWorking = false;
  private isTicking = false;
  private leader = '';
  private snapshotIndex: number;

  constructor(process: Process, flags: EtcdFlags, data: MemberData, server: StateMachine) {
    const { site, machine } = process;
    const { heartbeat, election } = timingOf(flags);
    const { membership } = data.database;
    const settings = {
      id: data.id,
      electionTicks: Math.floor(election / heartbeat),
      hasPreVote: flags.get('pre-vote') !== 'false',
    };
    this.process = process;
    this.flags = flags;
    this.data = data;
    this.server = server;
    this.log = new Logger(process);
    this.tickMs = heartbeat;
    this.timeoutMs = 5_000 + 2 * election;
    this.snapshotIndex = data.applied;
    this.raft = new Raft(settings, data, configurationOf(membership));
    this.requests = new PendingRequests(site, this.raft, this.timeoutMs);
    this.address = site.register(this);
    this.chart = new Actor(site, memberChart, `etcd ${machine.name}`, undefined, () => undefined);
    this.configure();
    this.raft.start();
    this.tickIn(heartbeat);
  }

  /** Whether the member has had peers at any time since it started. */
  get hasPeers(): boolean {
    return this.traceStatus !== undefined;
  }

  get transport(): Transport {
    if (this.network !== undefined) return this.network;
    const { process, log, data, flags, server } = this;
    const [url = ''] = peerUrlsOf(flags);
    const { id, database } = data;
    const onRemoved = () => server.onRemoved();
    const local = { process, log, id, cluster: database.clusterId, url, onRemoved };
    this.network = new Transport(local, data, (frame) => this.deliver(frame));
    return this.network;
  }

  propose(command: RaftCommand, respond: AnswerCallback): void {
    const why = this.checkPromotion(command);
    if (why !== undefined) return respond(errorAnswer(why));
    const typed = currentCommand();
    this.requests.propose(command, (answer) => {
      if (answer.type !== 'error') this.process.machine.commands.reportChange(typed);
      respond(answer);
    });
    this.processReady();
  }

  /** Waits until the database contains every acknowledged write (a linearizable read). */
  read(onReadable: ReadCallback, timeoutMs?: number): void {
    if (!this.hasPeers) return onReadable(undefined);
    this.requests.read(onReadable, timeoutMs);
    this.processReady();
  }

  transferLeadership(to: string): void {
    this.raft.handOverTo(to);
    this.processReady();
  }

  /** Stops the replica when its process ends. Anything not on disk is lost. */
  stop(): void {
    this.chart.stop();
    this.process.site.unregister(this.address);
  }

  /** Called by the kernel only. */
  receive(event: ReplicaEvent): void {
    if (event.type === 'synced') this.onSynced(event.ms);
    else {
      this.isTicking = false;
      // A single member need not wait for a leader.
      if (this.hasPeers) this.tick();
      else this.raft.startElection();
    }
    this.processReady();
  }

  private tickIn(ms: number): void {
    if (!this.isTicking) this.process.site.after(ms, this.address, { type: 'tick' });
    this.isTicking = true;
  }

  private tick(): void {
    this.tickIn(this.tickMs);
    this.transport.tick();
    this.raft.tick(this.process.site.randomFor('Raft timing'));
    this.requests.tick();
  }

  private enablePeers(): void {
    if (this.hasPeers) return;
    this.traceStatus = raftStatusTracer(this.process, this.raft);
    // Start at a random offset, so that machines do not tick at the same time.
    this.tickIn(this.process.site.randomFor('Raft timing').between(0, this.tickMs));
  }

  private configure(): void {
    const { database, id } = this.data;
    this.raft.setConfiguration(configurationOf(database.membership));
    if (database.membership.members.some((member) => member.id !== id)) this.enablePeers();
  }

  private deliver(frame: PeerFrame): void {
    this.enablePeers();
    if (frame.type === 'declined') this.requests.answer(frame.proposal, errorAnswer(frame.why));
    if (frame.type !== 'raft') return;
    const { from, body } = frame.message;
    if (body.type === 'MsgProp') {
      const { id, command } = body.proposal.data as ProposalData;
      const why = this.checkPromotion(command);
      if (why !== undefined) return this.transport.decline(from, id, why);
    }
    this.raft.receive(frame.message);
    this.processReady();
  }

  /**
   * Returns an error if the command promotes a learner that is far behind. Only the leader knows.
   */
  private checkPromotion(command: RaftCommand): string | undefined {
    if (command.type !== 'conf-change' || command.change.type !== 'member-promote')
      return undefined;
    const { log, configuration } = this.raft;
    const { member } = command.change;
    const isBehind = (this.raft.replicatedIndexOf(member) ?? Infinity) < log.stable * readyShare;
    return isBehind && configuration.learners.includes(member)
      ? 'etcdserver: can only promote a learner member which is in sync with leader'
      : undefined;
  }

  /** Processes all of Raft's pending work. Proposals made in the meantime share the next write. */
  private processReady(): void {
    if (this.isWorking) return;
    const { raft, requests, process } = this;
    this.isWorking = true;
    do {
      while (raft.notices.length > 0) this.handleNotice(raft.notices.shift() as RaftNotice);
      if (process.isRunning && raft.leader !== this.leader) this.leaderChanged();
      if (!process.isRunning) return;
      for (let entry = raft.takeCommitted(); entry; entry = raft.takeCommitted()) this.apply(entry);
      requests.release();
      requests.submit();
    } while (raft.notices.length > 0);
    this.isWorking = false;
    this.traceStatus?.(this.data.database);
    if (this.writing !== undefined) return;
    const { messages, write } = raft.takeOutput();
    for (const message of messages) this.transport.send(message);
    if (write === undefined) return;
    const ms = process.machine.fsyncMs;
    this.writing = write;
    process.site.after(ms, this.address, { type: 'synced', ms } satisfies ReplicaEvent);
  }

  private onSynced(ms: number): void {
    const write = this.writing as DiskWrite;
    this.writing = undefined;
    if (ms > 1_000) {
      const times = { took: `${ms / 1_000}s`, 'expected-duration': '1s' };
      this.log.warn('wal/wal.go:805', 'slow fdatasync', times);
    }
    this.raft.confirmWrite(write);
    for (const message of write.messages) this.transport.send(message);
  }

  private handleNotice(notice: RaftNotice): void {
    switch (notice.type) {
      case 'log':
        return this.logRaft(notice.text, notice.level);
      case 'role':
        this.chart.send({ type: roleEvents[notice.role] });
        return;
      case 'read':
        return this.requests.confirm(notice.read, notice.index);
      case 'restore':
        return this.restore(notice.snapshot);
      case 'snapshot-wanted':
        return this.sendSnapshot(notice.by);
    }
  }

  private logRaft(text: string, level: keyof typeof raftCallers = 'info'): void {
    const { process } = this;
    new Logger(process, 'raft').write(level, `etcdserver/zap_raft.go:${raftCallers[level]}`, text);
    if (level !== 'panic') return;
    process.printError(`panic: ${text}\n`);
    process.end(2);
  }

  private leaderChanged(): void {
    const { id, leader, term } = this.raft;
    const before = this.leader;
    const found = before ? `changed leader from ${before} to` : 'elected leader';
    const news = leader ? `${found} ${leader}` : `lost leader ${before}`;
    this.leader = leader;
    this.logRaft(`raft.node: ${id} ${news} at term ${term}`);
    if (leader !== '') this.requests.leaderChanged();
    this.server.leaderChanged();
  }

  private apply({ index, data, isConfChange }: Entry): void {
    if (data !== undefined) {
      const proposed = data as ProposalData;
      const answer = this.server.apply(proposed.command);
      if (isConfChange && answer.type !== 'error') this.configure();
      this.traceCommit(index, proposed, answer);
      this.requests.answer(proposed.id, answer);
    } else if (this.data.isRestored) this.traceRestored(index);
    if (this.hasPeers) this.compact(index);
    else this.raft.log.compact(index);
  }

  /** Traces the restored database as the cluster's state, once it has its first leader. */
  private traceRestored(index: number): void {
    this.data.isRestored = false;
    if (index > this.raft.decided) return;
    const { store } = this.data.database;
    const { kvs } = store.range({ key: '', end: '\uffff' });
    this.process.site.trace({ type: 'restored', revision: store.revision, kvs });
  }

  /** Traces a committed write. Only the leader that committed it does so. */
  private traceCommit(index: number, { id, command }: ProposalData, answer: EtcdAnswer): void {
    if (command.type !== 'txn' || answer.type !== 'txn' || index > this.raft.decided) return;
    const { note, success } = command.txn;
    if (note === undefined || !answer.result.succeeded) return;
    const { revision } = this.data.database.store;
    this.process.site.trace({ type: 'commit', proposal: id, key: success[0]?.key, revision, note });
  }

  private compact(applied: number): void {
    if (applied - this.snapshotIndex <= Number(this.flags.get('snapshot-count') ?? 100_000)) return;
    const index = Math.max(1, applied - catchUpEntries);
    this.snapshotIndex = applied;
    this.raft.log.compact(index);
    this.log.info('etcdserver/server.go:2539', 'saved snapshot', { 'snapshot-index': applied });
    this.log.info('etcdserver/server.go:2569', 'compacted Raft logs', { 'compact-index': index });
  }

  private sendSnapshot(to: string): void {
    const { id: from, database } = this.data;
    if (this.transport.connectedMs(to) === undefined) return;
    this.log.info('etcdserver/server.go:2190', 'sending merged snapshot', { from, to });
    this.raft.provideSnapshot(to, database.image);
  }

  private restore({ index, term, data }: Snapshot): void {
    const image = data as DatabaseImage;
    this.data.database = new Database(this.data.database.clusterId, image.membership, image);
    this.log.info('etcdserver/server.go:1314', 'applied snapshot', {
      'current-snapshot-index': this.snapshotIndex,
      'incoming-leader-snapshot-index': index,
      'incoming-leader-snapshot-term': term,
    });
    this.snapshotIndex = index;
    this.server.onRestored();
  }
}
