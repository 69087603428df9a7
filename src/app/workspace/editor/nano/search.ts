/** nano's search, replacement and Go To Line. */
import type { NanoBuffer } from './buffer.ts';
import { counted, type StatusLine } from './prompt.ts';

export class NanoSearch {
  #needle = '';
  #isCaseSensitive = false;
  readonly #buffer: NanoBuffer;
  readonly #status: StatusLine;

  constructor(buffer: NanoBuffer, status: StatusLine) {
    this.#buffer = buffer;
    this.#status = status;
  }

  /** The choices that jump to either end of the file. */
  get #ends(): Record<string, () => void> {
    return {
      '^Y First Line': () => this.#buffer.goTo(1),
      '^V Last Line': () => this.#buffer.goTo(-1),
    };
  }

  ask(purpose: 'forward' | 'backward' | 'replace', text = ''): void {
    const status = this.#status;
    const kind = { forward: '', backward: ' [Backwards]', replace: ' (to replace)' }[purpose];
    const label = `Search${this.#isCaseSensitive ? ' [Case Sensitive]' : ''}${kind}${this.#needle && ` [${this.#needle}]`}:`;
    const choices = {
      'M-C Case Sens': () => {
        this.#isCaseSensitive = !this.#isCaseSensitive;
        this.ask(purpose, status.text);
      },
      'M-R Reg.exp.': () => (status.message = 'Regular expressions are not simulated in Kubarium'),
      '^R Replace': () => this.ask('replace', status.text),
      '^T Go To Line': () => this.askForLine(),
      ...this.#ends,
    };
    const submit = (answer: string): void => {
      this.#needle = answer || this.#needle;
      if (this.#needle === '') status.message = 'Cancelled';
      else if (purpose !== 'replace') this.next(purpose === 'forward' ? 1 : -1);
      else status.ask({ label: 'Replace with:', submit: (by) => this.#replace(by) });
    };
    status.ask({ label, choices, submit }, text);
  }

  askForLine(): void {
    const label = 'Enter line number, column number:';
    this.#status.ask({ label, choices: this.#ends, submit: (text) => this.goTo(text) });
  }

  /** Moves to `LINE` or `LINE,COLUMN`. */
  goTo(text: string): void {
    const found = /^(-?\d+)?(?:[,.: ]+(\d+))?$/.exec(text.trim());
    if (found)
      this.#buffer.goTo(Number(found[1] ?? this.#buffer.position.line), Number(found[2] ?? 1));
    else this.#status.message = 'Invalid line or column number';
  }

  next(direction: 1 | -1): void {
    const { cursor } = this.#buffer.area;
    const all = direction > 0 ? this.#matches() : this.#matches().toReversed();
    const ahead = all.find((at) => (at - cursor) * direction > 0);
    const found = ahead ?? all[0];
    if (found === undefined) return;
    this.#buffer.moveTo(found);
    if (ahead === undefined)
      this.#status.message = found === cursor ? 'This is the only occurrence' : 'Search Wrapped';
  }

  /** Returns where the search text occurs, and says so if that is nowhere. */
  #matches(): number[] {
    const needle = this.#needle;
    const pattern = new RegExp(
      needle.replaceAll(/\W/g, '\\$&'),
      this.#isCaseSensitive ? 'g' : 'gi',
    );
    const all = needle === '' ? [] : [...this.#buffer.area.text.matchAll(pattern)];
    if (all.length === 0)
      this.#status.message = needle === '' ? 'No current search pattern' : `"${needle}" not found`;
    return all.map(({ index }) => index);
  }

  /** Asks about each match in the marked text, or from the cursor once around the file. */
  #replace(by: string): void {
    const [buffer, status, { length }] = [this.#buffer, this.#status, this.#needle];
    const [from, to] = buffer.region ?? [0, Infinity];
    const all = this.#matches().filter((at) => at >= from && at + length <= to);
    let { cursor } = buffer.area;
    let left = [...all.filter((at) => at >= cursor), ...all.filter((at) => at < cursor)];
    let count = 0;
    const finish = (): void => {
      buffer.isMarked = false;
      buffer.area.select(cursor, cursor);
      if (all.length > 0) status.message = `Replaced ${counted(count, 'occurrence')}`;
    };
    const replaceFirst = (): void => {
      const at = left.shift() ?? 0;
      const moved = (other: number): number =>
        other > at ? Math.max(at, other + by.length - length) : other;
      buffer.replace(at, at + length, by);
      [left, cursor, count] = [left.map(moved), moved(cursor), count + 1];
    };
    const askNext = (skipped: number, replaced: number): void => {
      left.splice(0, skipped);
      for (let done = 0; done < replaced; done++) replaceFirst();
      const [at] = left;
      if (at === undefined) return finish();
      buffer.area.select(at + length, at);
      const choices = {
        'Y Yes': () => askNext(0, 1),
        'N No': () => askNext(1, 0),
        'A All': () => askNext(0, left.length),
      };
      status.ask({ label: 'Replace this instance?', choices, cancel: finish });
    };
    askNext(0, 0);
  }
}
