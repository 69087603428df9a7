/** Joins the class, and sends the learner's progress and sessions until the server has them. */
import { classLimits, classTimes, sandboxKey } from '../../../lib/classroom.ts';
import { resultVersions, parseTaskName, solvedStepsOf } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { fetchLesson } from '../../learning/lesson/fetch-lesson.ts';
import { lessonOf } from '../../session/check.ts';
import { loadSessions } from '../../session/store.ts';
import { world } from '../../state/world.svelte.ts';
import { type Member, type Membership, readMembership, writeMembership } from './membership.ts';
import { request, type RequestProblem } from './request.ts';
import { noTracking, track } from './tracking.ts';

/** Real ms between two uploads, and before a failed report is sent again. */
const uploadMs = 1_500;
const retryMs = 2_000;
/** A running cluster changes without inputs, so its session is sent again after this real time. */
const refreshMs = 10_000;
/** A hidden tab's timers run once a minute. A longer pause means that the computer slept. */
const maxPauseMs = 70_000;
/** A view that is more simulated ms than this before the end shows the past. */
const presentMs = 2_000;

const keyOf = (session: unknown): string => lessonOf(session) ?? sandboxKey;

class Reporter {
  state = $state<Membership['is']>('new');
  name = $state('');
  /** Why the last report failed. */
  problem = $state<RequestProblem | undefined>();
  /** Whether the server refused the last session for its size. */
  isSessionTooLarge = $state(false);

  readonly #tab = Math.random().toString(36).slice(2);
  #sampledAt = performance.now();
  #sent = { content: '', at: -Infinity };
  #isReporting = false;
  #isUploading = false;
  #uploadAt = 0;
  /** The session's state when it was last marked as unsent. */
  #marked = { change: '', until: 0, at: 0 };

  start(): void {
    this.#show(readMembership());
    setInterval(() => this.#tick(), classTimes.sample);
    addEventListener('pagehide', () =>
      this.#update((member) => (member.tab === this.#tab ? { ...member, tab: undefined } : member)),
    );
  }

  /** Returns the problem if the learner could not join. */
  async join(name: string): Promise<RequestProblem | undefined> {
    if (!(await this.#finishLeaving())) return 'offline';
    const reply = await request<{ token: string }>('POST', 'join', '', JSON.stringify({ name }));
    if ('problem' in reply) return reply.problem;
    this.#sent = { content: '', at: -Infinity };
    this.#marked.change = '';
    this.problem = undefined;
    this.#set({ is: 'member', name, token: reply.value.token, tracking: noTracking, unsent: {} });
    return undefined;
  }

  /** Declines, or leaves. Nothing more is sent, except the request to delete the learner's data. */
  leave(): void {
    const membership = readMembership();
    this.#sent.at = -Infinity;
    this.#set(
      'token' in membership ? { is: 'leaving', token: membership.token } : { is: 'declined' },
    );
  }

  /** Returns false if the server still has the data of a learner who left. */
  async #finishLeaving(): Promise<boolean> {
    const membership = readMembership();
    if (membership.is !== 'leaving') return true;
    const reply = await request('DELETE', 'me', membership.token);
    if ('problem' in reply && reply.problem !== 'unknown') return false;
    if (readMembership().is === 'leaving') this.#set({ is: 'declined' });
    return true;
  }

  #set(membership: Membership): void {
    writeMembership(membership);
    this.#show(membership);
  }

  #show(membership: Membership): void {
    this.state = membership.is;
    if (membership.is === 'member') this.name = membership.name;
  }

  #update(change: (member: Member) => Membership, token?: string): void {
    const member = readMembership();
    if (member.is === 'member' && member.token === (token ?? member.token))
      this.#set(change(member));
  }

  #tick(): void {
    const now = performance.now();
    const passedMs = now - this.#sampledAt > maxPauseMs ? 0 : Math.round(now - this.#sampledAt);
    this.#sampledAt = now;
    const stored = readMembership();
    this.#show(stored);
    if (stored.is === 'leaving' && now - this.#sent.at > retryMs) {
      this.#sent.at = now;
      void this.#finishLeaving();
    }
    if (stored.is !== 'member') return;
    if ((stored.tab ?? this.#tab) !== this.#tab && !document.hasFocus()) return;
    const member = { ...this.#sample(stored, passedMs, now), tab: this.#tab };
    writeMembership(member);
    if (!this.#isReporting) void this.#report(member, now);
    if (this.#isUploading || now < this.#uploadAt || this.problem !== undefined) return;
    this.#isUploading = true;
    void this.#upload(member).finally(() => {
      this.#isUploading = false;
      this.#uploadAt = performance.now() + uploadMs;
    });
  }

  /** Adds what the page shows now. While it shows the past, the learner's position stays. */
  #sample(member: Member, passedMs: number, now: number): Member {
    const { lesson: view, lessonId, playback, transcript, model } = world;
    // A task of an exam or of the daily review is not a lesson in progress.
    if (parseTaskName(lessonId ?? ''))
      return { ...member, tracking: track(member.tracking, undefined, 0) };
    const isSettled = world.isOpen && !world.isOpening && !playback.isSeeking;
    const isBegun = lessonId === undefined || (view?.id === lessonId && view.step !== undefined);
    if (!isSettled || !isBegun || playback.until - world.now > presentMs) {
      const waitedMs = member.tracking.waitedMs + passedMs;
      return { ...member, tracking: { ...member.tracking, waitedMs } };
    }
    const tracking = track(member.tracking, view, passedMs);
    const { position, answers } = tracking;
    const inputs = model.ticks.filter(({ kind }) => kind === 'input' || kind === 'fault').length;
    const change = JSON.stringify([position, answers, playback.branch, inputs, transcript.length]);
    const marked = this.#marked;
    const isStale = playback.until !== marked.until && now - marked.at > refreshMs;
    if (change === marked.change && !isStale) return { ...member, tracking };
    this.#marked = { change, until: playback.until, at: now };
    const unsent = { ...member.unsent, [lessonId ?? sandboxKey]: view ? solvedStepsOf(view) : [] };
    return { ...member, tracking, unsent };
  }

  async #report({ token, tracking }: Member, now: number): Promise<void> {
    const { position, waitedMs, answers, best } = tracking;
    const content = JSON.stringify([position, answers, best]);
    const usualMs = content === this.#sent.content ? classTimes.heartbeat : 0;
    if (now - this.#sent.at < (this.problem === undefined ? usualMs : retryMs)) return;
    this.#isReporting = true;
    const reply = await request(
      'PUT',
      'me',
      token,
      JSON.stringify({ position, waitedMs, answers }),
    );
    this.#isReporting = false;
    this.#sent = { content, at: now };
    this.problem = 'problem' in reply ? reply.problem : undefined;
    if (this.problem === 'unknown') this.#update(() => ({ is: 'removed' }), token);
  }

  /** Sends one session. Those of lessons that were left go first, since the open one changes again. */
  async #upload({ name, token, unsent }: Member): Promise<void> {
    const keys = Object.keys(unsent);
    const key = keys.find((each) => each !== (world.lessonId ?? sandboxKey)) ?? keys[0];
    if (key === undefined) return;
    const marked = this.#marked;
    const session = await findSession(key);
    if (session !== undefined) {
      const lesson = key === sandboxKey ? undefined : (await fetchLesson(key))?.lesson;
      const at = new Date().toISOString();
      const result = lesson && {
        name,
        at,
        reached: unsent[key],
        ...resultVersions(session, lesson),
      };
      const body = JSON.stringify({ ...session, result });
      if (readMembership().is !== 'member') return;
      const reply =
        new Blob([body]).size > classLimits.sessionBytes
          ? { problem: 'too-large' }
          : await request('PUT', `me/${key}`, token, body);
      const problem = 'problem' in reply ? reply.problem : undefined;
      this.isSessionTooLarge = problem === 'too-large';
      if (problem !== undefined && problem !== 'too-large' && problem !== 'invalid') return;
    }
    // The open session may have changed meanwhile.
    if (marked !== this.#marked && key === (world.lessonId ?? sandboxKey)) return;
    this.#update(
      ({ unsent: { [key]: _, ...rest }, ...member }) => ({ ...member, unsent: rest }),
      token,
    );
  }
}

/** Returns the open session if it has this key, or else the newest stored one. */
async function findSession(key: string): Promise<SessionFile | undefined> {
  const isOpen = world.isOpen && !world.isOpening && key === (world.lessonId ?? sandboxKey);
  const open = isOpen ? await world.director?.export(true).catch(() => undefined) : undefined;
  if (open !== undefined && keyOf(open) === key) return open;
  const stored = await loadSessions().catch(() => undefined);
  return [...(stored?.values() ?? [])].find(({ session }) => keyOf(session) === key)?.session;
}

export const reporter = new Reporter();
