import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../kernel/random.ts';
import { isObject } from '../../lib/json.ts';
import { storageProblems } from './problems.ts';
import { parseJson, parseStrings, StoredValue } from './stored-value.ts';

/** A browser process: it reads its own copy of local storage, and learns of other writes later. */
class Tab {
  readonly items = new Map<string, string>();
  /** The writes of all tabs that it has not seen yet, in the one order that the browser gave them. */
  readonly inbox: { key: string; text: string; from: Tab }[] = [];
  readonly list: StoredValue<readonly string[]>;
  isFull = false;
  readonly #all: Tab[];
  readonly #listeners: Record<string, (event?: { key: string }) => void> = {};

  constructor(all: Tab[] = []) {
    this.#all = all;
    all.push(this);
    vi.stubGlobal(
      'addEventListener',
      (type: string, listener: () => void) => (this.#listeners[type] ??= listener),
    );
    this.list = new StoredValue({ key: () => 'list', empty: [], parse: parseStrings });
  }

  enter(): this {
    vi.stubGlobal('localStorage', this);
    return this;
  }

  getItem = (key: string): string | null => this.items.get(key) ?? null;

  setItem(key: string, text: string): void {
    if (this.isFull) throw new DOMException('', 'QuotaExceededError');
    this.items.set(key, text);
    for (const tab of this.#all) tab.inbox.push({ key, text, from: this });
  }

  /** @param count the number of writes that arrive before its timers run. */
  receive(count = Infinity): void {
    this.#takeWrites(count);
    vi.runAllTimers();
  }

  /** Closes the page before its timers have run. */
  close(): void {
    this.#takeWrites();
    this.#listeners['pagehide']?.();
    vi.clearAllTimers();
    this.#all.splice(this.#all.indexOf(this), 1);
  }

  #takeWrites(count = Infinity): void {
    this.enter();
    for (const { key, text, from } of this.inbox.splice(0, count)) {
      this.items.set(key, text);
      if (from !== this) this.#listeners['storage']?.({ key });
    }
  }

  add(item: string): boolean {
    return this.enter().list.update((all) => [...new Set([...all, item])]);
  }

  get stored(): readonly string[] {
    return parseStrings(parseJson(this.getItem('list'))) ?? [];
  }
}

function settle(tabs: readonly Tab[]): void {
  while (tabs.some(({ inbox }) => inbox.length > 0)) for (const tab of tabs) tab.receive();
}

/** Adds items from three tabs whose writes race, and returns those that are lost. */
function lostItems(seed: number, add: (tab: Tab, item: string) => void): string[] {
  const random = new SeededRandom(seed, 'tabs');
  const tabs: Tab[] = [];
  const [first] = [new Tab(tabs), new Tab(tabs), new Tab(tabs)];
  const items = Array.from({ length: 30 }, (_, index) => `step-${index}`);
  for (const item of items) {
    add(random.pick(tabs), item);
    if (random.fraction() < 0.6) random.pick(tabs).receive(random.pick([1, 2, 3, Infinity]));
  }
  settle(tabs);
  return items.filter((item) => !first.stored.includes(item));
}

beforeEach(() => {
  vi.useFakeTimers();
  storageProblems.clear();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('racing writes lose nothing, while merging before each write is not enough', () => {
  const merge = (tab: Tab, item: string) =>
    tab.setItem('list', JSON.stringify([...tab.stored, item]));
  for (let seed = 1; seed <= 100; seed++) {
    expect(
      lostItems(seed, (tab, item) => tab.add(item)),
      `seed ${seed}`,
    ).toEqual([]);
    expect(lostItems(seed, merge), `seed ${seed}`).not.toEqual([]);
  }
});

test.each([true, false])(
  'another tab does not undo a reset (it has seen the reset: %s)',
  (hasSeen) => {
    const tabs: Tab[] = [];
    const [one, two] = [new Tab(tabs), new Tab(tabs)];
    one.add('old');
    settle(tabs);
    two.enter().list.update((all) => all.filter((item) => item !== 'old'));
    if (hasSeen) settle(tabs);
    one.add('new');
    settle(tabs);
    expect([one.stored, two.stored]).toEqual([['new'], ['new']]);
  },
);

test('a full store is reported, and gets the change with the next write', () => {
  const tabs: Tab[] = [];
  const [one, two] = [new Tab(tabs), new Tab(tabs)];
  one.isFull = true;
  expect(one.add('a')).toBe(false);
  expect([...storageProblems]).toEqual(['full']);
  vi.advanceTimersByTime(60_000);
  two.add('b');
  settle(tabs);
  one.isFull = false;
  one.add('c');
  expect(one.stored).toEqual(['b', 'a', 'c']);
});

test('a damaged value is copied and reported before it is replaced', () => {
  const tab = new Tab();
  tab.items.set('list', '["cut off');
  tab.add('a');
  expect(tab.stored).toEqual(['a']);
  expect([...tab.items.values()]).toContain('["cut off');
  expect([...storageProblems]).toEqual(['damaged']);
});

test('the value of a later release is left alone', () => {
  const tab = new Tab();
  tab.items.set('list', '{"version":2}');
  expect(tab.add('a')).toBe(false);
  expect(tab.list.read()).toEqual(['a']);
  expect(tab.getItem('list')).toBe('{"version":2}');
  expect([...storageProblems]).toEqual(['newer']);
});

test('unknown fields are kept', () => {
  const tab = new Tab().enter();
  tab.items.set('map', '{"known":1,"later":2}');
  const parse = (json: unknown) => (isObject(json) ? { known: json['known'] } : undefined);
  new StoredValue({ key: () => 'map', empty: { known: 0 }, parse }).update(() => ({ known: 3 }));
  expect(tab.getItem('map')).toBe('{"known":3,"later":2}');
});

test('a tab that closes just after a race writes its lost change first', () => {
  const tabs: Tab[] = [];
  const [first, second] = [new Tab(tabs), new Tab(tabs)];
  first.add('a');
  second.add('b');
  first.close();
  settle(tabs);
  expect(second.stored.toSorted()).toEqual(['a', 'b']);
});

test.each([1, 2, 3])('a tab that has seen %d of the writes of a closed tab keeps them', (count) => {
  const tabs: Tab[] = [];
  const [reader, writer] = [new Tab(tabs), new Tab(tabs)];
  reader.add('a');
  settle(tabs);
  writer.add('b');
  writer.add('c');
  writer.close();
  reader.receive(count);
  settle(tabs);
  expect(reader.stored).toEqual(['a', 'b', 'c']);
});
