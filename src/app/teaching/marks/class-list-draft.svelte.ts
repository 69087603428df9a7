/** A class list that the teacher has chosen, dropped or pasted, until they accept it. */
import {
  type ClassList,
  classListLimits,
  type ClassListProblem,
} from '../../../worker/for-gradebook.ts';
import { runTask } from '../../state/connection/run-task.ts';

const readTimeoutMs = 30_000;

type Outcome = ClassList | { readonly problem: ClassListProblem | 'failed' };

class ClassListDraft {
  isOpen = $state(false);
  text = $state('');
  outcome = $state.raw<Outcome>();
  #latest: unknown;

  open(text = ''): void {
    this.isOpen = true;
    this.text = text;
    void this.readText();
  }

  async readText(): Promise<void> {
    await this.#read(this.text.trim() === '' ? undefined : new Blob([this.text]));
  }

  async openFile(file: File): Promise<void> {
    this.isOpen = true;
    this.text = '';
    await this.#read(file);
  }

  async #read(source: Blob | undefined): Promise<void> {
    this.#latest = source;
    this.outcome = undefined;
    if (source === undefined) return;
    // One more byte than the limit is enough to refuse it.
    const outcome = await source
      .slice(0, classListLimits.bytes + 1)
      .arrayBuffer()
      .then((bytes) => runTask('readClassList', [new Uint8Array(bytes)], readTimeoutMs))
      .catch((): Outcome => ({ problem: 'failed' }));
    if (this.#latest === source) this.outcome = outcome;
  }
}

export const classListDraft = new ClassListDraft();
