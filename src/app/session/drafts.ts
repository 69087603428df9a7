/** The unsaved texts of the editors in the database. Each belongs to one file of one session. */
import { fnv1a } from '../../kernel/fnv.ts';
import { isObject } from '../../lib/json.ts';
import { readEntries, type WritableStore } from '../storage/database.ts';
import { storageKey } from '../storage/profile.ts';
import { StoredValue } from '../storage/stored-value.ts';
import { lessonOf } from './check.ts';
import { database } from './database.ts';
import { draftKey, nameOfSharedDraft, parseDraftKey } from './draft-keys.ts';
import { bestKeyFor, lessonOfKey } from './session-keys.ts';

export interface Draft {
  readonly text: string;
  /** The `versionOf` the file from which it was started. Earlier releases did not store it. */
  readonly base?: string | undefined;
  /** The version that was saved from it last, and may have reached the laptop since. */
  readonly sent?: string | undefined;
}

/** The drafts of one session, by name. */
export type Drafts = Readonly<Record<string, Draft>>;

/** Identifies a file's text, or that there is no such file. */
export const versionOf = (text: string | undefined): string =>
  text === undefined ? 'none' : `${text.length}:${fnv1a(text) >>> 0}`;

/** Reads an untrusted value. Earlier releases stored only the text. */
export function parseDraft(value: unknown): Draft | undefined {
  if (typeof value === 'string') return { text: value };
  if (!isObject(value) || typeof value['text'] !== 'string') return undefined;
  const { text, base, sent } = value;
  return {
    text,
    ...(typeof base === 'string' && { base }),
    ...(typeof sent === 'string' && { sent }),
  };
}

type Entry = readonly [key: string, draft: Draft];

function parseEntries(pairs: Iterable<unknown>): Entry[] {
  return [...pairs].flatMap((pair): Entry[] => {
    const [key, value] = Array.isArray(pair) ? (pair as unknown[]) : [];
    const draft = parseDraft(value);
    return typeof key === 'string' && draft ? [[key, draft]] : [];
  });
}

/** The drafts that are not in the database yet. Local storage is written at once, also while the page closes. */
const rescued = new StoredValue<readonly Entry[]>({
  key: () => storageKey('kubarium.rescued-drafts'),
  empty: [],
  parse: (json) => (Array.isArray(json) ? parseEntries(json) : undefined),
});

function forgetRescued(isForgotten: (entry: Entry) => boolean): void {
  rescued.update((all) => (all.some(isForgotten) ? all.filter((each) => !isForgotten(each)) : all));
}

/** Stores a draft while the page closes. It moves to the database when the drafts are next read. */
export function rescueDraft(session: string, name: string, draft: Draft): void {
  const key = draftKey(session, name);
  rescued.update((all) => [...all.filter(([other]) => other !== key), [key, draft]]);
}

async function moveRescued(): Promise<void> {
  for (const [key, draft] of rescued.read()) {
    await database.change('drafts', async (store) => void (await store.put(draft, key)));
    forgetRescued(([other, { text }]) => other === key && text === draft.text);
  }
}

async function readAll(onError?: () => void): Promise<Map<string, Draft>> {
  await moveRescued().catch(() => undefined);
  const values = await database.read('drafts').catch(() => onError?.());
  return new Map([...parseEntries(values ?? []), ...rescued.read()]);
}

interface AllDrafts {
  readonly bySession: ReadonlyMap<string, Drafts>;
  /** The texts of earlier releases that no session has taken yet, by key. */
  readonly shared: ReadonlyMap<string, string>;
}

function group(all: Iterable<Entry>): AllDrafts {
  const bySession = new Map<string, Drafts>();
  const shared = new Map<string, string>();
  for (const [key, draft] of all) {
    const { session, name = '' } = parseDraftKey(key) ?? {};
    if (session === undefined) shared.set(key, draft.text);
    else bySession.set(session, { ...bySession.get(session), [name]: draft });
  }
  return { bySession, shared };
}

/** @param onError called if the database cannot be read. */
export const loadAllDrafts = async (onError?: () => void): Promise<AllDrafts> =>
  group(await readAll(onError));

/** Returns a session's drafts, with those that an earlier release showed in it. */
export async function loadDrafts(session: string): Promise<Drafts> {
  let all = await loadAllDrafts();
  if (all.shared.size > 0 && (await handOut(all.shared, session).catch(() => false)))
    all = await loadAllDrafts();
  return all.bySession.get(session) ?? {};
}

/**
 * Gives each shared draft to the stored sessions that showed it, since it is unknown in which one it
 * was typed. If there is none, the session that is opening may take it. Returns whether any has moved.
 */
async function handOut(shared: ReadonlyMap<string, string>, opening: string): Promise<boolean> {
  const stored = [...(await database.read<unknown>('sessions'))].map(([session, value]) => {
    const file = isObject(value) ? (value['session'] ?? value) : undefined;
    return [session, lessonOfKey(session) ?? lessonOf(file)] as const;
  });
  // A new try of a task starts without the texts of an earlier one.
  const isTask = lessonOfKey(opening) !== undefined && bestKeyFor(opening) === undefined;
  const moves = [...shared].flatMap(([key, text]) => {
    const keysIn = (sessions: typeof stored): string[] =>
      sessions.flatMap(([session, lesson]) => {
        const name = nameOfSharedDraft(key, session, lesson);
        return name === undefined ? [] : [draftKey(session, name)];
      });
    const found = keysIn(stored);
    const keys = found.length > 0 || isTask ? found : keysIn([[opening, lessonOfKey(opening)]]);
    return keys.length > 0 ? [{ key, text, keys }] : [];
  });
  if (moves.length === 0) return false;
  await database.change('drafts', async (store) => {
    for (const { key, text, keys } of moves) {
      // Another tab may have been first.
      if (parseDraft(await store.get(key))?.text !== text) continue;
      for (const each of keys) await addTo(store, each, { text });
      await store.delete(key);
    }
  });
  return true;
}

/** Stores a second draft of a file as a new file: `web.yaml` gives `web.copy-1x2y3z.yaml`. */
async function putCopy(store: WritableStore, key: string, { text }: Draft): Promise<void> {
  const hash = (fnv1a(text) >>> 0).toString(36);
  const draft: Draft = { text, base: versionOf(undefined) };
  await store.put(draft, key.replace(/(\.\w+)?$/, `.copy-${hash}$1`));
}

async function addTo(store: WritableStore, key: string, draft: Draft): Promise<void> {
  const found = parseDraft(await store.get(key));
  if (found === undefined) await store.put(draft, key);
  else if (found.text !== draft.text) await putCopy(store, key, draft);
}

/**
 * Stores a draft, or deletes it if `draft` is undefined. Another tab's text is not deleted, and moves
 * to a copy before it is replaced. If the database refuses it, it is rescued.
 * @param expected the text that this tab last read or wrote.
 */
export async function saveDraft(
  session: string,
  name: string,
  draft: Draft | undefined,
  expected: string | undefined,
): Promise<void> {
  const key = draftKey(session, name);
  forgetRescued(([other, { text }]) => other === key && text === expected);
  try {
    await database.change('drafts', async (store) => {
      const found = parseDraft(await store.get(key));
      if (found !== undefined && found.text !== expected) {
        if (draft === undefined) return;
        if (!draft.text.startsWith(found.text)) await putCopy(store, key, found);
      }
      await (draft === undefined ? store.delete(key) : store.put(draft, key));
    });
  } catch {
    if (draft) rescueDraft(session, name, draft);
  }
}

async function addEntries(entries: readonly Entry[]): Promise<void> {
  if (entries.length === 0) return;
  await database.change('drafts', async (store) => {
    for (const [key, draft] of entries) await addTo(store, key, draft);
  });
}

/** Adds drafts to a session. One whose file already has another draft becomes a copy. */
export const addDrafts = (session: string, drafts: Drafts): Promise<void> =>
  addEntries(Object.entries(drafts).map(([name, draft]) => [draftKey(session, name), draft]));

/** Adds the shared drafts of an earlier release, by their keys. */
export const addSharedDrafts = (texts: ReadonlyMap<string, string>): Promise<void> =>
  addEntries(parseEntries(texts));

/** Deletes the drafts of some sessions, and returns them. */
export async function removeDrafts(sessions: readonly string[]): Promise<AllDrafts['bySession']> {
  const isRemoved = ([key]: Entry): boolean => sessions.includes(parseDraftKey(key)?.session ?? '');
  const unstored = rescued.read().filter(isRemoved);
  forgetRescued(isRemoved);
  const stored = await database
    .change('drafts', async (store) => {
      const removed = parseEntries(await readEntries(store)).filter(isRemoved);
      for (const [key] of removed) await store.delete(key);
      return removed;
    })
    .catch(() => []);
  return group([...stored, ...unstored]).bySession;
}
