/** Watches a member's page, and sends their progress and their work until the server has them. */
import { classTimes } from '../../../lib/classroom.ts';
import { watchResults } from '../../exams/sitting/attempts.ts';
import { usedHelp } from '../../learning/help/used-help.ts';
import { navigation } from '../../state/navigation.svelte.ts';
import { keeper, saver } from '../../state/sessions/saver.ts';
import { world } from '../../state/world.svelte.ts';
import { attendance } from './attendance.svelte.ts';
import { sendDeletions } from './deletions.ts';
import { readMembership } from './membership.ts';
import { currentReport, liveKey, trackPage } from './page-state.ts';
import { changeReportState, noteSize, readReportState } from './report-state.ts';
import { type Reply, request, type RequestProblem } from './request.ts';
import { Sender } from './sender.ts';
import { openSessionFile, storedFiles } from './stored-work.ts';

/** Real ms between two uploads, and before a failed request is sent again. */
const uploadMs = 1_500;
const retryMs = 2_000;
/** A running cluster changes without inputs, so its session is sent again after this real time. */
const refreshMs = 10_000;
/** Real ms between two searches for work that another tab has stored and not sent. */
const compareMs = 30_000;
/** Real ms for which a switch of learner waits for the previous one's work to be sent. */
const switchMs = 5_000;
/** A hidden tab's timers run once a minute. A longer pause means that the computer slept. */
const maxPauseMs = 70_000;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Runs a task for as long as the page is open, with a pause after each run. */
function repeat(pauseMs: number, task: () => Promise<void>): void {
  void task().finally(() => setTimeout(repeat, pauseMs, pauseMs, task));
}

class Reporter {
  /** Whether some of the learner's work is too large to send. */
  isTooLarge = $state(false);
  isAllSent = $state(false);

  readonly #tab = Math.random().toString(36).slice(2);
  readonly #sender = new Sender({
    request: (...sent) => this.#request(...sent),
    storedFiles: () => storedFiles(attendance.name ?? ''),
    onSettled: noteSize,
  });
  #reportProblem = $state<RequestProblem | undefined>();
  #uploadProblem = $state<RequestProblem | undefined>();
  #sampledAt = performance.now();
  #isReporting = false;
  #reported = { content: '', at: -Infinity };
  /** The open session's state when it was last queued. */
  #queued = { change: '', until: 0, at: 0 };
  /** The learner, the page and the session at the last sample. */
  #context: readonly unknown[] = [];

  /** Why the last report or upload failed. */
  get problem(): RequestProblem | undefined {
    return this.#reportProblem ?? this.#uploadProblem;
  }

  start(): void {
    this.#sample();
    setInterval(() => this.#sample(), classTimes.sample);
    setInterval(() => this.#sender.requestComparison(), compareMs);
    watchResults(() => this.#sender.requestComparison());
    repeat(uploadMs, () => this.#upload());
    repeat(retryMs, sendDeletions);
    for (const type of ['pointerdown', 'keydown'])
      addEventListener(type, () => this.#noteActivity(), { capture: true });
    addEventListener('focus', () => this.#lead());
    addEventListener('pagehide', () => {
      if (this.#isLeader) changeReportState(() => ({ tab: undefined }));
    });
    attendance.beforeSwitch = async () => {
      this.#sender.requestComparison();
      await Promise.race([saver.saveNow().then(() => this.#upload()), pause(switchMs)]);
    };
  }

  /** Whether this is the tab that the board follows: the one that the learner used last. */
  get #isLeader(): boolean {
    return isPresent() && (readReportState().tab ?? this.#tab) === this.#tab;
  }

  #noteActivity(): void {
    attendance.noteActivity();
    this.#lead();
  }

  #lead(): void {
    if (!isPresent() || this.#isLeader) return;
    changeReportState(() => ({ tab: this.#tab }));
    this.#queued.change = '';
  }

  #sample(): void {
    const now = performance.now();
    const passedMs = now - this.#sampledAt > maxPauseMs ? 0 : Math.round(now - this.#sampledAt);
    this.#sampledAt = now;
    attendance.refresh();
    const context = [attendance.name, isPresent(), navigation.page, keeper.slot];
    if (context.some((each, index) => each !== this.#context[index])) {
      this.#context = context;
      this.#queued.change = '';
      this.#sender.requestComparison();
      this.#lead();
    }
    if (this.#isLeader) {
      const tracking = trackPage(readReportState().tracking, passedMs);
      // The change may be applied again after another tab has taken the lead.
      changeReportState(({ tab = this.#tab }) => (tab === this.#tab ? { tab, tracking } : {}));
    }
    this.isTooLarge = isPresent() && Object.keys(readReportState().tooLarge).length > 0;
    this.isAllSent = this.#sender.isDone && (!liveKey() || this.#change === this.#queued.change);
    if (!this.#isReporting) void this.#report();
  }

  /** Sends a request as the member, and notes whether the server still knows them. */
  async #request(method: 'GET' | 'PUT', path: string, body?: string): Promise<Reply<unknown>> {
    const { membership } = attendance;
    if (!membership || readMembership()?.is !== 'member') return { problem: 'unknown' };
    const reply = await request(method, path, membership.token, body);
    // The learner may have left or joined again meanwhile.
    if (membership !== attendance.membership) return reply;
    const problem = 'problem' in reply ? reply.problem : undefined;
    if (problem === undefined || problem === 'unknown' || problem === 'removed')
      attendance.refusal = problem;
    return reply;
  }

  /** Sends the learner's state if it is due. Any other tab than the leader only checks the connection. */
  async #report(): Promise<void> {
    if (attendance.membership?.is !== 'member') return;
    const report = this.#isLeader ? currentReport() : undefined;
    const content = JSON.stringify([{ ...report, waitedMs: 0 }, readReportState().tracking.best]);
    const usualMs = content === this.#reported.content ? classTimes.heartbeat : 0;
    if (this.#sampledAt - this.#reported.at < (this.#reportProblem ? retryMs : usualMs)) return;
    this.#reported = { content, at: this.#sampledAt };
    this.#isReporting = true;
    const reply = await this.#request(report ? 'PUT' : 'GET', 'me', JSON.stringify(report));
    this.#isReporting = false;
    this.#reportProblem = problemToShow('problem' in reply ? reply.problem : undefined);
    if ('problem' in reply) this.#sender.requestComparison();
  }

  async #upload(): Promise<void> {
    if (attendance.name === undefined) return;
    if (attendance.isConfirmed) await this.#queueOpenSession(attendance.name);
    this.#uploadProblem = this.#reportProblem
      ? undefined
      : problemToShow(await this.#sender.send());
  }

  /** A text that changes with the learner's work in the open session. */
  get #change(): string {
    const { lesson, playback, transcript, model } = world;
    const inputs = model.ticks.filter(({ kind }) => kind === 'input' || kind === 'fault').length;
    const answers = [lesson?.prediction?.answer, lesson?.quiz, lesson?.questions];
    const work = [
      lesson?.step,
      lesson?.steps,
      lesson?.grade,
      lesson?.isGivenUp,
      answers,
      playback.branch,
      inputs,
    ];
    return JSON.stringify([
      work,
      usedHelp.of(lesson?.id ?? ''),
      this.#isLeader && transcript.length,
    ]);
  }

  async #queueOpenSession(name: string): Promise<void> {
    const key = liveKey();
    const [queued, change, at] = [this.#queued, this.#change, performance.now()];
    const { until } = world.playback;
    const isLeader = this.#isLeader;
    const isStale = isLeader && until !== queued.until && at - queued.at > refreshMs;
    if (key === undefined || (change === queued.change && !isStale)) return;
    const file = await openSessionFile(key, name);
    if (file === undefined) return;
    this.#queued = { change, until, at };
    // Another tab's session must not replace the one that the teacher looks at.
    if (isLeader) this.#sender.offer(file);
    else if (file.progress > 0) this.#sender.offer({ ...file, kind: 'best' });
  }
}

/** Whether the member is known to be the one who uses this tab. */
const isPresent = (): boolean => attendance.isConfirmed && attendance.name !== undefined;

/** Leaves out the rate limit, which only delays, and the refusals that the class dialog handles. */
const problemToShow = (problem: RequestProblem | undefined): RequestProblem | undefined =>
  problem === 'too-fast' || problem === 'unknown' || problem === 'removed' ? undefined : problem;

export const reporter = new Reporter();
