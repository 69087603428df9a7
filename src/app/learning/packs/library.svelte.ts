/** The lessons and course plans from packs: those stored in this browser, and those published beside the page. */
import type { PackContents, PackedLesson } from '../../../worker/for-lessons.ts';
import type { CoursePlan } from '../../../worker/for-plans.ts';
import { pageOptions } from '../../route/page-options.ts';
import { runTask } from '../../state/connection/run-task.ts';
import { packMessages } from './messages.ts';
import { downloadPublished } from './published.ts';
import { deletePack, loadPacks, savePack, watchPacks } from './store.ts';

export interface OpenPack {
  readonly key: string;
  readonly lessons: readonly PackedLesson[];
  readonly plan?: CoursePlan | undefined;
  readonly text: string;
  /** The file beside the page that it came from. */
  readonly file?: string | undefined;
}

/** The limit for a new pack. The largest takes a few seconds. One that marks depend on has no limit. */
const parseTimeoutMs = 60_000;

export const parsePack = (text: string, isNew = true): Promise<PackContents<PackedLesson>> =>
  runTask('unpack', [text], isNew ? parseTimeoutMs : undefined).catch((problem: unknown) => ({
    problem: problem instanceof Error ? problem.message : String(problem),
  }));

const idOf = ({ entry }: PackedLesson): string => entry.id;

const keyOf = ({ lessons, plan }: Pick<OpenPack, 'lessons' | 'plan'>): string =>
  plan === undefined ? lessons.map(idOf).join(',') : `plan:${plan.id}`;

class PackLibrary {
  /** Oldest first. If several packs have a lesson, the newest one's counts. */
  packs = $state.raw<readonly OpenPack[]>([]);
  /** The reasons why stored or published packs could not be opened. */
  problems = $state.raw<readonly string[]>([]);
  /** The texts of the packs that this tab has seen in the store, by key. */
  readonly #stored = new Map<string, string>();
  /** Lessons that are neither stored nor listed, by the name that they were opened with. */
  #unlisted = $state.raw<Readonly<Record<string, readonly PackedLesson[]>>>({});
  readonly #unlistedRequests = new Map<string, { text: string; done: Promise<void> }>();
  #following = Promise.resolve();
  #loaded: Promise<void> | undefined;

  /** Reads the stored and the published packs, once for each visit. */
  load(): Promise<void> {
    return (this.#loaded ??= this.#load());
  }

  /** The plans that this browser has received, oldest first, each in its highest revision. */
  get plans(): CoursePlan[] {
    return this.packs.flatMap(({ plan }) => plan ?? []);
  }

  packOfPlan(id: string | undefined): OpenPack | undefined {
    return this.packs.find(({ plan }) => plan !== undefined && plan.id === id);
  }

  find(id: string): PackedLesson | undefined {
    return [...Object.values(this.#unlisted), ...this.packs.map(({ lessons }) => lessons)]
      .flat()
      .findLast((one) => idOf(one) === id);
  }

  /** Lets `find` return a pack's lessons until the page closes, without storing or listing them. */
  openLessons(name: string, text: string): Promise<void> {
    const last = this.#unlistedRequests.get(name);
    if (last?.text === text) return last.done;
    const done = Promise.all([parsePack(text, false), last?.done]).then(([contents]) => {
      if ('lessons' in contents) this.#unlisted = { ...this.#unlisted, [name]: contents.lessons };
    });
    this.#unlistedRequests.set(name, { text, done });
    return done;
  }

  /** Returns the lesson that follows one in its pack. A plan has an order of its own. */
  after(id: string): PackedLesson | undefined {
    const lessons = this.packs.findLast(
      (pack) => !pack.plan && pack.lessons.map(idOf).includes(id),
    )?.lessons;
    return lessons?.[lessons.map(idOf).indexOf(id) + 1];
  }

  /** Opens and stores a pack that the user has chosen, unless its plan is here in a higher revision. */
  async add(text: string): Promise<PackContents<PackedLesson>> {
    await this.load();
    return await this.#open(text, true);
  }

  /** Stores a pack from a progress file, unless a newer version is stored. Returns false if that fails. */
  async restore(text: string, savedAt: number): Promise<boolean> {
    await this.load();
    if ([...this.#stored.values()].includes(text)) return true;
    const contents = await parsePack(text);
    if ('problem' in contents) return false;
    const [key, revision] = [keyOf(contents), contents.plan?.revision];
    const isStored = await savePack({
      key,
      savedAt: Math.min(savedAt, Date.now()),
      text,
      revision,
    });
    await this.#follow();
    return isStored;
  }

  /** Opens the packs that were added to the store, and closes those that were removed. */
  #follow(): Promise<void> {
    return (this.#following = this.#following.then(async () => {
      const removed = new Set(this.#stored.keys());
      const stored = await loadPacks(() => removed.clear());
      for (const { key, text } of stored) {
        removed.delete(key);
        if (this.#stored.get(key) === text) continue;
        this.#stored.set(key, text);
        await this.#open(text, false);
      }
      for (const key of removed) this.#stored.delete(key);
      this.packs = this.packs.filter(({ key }) => !removed.has(key));
    }));
  }

  async remove(key: string): Promise<void> {
    this.packs = this.packs.filter((pack) => pack.key !== key);
    await deletePack(key);
  }

  async #load(): Promise<void> {
    const [stored, published] = await Promise.all([loadPacks(), downloadPublished()]);
    for (const { key, text } of stored) {
      this.#stored.set(key, text);
      if (published.some((one) => 'text' in one && one.text === text)) continue;
      const opened = await this.#open(text, false);
      if ('problem' in opened) this.#addProblem(key, opened.problem);
    }
    for (const download of published) {
      const { file } = download;
      const opened = 'text' in download ? await this.#open(download.text, true, file) : download;
      // Offline, the stored copy is used.
      const isHarmless =
        'isOffline' in opened && (this.packs.length > 0 || file !== pageOptions.pack);
      if ('problem' in opened && !isHarmless) this.#addProblem(file, opened.problem);
    }
    watchPacks(() => void this.#follow());
  }

  #addProblem(name: string, problem: string): void {
    const text = packMessages.current.unreadable(name.slice(0, 80), problem.slice(0, 300));
    this.problems = [...this.problems, text];
  }

  async #open(text: string, isNew: boolean, file?: string): Promise<PackContents<PackedLesson>> {
    const contents = await parsePack(text, isNew);
    if ('problem' in contents) return contents;
    const { lessons, plan } = contents;
    const known = this.packOfPlan(plan?.id);
    if (plan && known?.plan && known.plan.revision > plan.revision) {
      // A published file that is out of date still leads to its plan.
      if (file) this.packs = this.packs.map((pack) => (pack === known ? { ...pack, file } : pack));
      return contents;
    }
    const ids = lessons.map(idOf);
    const key = keyOf(contents);
    const replaced = this.packs.filter((pack) =>
      plan || pack.plan ? pack.key === key : pack.lessons.every((one) => ids.includes(idOf(one))),
    );
    const others = this.packs.filter((pack) => !replaced.includes(pack));
    this.packs = [...others, { key, lessons, plan, text, file }];
    if (!isNew) return contents;
    const revision = plan?.revision;
    if (await savePack({ key, savedAt: Date.now(), text, revision })) this.#stored.set(key, text);
    return contents;
  }
}

export const library = new PackLibrary();
