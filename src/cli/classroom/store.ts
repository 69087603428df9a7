/**
 * A class in its data folder: `secret`, and for each learner `learners/ID/` with `learner.json` and
 * their work. The folder of a learner whom the teacher has removed is in `removed/`. A file is
 * written before its request is answered.
 */
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  classLimits,
  readName,
  readReport,
  type Report,
  type WorkKind,
} from '../../lib/classroom.ts';
import { LearnerWork } from './learner-work.ts';
import { RefusalError } from './refusal.ts';
import { replaceFile } from '../replace-file.ts';

interface StoredLearner {
  readonly version: 1;
  name: string;
  readonly tokenHash: string;
  readonly joinedAt: number;
  seenAt: number;
  report: Report;
}

export interface Learner {
  readonly id: string;
  readonly stored: StoredLearner;
  readonly work: LearnerWork;
  /** The report that is on disk, as JSON without its times. */
  written?: string;
  /** The last operation on the learner's files. They run in order. */
  queue: Promise<unknown>;
  isUploading?: boolean;
}

type Area = 'learners' | 'removed';

const hashOf = (token: string): string => createHash('sha256').update(token).digest('hex');
const newToken = (): string => randomBytes(16).toString('hex');

export class ClassStore {
  readonly secret: string;
  /** The files that could not be read. */
  readonly damaged: string[] = [];
  private readonly folder: string;
  private readonly byTokenHash = new Map<string, Learner>();
  /** The ids of the removed learners, by their token's hash. */
  private readonly removed = new Map<string, string>();

  /** Opens the class in a folder, or starts a new one there. */
  static async open(folder: string): Promise<ClassStore> {
    for (const area of ['learners', 'removed'])
      mkdirSync(join(folder, area), { recursive: true, mode: 0o700 });
    const file = join(folder, 'secret');
    const kept = existsSync(file) ? readFileSync(file, 'utf8').trim() : '';
    const secret = kept || newToken();
    if (kept === '') await replaceFile(file, `${secret}\n`);
    return new ClassStore(folder, secret);
  }

  private constructor(folder: string, secret: string) {
    this.folder = folder;
    this.secret = secret;
    for (const learner of this.readAll('learners'))
      this.byTokenHash.set(learner.stored.tokenHash, learner);
    for (const { id, stored } of this.readAll('removed')) this.removed.set(stored.tokenHash, id);
  }

  /** The learners, in the order of joining. */
  get learners(): Learner[] {
    return [...this.byTokenHash.values()].toSorted((a, b) => a.stored.joinedAt - b.stored.joinedAt);
  }

  /** Returns the learner with a token. Throws if they are not in the class. */
  withToken(token: string): Learner {
    const learner = this.byTokenHash.get(hashOf(token));
    if (learner === undefined) throw this.notInClass(hashOf(token));
    return learner;
  }

  /** Whether a token is that of a learner of this class, including a removed one. */
  knows(token: string): boolean {
    return this.byTokenHash.has(hashOf(token)) || this.removed.has(hashOf(token));
  }

  /** Adds a learner, and returns their token. One whose token is known keeps their work. */
  async add(name: string, now: number, token = newToken()): Promise<string> {
    const tokenHash = hashOf(token);
    const present = this.byTokenHash.get(tokenHash);
    if (present === undefined && this.byTokenHash.size >= classLimits.learners) {
      const problem = `the class is full: the limit is ${classLimits.learners} learners`;
      throw new RefusalError('full', problem);
    }
    const known = present ?? this.restore(tokenHash);
    const report = { waitedMs: 0, answers: [] };
    const stored = { version: 1, name, tokenHash, joinedAt: now, seenAt: now, report } as const;
    const learner = known ?? this.learnerOf('learners', randomBytes(6).toString('hex'), stored);
    learner.stored.name = name;
    this.byTokenHash.set(tokenHash, learner);
    try {
      await this.write(learner);
    } catch (problem) {
      if (known === undefined) this.byTokenHash.delete(tokenHash);
      throw problem;
    }
    return token;
  }

  /** Takes a learner out of the class, and keeps their files. */
  remove(learner: Learner): Promise<void> {
    const { id, stored } = learner;
    return this.enqueue(learner, () => {
      mkdirSync(join(this.folder, 'removed'), { recursive: true, mode: 0o700 });
      renameSync(join(this.folder, 'learners', id), join(this.folder, 'removed', id));
      this.byTokenHash.delete(stored.tokenHash);
      this.removed.set(stored.tokenHash, id);
    });
  }

  /** Deletes all data of the learner with a token, also if they have been removed. */
  async erase(token: string): Promise<void> {
    this.restore(hashOf(token));
    const learner = this.withToken(token);
    await this.enqueue(learner, async () => {
      const folder = join(this.folder, 'learners', learner.id);
      await rm(folder, { recursive: true, force: true, maxRetries: 3 });
      this.byTokenHash.delete(learner.stored.tokenHash);
    });
  }

  /** Replaces a learner's report. One in which only the time has changed is not written. */
  async setReport(learner: Learner, report: Report, now: number): Promise<void> {
    Object.assign(learner.stored, { report, seenAt: now });
    const content = JSON.stringify({ ...report, waitedMs: 0 });
    if (content === learner.written) return;
    await this.write(learner);
    learner.written = content;
  }

  /** Writes the times that `setReport` has left out. */
  async flush(): Promise<void> {
    await Promise.allSettled(this.learners.map((learner) => this.write(learner)));
  }

  readWork(learner: Learner, kind: WorkKind, key: string): Promise<Buffer | undefined> {
    return this.enqueue(learner, () => learner.work.read(kind, key));
  }

  storeWork(learner: Learner, kind: WorkKind, key: string, content: Buffer): Promise<void> {
    return this.enqueue(learner, () => learner.work.store(kind, key, content));
  }

  /** Runs an operation after the learner's earlier ones, if they are still in the class then. */
  private enqueue<Result>(learner: Learner, run: () => Result | Promise<Result>): Promise<Result> {
    const { tokenHash } = learner.stored;
    const done = learner.queue.then(() => {
      if (this.byTokenHash.get(tokenHash) !== learner) throw this.notInClass(tokenHash);
      return run();
    });
    learner.queue = done.catch(() => undefined);
    return done;
  }

  private notInClass(tokenHash: string): RefusalError {
    const code = this.removed.has(tokenHash) ? 'removed' : 'unknown';
    return new RefusalError(code, 'you are not in this class: join it again');
  }

  /** Brings a removed learner back, unless the teacher has deleted their folder. */
  private restore(tokenHash: string): Learner | undefined {
    const id = this.removed.get(tokenHash);
    if (id === undefined || this.byTokenHash.has(tokenHash)) return undefined;
    const kept = join(this.folder, 'removed', id);
    if (existsSync(kept)) renameSync(kept, join(this.folder, 'learners', id));
    this.removed.delete(tokenHash);
    const learner = this.read('learners', id);
    if (learner !== undefined) this.byTokenHash.set(tokenHash, learner);
    return learner;
  }

  private write(learner: Learner): Promise<void> {
    const file = join(this.folder, 'learners', learner.id, 'learner.json');
    return this.enqueue(learner, () => replaceFile(file, JSON.stringify(learner.stored)));
  }

  private readAll(area: Area): Learner[] {
    return readdirSync(join(this.folder, area))
      .filter((id) => /^[0-9a-f]{12}$/.test(id))
      .flatMap((id) => this.read(area, id) ?? []);
  }

  private read(area: Area, id: string): Learner | undefined {
    const file = join(this.folder, area, id, 'learner.json');
    try {
      const stored = JSON.parse(readFileSync(file, 'utf8')) as StoredLearner;
      if (stored.version !== 1 || !readName(stored.name) || !readReport(stored.report))
        throw new Error('not a learner');
      return this.learnerOf(area, id, stored);
    } catch {
      this.damaged.push(file);
      return undefined;
    }
  }

  private learnerOf(area: Area, id: string, stored: StoredLearner): Learner {
    const work = new LearnerWork(join(this.folder, area, id));
    return { id, stored, work, queue: Promise.resolve() };
  }
}
