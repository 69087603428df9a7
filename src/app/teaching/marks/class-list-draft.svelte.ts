/** A class list that the teacher has chosen, dropped or pasted, until they accept it. */
import { type Encoding, windowsEncodings } from '../../../lib/text/encodings.ts';
import {
  classListLimits,
  type ClassListOutcome,
  type ClassListTasks,
} from '../../../worker/for-gradebook.ts';
import ClassListWorker from '../../../worker/spreadsheet/class-list.worker.ts?worker';
import { i18n } from '../../locales/i18n.svelte.ts';
import { TaskWorker } from '../../state/connection/task-worker.ts';
import { showWait } from '../../ui/press-feedback.ts';

const readLimitSeconds = 30;

type Outcome = ClassListOutcome | { readonly problem: 'failed' };

class ClassListDraft {
  isOpen = $state(false);
  text = $state('');
  outcome = $state.raw<Outcome>();
  /** The encoding that the user can change, if the file declares none. */
  encoding = $state<Encoding>();
  #file: File | undefined;
  #latest: unknown;

  open(text = ''): void {
    this.isOpen = true;
    this.text = text;
    void this.readText();
  }

  async readText(): Promise<void> {
    this.#file = this.encoding = undefined;
    await this.#read(this.text.trim() === '' ? undefined : new Blob([this.text]));
  }

  async openFile(file: File): Promise<void> {
    this.isOpen = true;
    this.text = '';
    this.#file = file;
    this.encoding = undefined;
    const outcome = await this.#read(file);
    if (!outcome || !('isEncodingOpen' in outcome) || !outcome.isEncodingOpen) return;
    this.encoding = 'utf-8';
    // The choice then starts at what Excel writes in the page's language.
    if ('problem' in outcome && outcome.problem === 'encoding')
      await this.chooseEncoding(windowsEncodings(i18n.language).text);
  }

  async chooseEncoding(encoding: Encoding): Promise<void> {
    this.encoding = encoding;
    await this.#read(this.#file);
  }

  /** Returns undefined if a later reading has started. */
  async #read(source: Blob | undefined): Promise<Outcome | undefined> {
    const file = { name: this.#file?.name, encoding: this.encoding };
    this.#latest = file;
    this.outcome = undefined;
    if (source === undefined) return undefined;
    const worker = new TaskWorker<ClassListTasks>(() => new ClassListWorker());
    // One more byte than the limit is enough to refuse it.
    const outcome = await source
      .slice(0, classListLimits.bytes + 1)
      .arrayBuffer()
      .then((buffer) => {
        const whole = { ...file, bytes: new Uint8Array(buffer) };
        return showWait(
          worker.call(async (remote) => await remote.readClassList(whole), readLimitSeconds),
        );
      })
      .finally(() => worker.stop())
      .catch((): Outcome => ({ problem: 'failed' }));
    return this.#latest === file ? (this.outcome = outcome) : undefined;
  }
}

export const classListDraft = new ClassListDraft();
