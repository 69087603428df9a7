/**
 * Keeps this tab's session, so that a reload finds it again and no other tab writes over it. A new
 * tab goes on with the newest session; when that is open in another tab, with a copy.
 */
import type { Breakpoint, Pace, UpdateMessage, SessionFile } from '../../worker/protocol.ts';
import {
  isOfLesson,
  LESSON,
  loadSession,
  loadSessions,
  saveSession,
  tidySessions,
} from './store.ts';

const TAB_KEY = 'kubarium.tab';
const MOMENT_KEY = 'kubarium.moment';
const PICTURE_KEY = 'kubarium.picture';
/** The session that is no lesson's and was open last: one comes back to it. */
const SANDBOX_KEY = 'kubarium.sandbox';
/** Characters: a picture of more is not worth the room that it takes from all else. */
const PICTURE_MAX = 600_000;
/** A page that is being reloaded lets go of its session a little later than the next one asks. */
const PATIENCE_MS = 400;

/** The first picture goes before. */
const TIDY_AFTER_MS = 20_000;

/** A session that is kept and not open here. */
export interface Earlier {
  readonly tab: string;
  readonly savedAt: number;
  /** What was done last in it. */
  readonly last: string;
}

/** How a page was left: the next one opens like that. */
export interface Left {
  readonly now: number;
  readonly until: number;
  readonly isPaused: boolean;
  readonly pace: Pace;
  readonly breakpoints: readonly Breakpoint[];
}

/** A session to go on with. */
export interface Found {
  readonly session: unknown;
  readonly left?: Left;
  /** What was shown last: until the world is there it may be looked at. */
  readonly picture?: UpdateMessage;
}

export class Keeper {
  private tab = newTab();
  private letGo: () => void = () => undefined;
  private isLasting = false;

  /** The session to go on with: as it was left, at the moment at which it was left. */
  async find(): Promise<Found> {
    const own = read('session', TAB_KEY);
    const isOwn = own !== undefined && (await this.take(own, PATIENCE_MS));
    setTimeout(() => void tidySessions().catch(() => undefined), TIDY_AFTER_MS);
    // Nobody has been here: the store has nothing to wait for.
    if (own === undefined && read('local', MOMENT_KEY) === undefined) return this.nothing();
    const session = own === undefined ? undefined : await loadSession(own);
    const [newest] = session === undefined ? await loadSessions() : [];
    const found = newest?.[0] ?? own;
    const isFree = found !== undefined && found !== own && (await this.take(found, 0));
    if (!isOwn && !isFree) await this.renew(lessonOf(found));
    return asItWasLeft(found, newest?.[1].session ?? session);
  }

  /** A store that does not answer may still have the session that was here: it is not written over. */
  async nothing(): Promise<Found> {
    await this.renew();
    return { session: undefined };
  }

  async save(session: SessionFile): Promise<void> {
    await saveSession(this.tab, session);
    if (this.isLasting || session.inputs.length === 0) return;
    this.isLasting = true;
    // There is something to lose: without this, a browser that needs room may throw it away.
    void navigator.storage?.persist?.().catch(() => undefined);
  }

  /**
   * What is saved from now on is another session: the one so far stays as it is.
   * @param lesson the lesson that the new one is of.
   */
  async renew(lesson?: string): Promise<void> {
    await this.take((lesson === undefined ? '' : `${LESSON}${lesson}/`) + newTab(), 0);
  }

  /** How far one has come in a lesson; undefined when one has not begun it. */
  async takeUpLesson(lesson: string): Promise<unknown> {
    return this.takeUp(LESSON + lesson);
  }

  /** The session that one had before the first lesson, or the newest that is no lesson's. */
  async takeUpSandbox(): Promise<unknown> {
    const sessions = await loadSessions();
    const left = read('session', SANDBOX_KEY) ?? read('local', SANDBOX_KEY);
    const isThere = left !== undefined && sessions.has(left);
    const tab = isThere ? left : [...sessions.keys()].find((each) => !isOfLesson(each));
    if (tab !== undefined) return this.takeUp(tab);
    await this.renew();
    return undefined;
  }

  /**
   * Where the clock stands is kept apart, at once: a page that closes waits for nothing.
   * @param picture what is shown at that moment.
   */
  keepMoment(left: Left, picture?: UpdateMessage): void {
    const { tab } = this;
    keep(MOMENT_KEY, JSON.stringify({ ...left, tab } satisfies Moment));
    if (picture === undefined) return;
    const { now } = left;
    const text = JSON.stringify({ ...picture, tab, now, program } satisfies Picture);
    if (text.length <= PICTURE_MAX) keep(PICTURE_KEY, text);
  }

  async earlier(): Promise<readonly Earlier[]> {
    const all = [...(await loadSessions())].filter(([tab]) => tab !== this.tab && !isOfLesson(tab));
    return all.flatMap(([tab, { savedAt, session }]) => {
      const last = lastCommand(session);
      return last === undefined ? [] : [{ tab, savedAt, last }];
    });
  }

  /** Takes up an earlier session, or a copy when it is open in another tab. */
  async takeUp(tab: string): Promise<unknown> {
    const session = await loadSession(tab);
    if (!(await this.take(tab, 0))) await this.renew(lessonOf(tab));
    return session;
  }

  /** False when another tab has it. */
  private async take(tab: string, patienceMs: number): Promise<boolean> {
    if (tab === this.tab) return true;
    // Without locks (a page that is served without TLS) there is no telling.
    const letGo = navigator.locks === undefined ? () => undefined : await lock(tab, patienceMs);
    if (letGo === undefined) return false;
    this.letGo();
    this.letGo = letGo;
    this.tab = tab;
    write('session', TAB_KEY, tab);
    if (!isOfLesson(tab)) keep(SANDBOX_KEY, tab);
    return true;
  }
}

interface Moment extends Left {
  readonly tab: string;
}

interface Picture extends UpdateMessage {
  readonly tab: string;
  readonly now: number;
  readonly program: string;
}

/** The name of this very file: only the program that made a picture can be sure to draw it. */
const program = import.meta.url;

/** The lesson whose session is kept under this name. */
const lessonOf = (tab: string | undefined): string | undefined =>
  tab !== undefined && isOfLesson(tab) ? tab.split('/')[1] : undefined;

const newTab = (): string =>
  `tab/${Date.now().toString(36)}${Math.random().toString(36).slice(2, 8)}`;

/** Holds a name until the returned function is called, or the page is gone. */
function lock(name: string, patienceMs: number): Promise<(() => void) | undefined> {
  return new Promise((resolve) => {
    const options =
      patienceMs === 0 ? { ifAvailable: true } : { signal: AbortSignal.timeout(patienceMs) };
    navigator.locks
      .request(`kubarium/${name}`, options, (held) =>
        held === null ? resolve(undefined) : new Promise<void>((letGo) => resolve(letGo)),
      )
      .catch(() => resolve(undefined));
  });
}

/** Played on since it was saved: only the clock has moved. */
function asItWasLeft(tab: string | undefined, session: SessionFile | undefined): Found {
  if (tab === undefined || session === undefined) return { session };
  for (const storage of ['session', 'local'] as const) {
    const left = parsed<Moment>(read(storage, MOMENT_KEY));
    if (left?.tab !== tab || left.pace === undefined || left.until < session.until) continue;
    const { now, until, isPaused } = left;
    const at = now < until || isPaused ? now : undefined;
    const picture = parsed<Picture>(read(storage, PICTURE_KEY));
    const isOfThen = picture?.tab === tab && picture.now === now && picture.program === program;
    return { session: { ...session, until, at }, left, ...(isOfThen ? { picture } : {}) };
  }
  return { session };
}

function parsed<T>(text: string | undefined): T | undefined {
  try {
    return text === undefined ? undefined : (JSON.parse(text) as T);
  } catch {
    return undefined;
  }
}

function lastCommand(session: SessionFile | undefined): string | undefined {
  const lines = session?.inputs?.flatMap(({ input }) => (input.type === 'line' ? input.text : []));
  return lines?.findLast((text) => text.trim() !== '');
}

/** To ask for the storage may be refused already. */
const storageOf = (which: 'session' | 'local'): Storage =>
  which === 'session' ? sessionStorage : localStorage;

function read(which: 'session' | 'local', key: string): string | undefined {
  try {
    return storageOf(which).getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** For this tab, and for the next new one. */
function keep(key: string, text: string): void {
  write('session', key, text);
  write('local', key, text);
}

function write(which: 'session' | 'local', key: string, text: string): void {
  try {
    storageOf(which).setItem(key, text);
  } catch {
    // Without storage, a session lasts as long as its page.
  }
}
