/** Opens sessions from the store, a link, a file or a lesson, and keeps the open one saved. */
import type {
  Director,
  OpenRequest,
  SessionFile,
  SessionProblem,
  UpdateMessage,
} from '../../worker/protocol.ts';
import { fetchLesson, reportMissingLesson } from '../learning/lesson/fetch-lesson.ts';
import { lessonInAddress, showInAddress } from '../session/address.ts';
import { AutoSaver } from '../session/auto-saver.ts';
import { checkSession, isRefusal, lessonOf } from '../session/check.ts';
import {
  type EarlierSession,
  type PlaybackPosition,
  type ResumedSession,
  SessionKeeper,
} from '../session/session-keeper.ts';
import { download } from '../ui/download.ts';
import type { Notice } from '../ui/notice.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { refusalText } from '../session/refusals.ts';
import { opening } from './opening.ts';
import { isGuest } from './page-mode.ts';

const DEFAULT_WORLD = 'three-nodes';

/** The page in which sessions are shown. */
interface SessionHost {
  readonly director: () => Director | undefined;
  readonly showNotice: (notice: Notice) => void;
  /** Shows a recorded update until the director sends its first. */
  readonly showPicture: (picture: UpdateMessage) => void;
  readonly restorePlayback: (position: PlaybackPosition) => void;
  readonly play: () => void;
  readonly onOpening: (request: OpenRequest) => void;
  /** Called when another session has replaced the open one. */
  readonly onSwitched: () => void;
  readonly onSaveFailed: () => void;
}

export class Sessions {
  isOpen = $state(false);
  /** Whether another session was requested and its first update has not arrived. */
  isOpening = $state(false);
  /** Whether the session is new, with no history to replay. */
  isNew = $state(true);
  /** The session's lesson. Undefined in free play. */
  lessonId = $state<string | undefined>();
  /** The stored sessions other than the open one. */
  earlier = $state.raw<readonly EarlierSession[]>([]);
  #markOpened: () => void = () => undefined;
  /** Resolves when the first world is open. Inputs typed before that wait for it. */
  readonly opened = new Promise<void>((resolve) => (this.#markOpened = resolve));
  readonly keeper = new SessionKeeper();
  readonly #saver: AutoSaver;
  readonly #host: SessionHost;

  constructor(host: SessionHost) {
    this.#host = host;
    this.#saver = new AutoSaver(async () => {
      const session = await host.director()?.export();
      if (session !== undefined) await this.keeper.save(session);
    }, host.onSaveFailed);
  }

  markOpen(): void {
    this.isOpen = true;
    this.#markOpened();
  }

  /** Opens the session from the address or the store, or else a new one. */
  async openFirst(): Promise<void> {
    const found = await this.keeper.find().catch(() => this.keeper.startEmpty());
    if (location.hash.startsWith('#s=') && (await this.#openLink())) return;
    const id = lessonInAddress();
    const isOpen = id === undefined || id === lessonOf(found.session);
    if (!isOpen && (await this.#openLesson(id))) return;
    if (!(await this.#resume(found))) await this.#openNew();
  }

  /** Resumes a stored session. Returns false if there is none or it is damaged. */
  async #resume(found: ResumedSession): Promise<boolean> {
    const saved = found.session;
    if (saved === undefined) return false;
    const session = checkSession(saved);
    if (!isRefusal(session)) this.#showSnapshot(found);
    const refusal = isRefusal(session) ? session : await this.openSaved(session);
    if (refusal === undefined) {
      this.saveSoon();
      return true;
    }
    // Keep the damaged session, and save further work under a new key.
    await this.keeper.startNew();
    const run = (): void => download('kubarium-damaged.json', JSON.stringify(saved));
    const text = refusal.error === 'cancelled' ? i18n.current.cancelled : i18n.current.saveDamaged;
    this.#host.showNotice({ text, kind: 'bad', action: { text: i18n.current.download, run } });
    return false;
  }

  /** Opens a session with its lesson. Shows a notice if it replays differently now. */
  async openSaved(session: SessionFile): Promise<SessionProblem | undefined> {
    const id = lessonOf(session);
    const found = id === undefined ? undefined : await fetchLesson(id);
    if (id && !found) return { error: 'damaged', detail: `there is no lesson ${id}` };
    const refusal = await this.#open({ session, ...(found && { lesson: found.lesson }) });
    const differences =
      refusal === undefined ? await this.#host.director()?.differences() : undefined;
    if (!differences?.length) return refusal;
    await this.keeper.startNew(id);
    (await import('../session/differences.ts')).showDifferences(differences, session);
    return undefined;
  }

  async #openNew(): Promise<void> {
    const name = new URLSearchParams(location.search).get('world') ?? DEFAULT_WORLD;
    // Show the recorded first update until the world itself has started.
    if (name === DEFAULT_WORLD && opening !== undefined) {
      this.#host.showPicture(opening);
    }
    const refusal = await this.#open({ world: name });
    if (refusal === undefined) return;
    this.#host.showNotice({ text: refusalText(refusal, 'file', name), kind: 'bad' });
    await this.#open({ world: DEFAULT_WORLD });
  }

  /** Opens a lesson: from the start if `isAnew`, else from `saved` or its stored session. */
  async openLesson(id: string, isAnew = false, saved?: SessionFile): Promise<void> {
    await this.opened;
    await this.#openLesson(id, isAnew, saved);
  }

  async #openLesson(id: string, isAnew = false, saved?: SessionFile): Promise<boolean> {
    const found = await fetchLesson(id);
    if (found === undefined) {
      await reportMissingLesson(id, this.#host.showNotice);
      return false;
    }
    const { lesson } = found;
    await this.#saver.saveNow();
    const stored = await this.keeper.switchToLesson(id).catch(() => undefined);
    const session = isAnew ? undefined : checkSession(saved ?? stored);
    const isStored = session !== undefined && !isRefusal(session);
    const refusal = isStored ? await this.#open({ session, lesson }) : undefined;
    if (refusal?.error === 'cancelled') await this.keeper.startNew(id);
    if (!isStored || refusal !== undefined) {
      await this.#open({ lesson, world: lesson.world.name, seed: lesson.world.seed });
    }
    this.#host.onSwitched();
    this.saveSoon();
    return true;
  }

  /** Returns to the user's own cluster, as it was left. */
  async openSandbox(): Promise<void> {
    await this.opened;
    await this.#saver.saveNow();
    const stored = await this.keeper.switchToSandbox().catch(() => undefined);
    const session = checkSession(stored);
    const refusal = isRefusal(session) ? session : await this.openSaved(session);
    if (refusal !== undefined) {
      await this.keeper.startNew();
      await this.#openNew();
    }
    this.#host.onSwitched();
    this.saveSoon();
  }

  /** Shows the saved snapshot and playback state until the replay catches up. */
  #showSnapshot({ session, left, picture }: ResumedSession): void {
    this.lessonId = lessonOf(session);
    if (picture !== undefined) this.#host.showPicture(picture);
    if (left !== undefined) this.#host.restorePlayback(left);
  }

  async #openLink(): Promise<boolean> {
    const { fromFragment } = await import('../session/share.ts');
    const linked = fromFragment(location.hash);
    const refusal = isRefusal(linked) ? linked : await this.openSaved(linked);
    if (refusal !== undefined)
      this.#host.showNotice({ text: refusalText(refusal, 'link'), kind: 'bad' });
    else await this.#startAnother().then(this.#host.play);
    return refusal === undefined;
  }

  /** Saves under a new key from now on. The previous session stays as it was last saved. */
  async #startAnother(): Promise<void> {
    this.#host.onSwitched();
    await this.keeper.startNew(this.lessonId);
    this.saveSoon();
  }

  async #open(opening: OpenRequest): Promise<SessionProblem | undefined> {
    const { lessonId } = this;
    this.isOpening = true;
    this.isNew = opening.session === undefined;
    this.lessonId = opening.lesson?.id;
    this.#host.onOpening(opening);
    const refusal = await this.#host.director()?.open(opening);
    if (refusal !== undefined) {
      this.isOpening = false;
      this.lessonId = lessonId;
    }
    showInAddress(this.lessonId, this.isOpen && this.lessonId !== lessonId);
    return refusal;
  }

  /** Opens an imported session. The previous one stays stored. */
  openSession(session: SessionFile): Promise<boolean> {
    return this.#replace(() => this.openSaved(session));
  }

  async openFresh(world: string): Promise<void> {
    if (await this.#replace(() => this.#open({ world }), world))
      this.#host.showNotice({ text: i18n.current.sessionBegun, kind: 'good' });
  }

  async #replace(
    open: () => Promise<SessionProblem | undefined>,
    world?: string,
  ): Promise<boolean> {
    await this.#saver.saveNow();
    const refusal = await open();
    if (refusal === undefined) await this.#startAnother();
    else this.#host.showNotice({ text: refusalText(refusal, 'file', world), kind: 'bad' });
    return refusal === undefined;
  }

  async listEarlier(): Promise<void> {
    this.earlier = await this.keeper.earlier().catch(() => []);
  }

  async openEarlier({ tab }: EarlierSession): Promise<void> {
    await this.#saver.saveNow();
    const session = checkSession(await this.keeper.switchTo(tab));
    const refusal = isRefusal(session) ? session : await this.openSaved(session);
    if (refusal === undefined) this.#host.onSwitched();
    else {
      await this.keeper.startNew();
      this.#host.showNotice({ text: refusalText(refusal, 'file'), kind: 'bad' });
    }
    this.saveSoon();
  }

  /** A guest page does not save its world. */
  saveSoon(): void {
    if (!isGuest()) this.#saver.schedule();
  }
}
