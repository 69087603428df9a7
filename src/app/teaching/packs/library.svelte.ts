/** The lessons from packs: those stored in this browser, and those published beside the page. */
import type { PackContents, PackedLesson } from '../../../worker/for-lessons.ts';
import { runTask } from '../../state/run-task.ts';
import { packMessages } from './messages.ts';
import { downloadPublished, packInAddress } from './published.ts';
import { deletePack, loadPacks, savePack } from './store.ts';

export interface OpenPack {
  readonly key: string;
  readonly lessons: readonly PackedLesson[];
  /** The file beside the page that it came from. */
  readonly file?: string | undefined;
}

/** The largest pack takes a few seconds. */
const parseTimeoutMs = 60_000;

const parsePack = (text: string): Promise<PackContents<PackedLesson>> =>
  runTask('unpack', [text], parseTimeoutMs).catch((problem: unknown) => ({
    problem: problem instanceof Error ? problem.message : String(problem),
  }));

const idOf = ({ entry }: PackedLesson): string => entry.id;

class PackLibrary {
  /** Oldest first. If several packs have a lesson, the newest one's counts. */
  packs = $state.raw<readonly OpenPack[]>([]);
  /** The reasons why published packs could not be opened. */
  problems = $state.raw<readonly string[]>([]);
  #loaded: Promise<void> | undefined;

  /** Reads the stored and the published packs, once for each visit. */
  load(): Promise<void> {
    return (this.#loaded ??= this.#load());
  }

  find(id: string): PackedLesson | undefined {
    return this.packs.flatMap(({ lessons }) => lessons).findLast((one) => idOf(one) === id);
  }

  /** Returns the lesson that follows one in its pack. */
  after(id: string): PackedLesson | undefined {
    const lessons = this.packs.findLast((pack) => pack.lessons.map(idOf).includes(id))?.lessons;
    return lessons?.[lessons.map(idOf).indexOf(id) + 1];
  }

  /** Opens and stores a pack that the user has chosen. */
  async add(text: string): Promise<PackContents<PackedLesson>> {
    await this.load();
    return await this.#open(text, true);
  }

  async remove(key: string): Promise<void> {
    this.packs = this.packs.filter((pack) => pack.key !== key);
    await deletePack(key);
  }

  async #load(): Promise<void> {
    const [stored, published] = await Promise.all([loadPacks(), downloadPublished()]);
    for (const { text } of stored) {
      if (!published.some((one) => 'text' in one && one.text === text))
        await this.#open(text, false);
    }
    for (const download of published) {
      const { file } = download;
      const opened = 'text' in download ? await this.#open(download.text, true, file) : download;
      // Offline, the stored copy is used.
      const isHarmless =
        'isOffline' in opened && (this.packs.length > 0 || file !== packInAddress());
      if ('problem' in opened && !isHarmless) {
        const problem = packMessages.current.unreadable(
          file.slice(0, 80),
          opened.problem.slice(0, 300),
        );
        this.problems = [...this.problems, problem];
      }
    }
  }

  async #open(text: string, isNew: boolean, file?: string): Promise<PackContents<PackedLesson>> {
    const contents = await parsePack(text);
    if ('problem' in contents) return contents;
    const { lessons } = contents;
    const ids = lessons.map(idOf);
    const key = ids.join(',');
    const replaced = this.packs.filter((pack) =>
      pack.lessons.every((one) => ids.includes(idOf(one))),
    );
    this.packs = [...this.packs.filter((pack) => !replaced.includes(pack)), { key, lessons, file }];
    if (!isNew) return contents;
    await savePack({ key, savedAt: Date.now(), text });
    for (const pack of replaced) if (pack.key !== key) await deletePack(pack.key);
    return contents;
  }
}

export const library = new PackLibrary();
