/** Keeps what is typed into a lesson's answer or gap until it is sent. It outlasts a reload of the tab. */
import { storageKey } from '../../storage/profile.ts';

const KEY = 'kubarium.input-drafts';

let drafts: Map<string, string> | undefined;

function load(): Map<string, string> {
  try {
    const stored: object = JSON.parse(sessionStorage.getItem(storageKey(KEY)) ?? '{}');
    return new Map(Object.entries(stored).filter(([, text]) => typeof text === 'string'));
  } catch {
    return new Map();
  }
}

export const readDraft = (key: string): string => (drafts ??= load()).get(key) ?? '';

/** An empty text removes the draft. */
export function writeDraft(key: string, text: string): void {
  drafts ??= load();
  if (text === '') drafts.delete(key);
  else drafts.set(key, text);
  try {
    sessionStorage.setItem(storageKey(KEY), JSON.stringify(Object.fromEntries(drafts)));
  } catch {
    // Without storage, a draft lasts as long as the page.
  }
}
