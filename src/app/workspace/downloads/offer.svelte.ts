/** The offer to add a real file that a command has asked for. Only its button makes a request. */
import { SvelteSet } from 'svelte/reactivity';
import {
  contentProblem,
  downloadKey,
  type DownloadProblem,
  fileNameIn,
  maxDownloadBytes,
  type MissingFile,
} from '../../../lib/web/downloads.ts';
import { downloadFile } from '../../../worker/download-file.ts';
import { textOf } from '../../../worker/saved.ts';
import { can } from '../../route/capabilities.ts';
import { world } from '../../state/world.svelte.ts';
import { showNotice } from '../../ui/notices.svelte.ts';
import { shell } from '../console/console.svelte.ts';
import { guide } from '../guide.ts';
import { sessionHasRoomFor } from '../home-files/session-room.ts';
import { messages } from './messages.ts';

/** A pack's lesson, a drill and an exam's task are lessons too. */
const isOwnSandbox = (): boolean => guide.current.task === undefined && can.download;

/** Returns the line in the learner's history that asked for a file, unless it has several lines. */
function findTypedLine({ url, args }: MissingFile): string | undefined {
  const [program = '', ...rest] = args;
  const line = shell.active.editor.history.findLast(
    (each) =>
      each.includes(program) && (each.includes(rest.join(' ')) || each.includes(downloadKey(url))),
  );
  return line === undefined || /\\$|<</.test(line) ? undefined : line;
}

class DownloadOffer {
  /** The request whose file is being downloaded or read. */
  busy = $state.raw<MissingFile>();
  #failure = $state.raw<{ readonly url: string; readonly problem: DownloadProblem }>();
  /** A Pod may ask again and again, so only a typed command reopens a closed offer. */
  readonly #closed = new SvelteSet<string>();

  /** The request that is offered now. */
  get file(): MissingFile | undefined {
    if (!isOwnSandbox()) return undefined;
    const open = world.missingFiles.filter(({ url, isTyped }) => isTyped || !this.#closed.has(url));
    return this.busy ?? open.findLast(({ isTyped }) => isTyped) ?? open[0];
  }

  /** Why the last attempt to add that file failed. */
  get problem(): DownloadProblem | undefined {
    return this.#failure?.url === this.file?.url ? this.#failure?.problem : undefined;
  }

  /** Whether a file has the offered one's name, apart from what a browser adds when it saves. */
  matches({ name }: File): boolean {
    const plain = (text: string): string => text.replace(/ ?\(\d+\)|\.txt$/g, '').toLowerCase();
    return this.file !== undefined && plain(name) === plain(fileNameIn(this.file.url));
  }

  download(): Promise<void> {
    return this.#add((url) => downloadFile(url));
  }

  /** Lets one of the learner's files stand for the URL. */
  use(own: File): Promise<void> {
    return this.#add(async (url) => {
      if (own.size > maxDownloadBytes) return { type: 'too-large' };
      const bytes = await own.arrayBuffer().catch(() => undefined);
      if (bytes === undefined) return { type: 'unreadable' };
      const text = textOf(new Uint8Array(bytes));
      return contentProblem(url, text) ?? text;
    });
  }

  close(): void {
    const { url = '' } = this.file ?? {};
    this.#closed.add(url);
    this.busy = this.#failure = undefined;
    world.dismissMissingFile(url);
  }

  async #add(read: (url: string) => Promise<string | DownloadProblem>): Promise<void> {
    if (this.file === undefined) return;
    // The copy identifies this attempt: a dropped file replaces a download that hangs.
    const file = (this.busy = { ...this.file });
    const { url } = file;
    const { resets } = world;
    this.#failure = undefined;
    const text = await read(url);
    const fits =
      typeof text === 'string' && (await sessionHasRoomFor({ type: 'download', url, text }));
    if (this.busy !== file) return;
    // After a reset, the page shows another time or another session.
    if (!fits || world.resets !== resets) {
      this.busy = undefined;
      if (!fits)
        this.#failure = {
          url,
          problem: typeof text === 'string' ? { type: 'session-full' } : text,
        };
      return;
    }
    this.close();
    await world.act({ type: 'download', url, text });
    announce(file, text);
  }
}

/** Says that a file was added, and puts its command back at the prompt. */
function announce(file: MissingFile, content: string): void {
  const words = messages.current;
  const line = file.isTyped ? findTypedLine(file) : undefined;
  if (line === undefined) shell.active.focus();
  else shell.active.offer(line);
  const mayHaveController =
    file.url.endsWith('.tgz') ||
    (content.includes('CustomResourceDefinition') && content.includes('serviceAccountName'));
  const text =
    words.added(fileNameIn(file.url)) +
    (line === undefined ? words.runAgain : words.pressEnter) +
    (mayHaveController ? words.standIn : '');
  showNotice({ text, kind: 'good', closesOnInput: true });
}

export const downloadOffer = new DownloadOffer();
