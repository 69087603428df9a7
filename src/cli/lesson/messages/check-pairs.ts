/** Plays a reject and then the solution, as a learner does who corrects a mistake and follows the help. */
import { firstSolution, formatAction } from '../../../lesson/check/attempts.ts';
import { minQuietMs } from '../../../lesson/check/play-attempts.ts';
import { laptopFiles, restoreEditedFiles } from '../../../lesson/check/snapshot.ts';
import type { Step } from '../../../lesson/lesson.ts';
import type { LessonSource, PlacedAction, Reject } from '../../../lesson/read/index.ts';
import { goalTimeoutMs } from '../../../lesson/solution-limits.ts';
import type { HelpMessage } from '../../../views/help/message.ts';
import { glanceMs, HelpedLearner } from './helped-learner.ts';

export interface PairResult {
  /** `helped` needed a message's remedy, and with `restart` a message said to start the step again. */
  readonly outcome: 'solved' | 'helped' | 'restart' | 'dead-end';
  readonly lines: readonly string[];
}

/** The most times that the solution is played, and that the cause is requested after each. */
const maxRounds = 4;
const maxCauses = 5;

export async function playPair(source: LessonSource, reject: Reject): Promise<PairResult> {
  const step = source.lesson.steps.find(({ id }) => id === reject.step) as Step;
  const learner = HelpedLearner.at(source, step);
  const files = laptopFiles(learner.world);
  if (!learner.act(reject.run)) learner.interrupt();
  learner.settle(source.proofs.waits[step.id] ?? 0, minQuietMs(step));
  const pair = new Pair(learner, reject);
  for (let round = 0; round < maxRounds; round++) {
    // A solution's `sed` expects the original file. A learner would correct the file in the editor.
    restoreEditedFiles(learner, files);
    for (const action of firstSolution(source)[step.id] ?? []) await pair.do(action);
    learner.until(
      () => learner.isSolved || pair.isRestarted,
      goalTimeoutMs(source.proofs.waits, step.id),
    );
    if (learner.isSolved || pair.isRestarted || !(await pair.followHelp())) break;
    if (learner.isSolved || pair.isRestarted) break;
  }
  const { lines, isRestarted } = pair;
  if (learner.isSolved) return { outcome: pair.isHelped ? 'helped' : 'solved', lines };
  return { outcome: isRestarted ? 'restart' : 'dead-end', lines };
}

class Pair {
  readonly lines: string[] = [];
  isHelped = false;
  isRestarted = false;
  private readonly followed = new Set<string>();
  private readonly learner: HelpedLearner;
  private readonly reject: Reject;

  constructor(learner: HelpedLearner, reject: Reject) {
    this.learner = learner;
    this.reject = reject;
  }

  /** Does an action. If a message says that an object is in its way, removes that and tries again. */
  async do(action: PlacedAction): Promise<void> {
    const { learner } = this;
    for (let round = 0; round < maxRounds && !learner.isSolved; round++) {
      if (!learner.act([action])) learner.interrupt();
      const message = 'command' in action ? await learner.read() : undefined;
      if (message?.is !== 'in-the-way') return;
      this.lines.push(`$ ${formatAction(action).replace(/\n[^]*/, ' …')}`);
      await this.follow(message);
    }
  }

  /** Follows the message, or else a cause. Returns whether one had a remedy. */
  async followHelp(): Promise<boolean> {
    const { learner } = this;
    this.lines.push('… the solution fails');
    if (await this.followAnew(await learner.read())) return true;
    const revealed: string[] = [];
    while (revealed.length < maxCauses) {
      const cause = await learner.findCause(revealed);
      if (cause === undefined || revealed.includes(cause.id)) break;
      revealed.push(cause.id);
      this.lines.push('… Find the cause');
      if (await this.followAnew(cause)) return true;
    }
    return false;
  }

  /** A learner does not take a remedy again that has not helped. */
  private async followAnew(message: HelpMessage | undefined): Promise<boolean> {
    const isTried =
      message && this.followed.has(message.id) && !this.learner.offersRestart(message);
    return !isTried && (await this.follow(message));
  }

  private async follow(message: HelpMessage | undefined): Promise<boolean> {
    const { learner } = this;
    this.lines.push(learner.format(message));
    if (message === undefined) return false;
    const isNew = !this.followed.has(message.id);
    this.followed.add(message.id);
    const offersRestart = learner.offersRestart(message);
    // A note's own remedy is tried once before its restart.
    const triesRemedy = !offersRestart || (isNew && message.is === 'note');
    const hasRemedy = triesRemedy && learner.takeRemedy(message, this.reject.place);
    this.isRestarted = offersRestart && !hasRemedy;
    if (this.isRestarted) return true;
    learner.wait(glanceMs);
    this.isHelped ||= hasRemedy;
    return hasRemedy;
  }
}
