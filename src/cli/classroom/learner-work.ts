/**
 * The files of one learner's work. No upload lowers a mark.
 *
 *     sessions/LESSON.json   the live session: the one that was sent last
 *     best/LESSON.json       the furthest session, unless that is the live one
 *     exams/KEY.json         an attempt at an exam
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  classLimits,
  type HandedInExam,
  type Inventory,
  isLessonKey,
  isWorkKey,
  type WorkKind,
} from '../../lib/classroom.ts';
import { compareScores, pointsIn, stepCountOf } from '../../lib/step-score.ts';
import { readExamClaim, readSessionClaim, type SessionClaim } from './claims.ts';
import { RefusalError } from './refusal.ts';
import { replaceFile } from '../replace-file.ts';

/** Calls of `store` and `read` must not overlap. */
export class LearnerWork {
  private readonly folder: string;
  /** The size of each file, by path. */
  private readonly sizes = new Map<string, number>();
  private readonly live: Map<string, SessionClaim>;
  private readonly best: Map<string, SessionClaim>;
  private readonly exams: Map<string, HandedInExam>;

  constructor(folder: string) {
    this.folder = folder;
    this.live = this.load('sessions', readSessionClaim);
    this.best = this.load('best', readSessionClaim);
    this.exams = this.load('exams', readExamClaim);
  }

  get inventory(): Inventory {
    const lessons = [...this.live.keys(), ...this.best.keys()].filter(isLessonKey);
    return {
      lessons: Object.fromEntries(lessons.map((id) => [id, pointsIn(this.furthest(id))])),
      exams: Object.fromEntries(this.exams),
    };
  }

  /** The attempts at exams, oldest first. */
  get handedIn(): readonly HandedInExam[] {
    return [...this.exams.values()].toSorted((a, b) => a.at.localeCompare(b.at));
  }

  /** Returns the number of steps that a lesson's furthest session solves. */
  solvedIn(lesson: string): number {
    return this.furthest(lesson)?.reached.length ?? 0;
  }

  /** Returns the number of steps in that session's edition, if the lesson's editions have different steps. */
  stepsIn(lesson: string): number | undefined {
    return stepCountOf(this.furthest(lesson), this.live.get(lesson));
  }

  /** Returns a file's content. For `best`, that is the furthest session, wherever it is stored. */
  async read(kind: WorkKind, key: string): Promise<Buffer | undefined> {
    const isLive = kind === 'best' && this.furthest(key) === this.live.get(key);
    const file = this.fileOf(isLive ? 'sessions' : kind, key);
    return this.sizes.has(file) ? await readFile(file) : undefined;
  }

  store(kind: WorkKind, key: string, content: Buffer): Promise<void> {
    if (kind === 'exams') return this.storeExam(key, content);
    return kind === 'best' ? this.storeBest(key, content) : this.storeLive(key, content);
  }

  private async storeLive(key: string, content: Buffer): Promise<void> {
    const claim = readSessionClaim(content);
    const furthest = this.furthest(key);
    const isBehind = furthest !== undefined && !supersedes(content, claim, furthest);
    if (isBehind && furthest === this.live.get(key)) {
      await this.write('best', key, await readFile(this.fileOf('sessions', key)));
      this.best.set(key, furthest);
    }
    await this.write('sessions', key, content);
    this.live.set(key, claim);
    if (isBehind || !this.best.has(key)) return;
    await rm(this.fileOf('best', key), { force: true });
    this.sizes.delete(this.fileOf('best', key));
    this.best.delete(key);
  }

  private async storeBest(key: string, content: Buffer): Promise<void> {
    const claim = readSessionClaim(content);
    const furthest = this.furthest(key);
    if (furthest !== undefined && compareScores(claim, furthest) <= 0) return;
    await this.write('best', key, content);
    this.best.set(key, claim);
  }

  /** Stores an attempt. One that has its score is final. */
  private async storeExam(key: string, content: Buffer): Promise<void> {
    const claim = readExamClaim(content);
    if (claim === undefined) throw new RefusalError('invalid', "this is not an exam's file");
    if (this.exams.get(key)?.percent !== undefined) return;
    await this.write('exams', key, content);
    this.exams.set(key, claim);
  }

  private furthest(key: string): SessionClaim | undefined {
    const [live, best] = [this.live.get(key), this.best.get(key)];
    return best !== undefined && compareScores(best, live) >= 0 ? best : live;
  }

  private fileOf(kind: WorkKind, key: string): string {
    return join(this.folder, kind, `${key}.json`);
  }

  private async write(kind: WorkKind, key: string, content: Buffer): Promise<void> {
    const { files, learnerBytes } = classLimits;
    const file = this.fileOf(kind, key);
    const others = [...this.sizes].filter(([each]) => each !== file);
    const total = others.reduce((sum, [, bytes]) => sum + bytes, content.length);
    if (others.length >= files || total > learnerBytes) {
      const limit = `${files} files and ${learnerBytes / 2 ** 20} MB`;
      throw new RefusalError('too-large', `the limit for one learner is ${limit}`);
    }
    await replaceFile(file, content);
    this.sizes.set(file, content.length);
  }

  private load<Claim>(
    kind: WorkKind,
    readClaim: (content: Buffer) => Claim | undefined,
  ): Map<string, Claim> {
    const claims = new Map<string, Claim>();
    const folder = join(this.folder, kind);
    for (const name of existsSync(folder) ? readdirSync(folder) : []) {
      const key = name.replace(/\.json$/, '');
      if (key === name || !isWorkKey(kind, key)) continue;
      const content = readFileSync(this.fileOf(kind, key));
      const claim = readClaim(content);
      this.sizes.set(this.fileOf(kind, key), content.length);
      if (claim !== undefined) claims.set(key, claim);
    }
    return claims;
  }
}

/**
 * Whether a session takes the place of the furthest one. With the same mark it must continue
 * that one, so that a practice run does not replace the learner's first answers, or hide that they gave up.
 */
function supersedes(content: Buffer, claim: SessionClaim, furthest: SessionClaim): boolean {
  const gain = compareScores(claim, furthest);
  if (gain !== 0) return gain > 0;
  if (pointsIn(claim) === 0) return claim.isGivenUp || !furthest.isGivenUp;
  return readSessionClaim(content, furthest.moves).movesHash === furthest.movesHash;
}
