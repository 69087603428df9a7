/**
 * A JSON value in local storage that several tabs change.
 *
 * A change is a function, and is applied to what is stored now. Local storage has no lock, so two tabs
 * can still read the same value, and the second write then lacks the first one's change. Each write
 * therefore has a stamp, which names the last change of each tab that the value includes. A tab that
 * misses its own change there applies it again. A reset that came after a change includes it in this
 * sense, so it is not undone.
 *
 * Other tabs receive a stamp and its value one after the other. So the stamp is written first, and also
 * describes the value that it replaces: in between, no tab misses a change and writes the old value back.
 */
import { createSubscriber } from 'svelte/reactivity';
import { fnv1a } from '../../kernel/fnv.ts';
import { isObject } from '../../lib/json.ts';
import { requestPersistence } from './persistence.ts';
import { reportProblem, reportWriteError } from './problems.ts';

export interface ValueFormat<Value> {
  /** Returns the key. Throws if the page may not store anything. */
  readonly key: () => string;
  readonly empty: Value;
  /** Returns undefined if the JSON is damaged. */
  readonly parse: (json: unknown) => Value | undefined;
  /** Returns the JSON to store, if that is not the value itself. */
  readonly toJson?: (value: Value) => unknown;
  /** Whether a change is the user's work, which the browser is then asked to keep. */
  readonly isWork?: boolean;
}

/** The stamp has its own key, so that earlier releases can read the value. */
interface Stamp {
  /** The hash of the text that it was written with. */
  readonly hash: number;
  /** The number of each tab's last change, by tab. */
  readonly changes: Readonly<Record<string, number>>;
  /** Describes the text that is still stored until the new one arrives. */
  readonly previous?: Stamp;
}

interface Change<Value> {
  readonly number: number;
  readonly apply: (value: Value) => Value;
  /** When it was written, in real ms since 1970. Infinity until then. */
  writtenAt: number;
}

/** The key of a damaged value's copy starts with this. */
export const DAMAGED_KEY_PREFIX = 'damaged:';
/** A write reaches the other tabs well within this time. */
const RACE_MS = 5_000;
/** The time for racing writes to arrive, so that one repair is enough. */
const SETTLE_MS = 100;
const MAX_TABS = 20;

export function parseJson(text: string | null | undefined): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}

export class StoredValue<Value> {
  readonly #format: ValueFormat<Value>;
  readonly #tab = `t${Math.random().toString(36).slice(2, 10)}`;
  readonly #listeners = new Set<() => void>();
  readonly #track = createSubscriber((update) => this.watch(update));
  /** The stored value, with this tab's changes that it lacks. */
  #value: Value;
  /** The texts that were last read or written. */
  #text: string | null = null;
  #stampText: string | null = null;
  #included: Stamp['changes'] = {};
  /** This tab's changes that are not written, or that a racing write may still remove. */
  #changes: Change<Value>[] = [];
  #count = 0;
  #isUnsaved = false;

  constructor(format: ValueFormat<Value>) {
    this.#format = format;
    this.#value = format.empty;
    globalThis.addEventListener?.('storage', ({ key }) => {
      if (key !== null && !key.endsWith(this.#key)) return;
      setTimeout(() => {
        this.#repair();
        this.#notify();
      }, SETTLE_MS);
    });
    // That timer does not outlive the page.
    globalThis.addEventListener?.('pagehide', () => this.#changes.length > 0 && this.#repair());
  }

  /** The value. An effect that reads it runs again when any tab changes it. */
  get current(): Value {
    this.#track();
    return this.read();
  }

  /** Whether a change could not be stored. It then lasts as long as the page, and the next one retries. */
  get isUnsaved(): boolean {
    this.#track();
    return this.#isUnsaved;
  }

  /** Returns the value, without making an effect depend on it. */
  read(): Value {
    try {
      const key = this.#format.key();
      const text = localStorage.getItem(key);
      const stampText = localStorage.getItem(`stamp:${key}`);
      if (text !== this.#text || stampText !== this.#stampText) this.#load(text, stampText);
    } catch {
      // Without storage, the value in memory is all that there is.
    }
    return this.#value;
  }

  /**
   * Changes the value; undefined deletes it. Returns false if it could not be stored.
   * @param apply may be called again later, also with a value that already has the change.
   */
  update(apply: (value: Value) => Value): boolean {
    const before = this.read();
    this.#value = apply(before);
    if (this.#value === before) return !this.#isUnsaved;
    this.#changes.push({ number: (this.#count += 1), apply, writtenAt: Infinity });
    this.#write();
    if (this.#format.isWork) requestPersistence();
    this.#notify();
    return !this.#isUnsaved;
  }

  /** Calls `listener` after any tab has changed the value. Returns a function that stops this. */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  get #key(): string {
    try {
      return this.#format.key();
    } catch {
      return '';
    }
  }

  /** Writes this tab's changes again, if the stored value lacks them. */
  #repair(): void {
    this.read();
    if (this.#isUnsaved) this.#write();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }

  #forgetOldChanges(): void {
    this.#changes = this.#changes.filter(({ writtenAt }) => writtenAt > Date.now() - RACE_MS);
  }

  #load(text: string | null, stampText: string | null): void {
    [this.#text, this.#stampText] = [text, stampText];
    const latest = parseJson(stampText) as Stamp | undefined;
    const hash = fnv1a(text ?? '');
    const stamp = [latest, latest?.previous].find((each) => each?.hash === hash);
    this.#included = { ...stamp?.changes };
    // The user has cleared the site's data.
    if (text === null && stamp === undefined) this.#changes = [];
    this.#forgetOldChanges();
    const lost = this.#changes.filter(({ number }) => number > (this.#included[this.#tab] ?? 0));
    const { parse, empty } = this.#format;
    this.#value = lost.reduce((value, { apply }) => apply(value), parse(parseJson(text)) ?? empty);
    this.#isUnsaved = lost.length > 0;
  }

  #write(): void {
    this.#isUnsaved = true;
    const found = parseJson(this.#text);
    if (isObject(found) && Number(found['version']) > 1) return reportProblem('newer');
    try {
      const key = this.#format.key();
      const isDamaged = this.#format.parse(found) === undefined;
      if (this.#text !== null && isDamaged) {
        localStorage.setItem(`${DAMAGED_KEY_PREFIX}${fnv1a(this.#text) >>> 0}:${key}`, this.#text);
        reportProblem('damaged');
      }
      const json = this.#format.toJson?.(this.#value) ?? this.#value;
      // Another release may have added fields.
      const whole = !isDamaged && isObject(found) && isObject(json) ? { ...found, ...json } : json;
      this.#store(key, whole === undefined ? null : JSON.stringify(whole));
    } catch (error) {
      return reportWriteError(error);
    }
    this.#isUnsaved = false;
    for (const change of this.#changes) change.writtenAt = Math.min(change.writtenAt, Date.now());
    this.#forgetOldChanges();
  }

  #store(key: string, text: string | null): void {
    const others = Object.entries(this.#included).filter(([tab]) => tab !== this.#tab);
    const changes = { ...Object.fromEntries(others.slice(-MAX_TABS)), [this.#tab]: this.#count };
    const previous = { hash: fnv1a(this.#text ?? ''), changes: this.#included };
    const stamp: Stamp = { hash: fnv1a(text ?? ''), changes, previous };
    const stampText = JSON.stringify(stamp);
    try {
      localStorage.setItem(`stamp:${key}`, stampText);
      this.#stampText = stampText;
    } finally {
      // A full store may refuse the stamp, but take a shorter value.
      if (text === null) localStorage.removeItem(key);
      else localStorage.setItem(key, text);
      this.#text = text;
    }
    this.#included = changes;
  }
}

/** Returns the strings in a list, or undefined if it is no list. */
export const parseStrings = (json: unknown): readonly string[] | undefined =>
  Array.isArray(json) ? json.filter((each) => typeof each === 'string') : undefined;

/** Returns the fields in which `after` differs from `before`. */
export const changedFields = <Value extends object>(
  before: Partial<Value>,
  after: Value,
): Partial<Value> =>
  Object.fromEntries(
    Object.entries(after).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name as keyof Value]),
    ),
  ) as Partial<Value>;
