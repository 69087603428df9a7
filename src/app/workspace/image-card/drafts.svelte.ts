/** The cards' unsaved changes, by image. They stay when a card closes, and over a reload of the tab. */
import { isObject } from '../../../lib/json.ts';
import type { ImageDraft } from '../../../worker/protocol.ts';
import { can } from '../../route/capabilities.ts';
import { storageKey } from '../../storage/profile.ts';
import { parseJson } from '../../storage/stored-value.ts';

export const emptyDraft: ImageDraft = { fields: {}, calls: {} };

export const isEmptyDraft = ({ fields, calls }: ImageDraft): boolean =>
  Object.keys(fields).length + Object.keys(calls).length === 0;

const KEY = 'kubarium.image-drafts';

const hasTexts = (value: unknown): boolean =>
  isObject(value) && Object.values(value).every((each) => typeof each === 'string');

const isEntry = (entry: unknown): entry is [string, ImageDraft] =>
  Array.isArray(entry) &&
  isObject(entry[1]) &&
  hasTexts(entry[1]['fields']) &&
  hasTexts(entry[1]['calls']);

function load(): ReadonlyMap<string, ImageDraft> {
  try {
    const stored = can.useStorage && parseJson(sessionStorage.getItem(storageKey(KEY)));
    return new Map(Array.isArray(stored) ? stored.filter(isEntry) : []);
  } catch {
    return new Map();
  }
}

let drafts = $state.raw(load());

export const draftOf = (image: string): ImageDraft => drafts.get(image) ?? emptyDraft;

export function setDraft(image: string, draft: ImageDraft): void {
  const others = [...drafts].filter(([other]) => other !== image);
  drafts = new Map(isEmptyDraft(draft) ? others : [...others, [image, draft]]);
  try {
    if (can.useStorage) sessionStorage.setItem(storageKey(KEY), JSON.stringify([...drafts]));
  } catch {
    // Without storage, a draft lasts as long as the page.
  }
}

/** Changes one value of a draft. A value that equals the saved one is no change. */
export function changeDraft(
  image: string,
  part: keyof ImageDraft,
  key: string,
  value: string,
  saved: string,
): void {
  const draft = draftOf(image);
  const { [key]: _, ...others } = draft[part] as Readonly<Record<string, string>>;
  const values = value === saved ? others : { ...draft[part], [key]: value };
  setDraft(image, { ...draft, [part]: values });
}
