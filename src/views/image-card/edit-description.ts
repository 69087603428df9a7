/** Applies a card's changes to a stand-in's description, and keeps all else that it says. */
import type { StandInDescription, StandInFields } from '../../images/described/description.ts';
import type { AssumedField } from '../../lib/assumptions.ts';
import { ShapeError } from '../../lib/yaml/shapes.ts';
import { writeYaml } from '../../lib/yaml/write.ts';
import { parseDescriptionFile } from '../../programs/standin/description-file.ts';
import type { ImageDraft } from './card-data.ts';

type Entries = Readonly<Record<string, unknown>>;

/** The unit of a number that is typed without one. */
const units: Partial<Record<AssumedField, string>> = { startTime: 's', requestCpu: 'ms' };

/** Returns the fields that a description has for one tag only. */
export const fieldsOfTag = ({ tags = {} }: StandInDescription, tag: string): StandInFields =>
  (Object.hasOwn(tags, tag) && tags[tag]) || {};

/** Returns why `standin -f` would refuse a description. */
export function problemOf(description: object): string | undefined {
  try {
    parseDescriptionFile(writeYaml(description));
    return undefined;
  } catch (error) {
    if (error instanceof ShapeError) return error.message;
    throw error;
  }
}

/** Accepts `20`, `300 Mi`, and the wide characters of a Chinese keyboard. */
function normalize(field: AssumedField, typed: string): string {
  const text = typed
    .normalize('NFKC')
    .trim()
    .replaceAll(/(?<=\d) +(?=\D)|(?<=\D) +(?=\d)/g, '');
  return /^\d+(\.\d+)?$/.test(text) ? text + (units[field] ?? '') : text;
}

function withEntry(entries: object, key: string, value: unknown): Entries {
  const { [key]: _, ...others } = entries as Entries;
  return value === '' ? others : { ...entries, [key]: value };
}

function withCall(fields: StandInFields, key: string, need: string): StandInFields {
  const calls = withEntry(fields.calls ?? {}, key, need);
  return withEntry(fields, 'calls', Object.keys(calls).length === 0 ? '' : calls);
}

export interface EditedDescription {
  readonly description: StandInDescription;
  readonly invalidFields: readonly AssumedField[];
}

/**
 * A value changes where it is written: for the tag, or else for all tags. Going back to the guess
 * removes it from both. An invalid value is left out.
 */
export function editDescription(
  saved: StandInDescription,
  tag: string,
  draft: ImageDraft,
): EditedDescription {
  let common: StandInFields = saved;
  let own = fieldsOfTag(saved, tag);
  const invalidFields: AssumedField[] = [];
  for (const [field, typed] of Object.entries(draft.fields) as [AssumedField, string][]) {
    const value = normalize(field, typed);
    if (value !== '' && problemOf({ image: saved.image, base: saved.base, [field]: value })) {
      invalidFields.push(field);
      continue;
    }
    if (value === '' || !(field in own)) common = withEntry(common, field, value);
    if (field in own) own = withEntry(own, field, value);
  }
  for (const [key, need] of Object.entries(draft.calls)) {
    const isOwn = Object.hasOwn(own.calls ?? {}, key);
    if (need === '' || !isOwn) common = withCall(common, key, need);
    if (isOwn) own = withCall(own, key, need);
  }
  const hasChanges = Object.keys({ ...draft.fields, ...draft.calls }).length > 0;
  if (saved.tags !== undefined && hasChanges)
    common = withEntry(common, 'tags', { ...saved.tags, [tag]: own });
  if (saved.missingTags?.includes(tag) && hasChanges) {
    const others = saved.missingTags.filter((other) => other !== tag);
    common = withEntry(common, 'missingTags', others.length === 0 ? '' : others);
  }
  return { description: common as StandInDescription, invalidFields };
}
