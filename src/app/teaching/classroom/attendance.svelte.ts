/**
 * The user of this tab. Each learner has a storage profile of their own, which a page keeps until it
 * is loaded again. A profile without a membership belongs to whoever works without joining.
 */
import { openingRoute, reloadWithoutProfile } from '../../route/address.ts';
import { learnerKey, profile } from '../../storage/profile.ts';
import {
  guestProfile,
  type LocalLearner,
  localLearners,
  type Membership,
  readMembership,
  writeMembership,
} from './membership.ts';
import { request, type RequestProblem } from './request.ts';

/** The key, in session storage, of the last time at which the confirmed user was active. */
const ACTIVE_KEY = 'kubarium.learner-active';
/** After this real time without a key or a click, somebody else may be at the computer. */
const AWAY_MS = 30 * 60_000;

const randomHex = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('');

class Attendance {
  /** The membership of this page's profile. */
  membership = $state.raw<Membership | undefined>(readMembership());
  /** Whether the user has said who they are, and has not been away since. */
  isConfirmed = $state(false);
  /** Set while the server does not accept the member: it may be running another class. */
  refusal = $state<'removed' | 'unknown' | undefined>();
  /** Whether the learner has opened the class dialog. */
  isDialogOpen = $state(false);
  /** Saves and sends this profile's work, before the page switches to another. */
  beforeSwitch: (() => Promise<unknown>) | undefined;
  #activeAt = readActiveTime();
  /** A repeated request to join has the same token, so a lost response adds no second learner. */
  #newToken = randomHex(16);
  #isSwitching = false;

  /** The learner's name, while they are in the class. */
  get name(): string | undefined {
    return this.membership?.is === 'member' && !this.refusal ? this.membership.name : undefined;
  }

  /** Notices a long absence, and what other tabs have changed. */
  refresh(): void {
    const stored = readMembership();
    // Somebody has joined in another tab, and has taken over the work that this one shows.
    if (stored?.token !== this.membership?.token) this.#setActiveTime(0);
    if (JSON.stringify(stored) !== JSON.stringify(this.membership)) this.membership = stored;
    this.isConfirmed = Date.now() - this.#activeAt < AWAY_MS;
  }

  noteActivity(): void {
    this.refresh();
    if (this.isConfirmed) this.#setActiveTime(Date.now());
  }

  /** Returns the learners of this browser whom the running class knows, or undefined if it cannot be asked. */
  async classmates(): Promise<readonly LocalLearner[] | undefined> {
    const all = localLearners();
    const tokens = JSON.stringify(all.map(({ token }) => token));
    const reply = await request<string[]>('POST', 'known', '', tokens);
    return 'value' in reply ? all.filter(({ token }) => reply.value.includes(token)) : undefined;
  }

  /**
   * Joins the class. Returns the problem if that fails.
   * @param own the profile with the learner's work so far. By default they get an empty one.
   */
  async join(name: string, own = `class-${randomHex(6)}`): Promise<RequestProblem | undefined> {
    const token = readMembership(own)?.token ?? this.#newToken;
    const reply = await request('POST', 'join', '', JSON.stringify({ name, token }));
    if ('problem' in reply) return reply.problem;
    this.#newToken = randomHex(16);
    writeMembership({ is: 'member', name, token }, own);
    if (own === profile()) this.refusal = undefined;
    await this.continueIn(own);
    return undefined;
  }

  /** Continues without joining, and without a member's work. Returns the problem if that fails. */
  async decline(): Promise<RequestProblem | undefined> {
    const isOut = this.membership?.is !== 'member' || this.refusal === 'removed';
    const stays = this.membership === undefined || (isOut && this.isConfirmed);
    // Another profile needs a reload, which needs the server.
    if (!stays && (await this.classmates()) === undefined) return 'offline';
    if (stays && this.membership?.is === 'member') this.leave(false);
    await this.continueIn(stays ? profile() : guestProfile());
    return undefined;
  }

  /** Stops sending. The work stays in this browser, and unless `deletesWork`, with the teacher. */
  leave(deletesWork: boolean): void {
    if (this.membership)
      writeMembership({ ...this.membership, is: deletesWork ? 'leaving' : 'left' });
    this.refusal = undefined;
    this.isDialogOpen = false;
    this.refresh();
  }

  /** Confirms that a profile is the user's. Reloads the page if it has another one open. */
  async continueIn(own: string): Promise<void> {
    if (own !== profile()) return this.#switchTo(own);
    this.membership = readMembership();
    this.#setActiveTime(Date.now());
    this.isConfirmed = true;
    this.isDialogOpen = false;
  }

  /** Never resolves, so that the dialog covers the previous learner's work until the page is gone. */
  async #switchTo(own: string): Promise<never> {
    await this.beforeSwitch?.();
    this.#isSwitching = true;
    rememberUser(own, Date.now());
    // The page has already replaced the link that the newcomer opened.
    const link = !this.isConfirmed && openingRoute.is === 'session' ? openingRoute : undefined;
    reloadWithoutProfile(link?.fragment);
    return new Promise(() => undefined);
  }

  #setActiveTime(time: number): void {
    this.#activeAt = time;
    if (!this.#isSwitching) rememberUser(profile(), time);
  }
}

/** Stores the profile for this tab's next page, and as the one that a new tab asks about. */
function rememberUser(own: string, activeAt: number): void {
  try {
    sessionStorage.setItem(learnerKey, own);
    sessionStorage.setItem(ACTIVE_KEY, String(activeAt));
    localStorage.setItem(learnerKey, own);
  } catch {
    // Without storage, the next page asks again.
  }
}

function readActiveTime(): number {
  try {
    return Number(sessionStorage.getItem(ACTIVE_KEY));
  } catch {
    return 0;
  }
}

export const attendance = new Attendance();
