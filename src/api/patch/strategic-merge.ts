/**
 * Applies strategic merge patches to frozen data. Each key of a patch's map is an instruction, and a
 * table has the rule for each kind. The rules are those of apimachinery
 * pkg/util/strategicpatch/patch.go.
 */
import { goPlain } from '../../lib/go/text.ts';
import { type Json, type JsonObject, isList, isObject } from '../../lib/json.ts';
import { isDeepEqual } from '../equal.ts';
import { type Schema, childOf, toSchema } from '../schema.ts';
import {
  type Id,
  type List,
  actionOf,
  arrange,
  holdMaps,
  idOf,
  isOrdinary,
  positionsIn,
  requireId,
} from './list-items.ts';
import { PatchError } from './patch-error.ts';

/** Applies the patch. Untouched parts are shared with `current`. Throws a PatchError. */
export function strategicMerge(
  definition: Schema | string,
  current: JsonObject,
  patch: JsonObject,
): JsonObject {
  return patchMap(current, patch, toSchema(definition), objectRules);
}

/** Returns one patch with the instructions of both. Throws a PatchError if they disagree. */
export const combinePatches = (schema: Schema, first: JsonObject, second: JsonObject): JsonObject =>
  patchMap(first, second, schema, patchRules);

type Instruction = 'retain' | 'order' | 'subtract' | 'field';
type Rules = Readonly<Record<Instruction, (edit: MapEdit, key: string) => void>>;

/** A map that is being patched. The rules change `draft`. */
interface MapEdit {
  readonly draft: Record<string, Json | undefined>;
  readonly patch: JsonObject;
  readonly schema: Schema | undefined;
  readonly rules: Rules;
}

const isDirective = (key: string): boolean => key[0] === '$';

function instructionOf(key: string): Instruction {
  if (!isDirective(key)) return 'field';
  if (key === '$retainKeys') return 'retain';
  if (key.startsWith('$setElementOrder')) return 'order';
  return key.startsWith('$deleteFromPrimitiveList') ? 'subtract' : 'field';
}

/** Returns the field that a directive names after its slash. */
const targetOf = (key: string): string | undefined =>
  key.includes('/') ? key.slice(key.indexOf('/') + 1) : undefined;

const precedence = { retain: 0, order: 1, subtract: 2, field: 2 };

/** Returns the keys to carry out, in order. A list with an order directive is left to that. */
function planKeys(patch: JsonObject): readonly string[] {
  const keys = Object.keys(patch);
  if (!keys.some(isDirective)) return keys;
  const ordered = new Set(keys.filter((key) => instructionOf(key) === 'order').map(targetOf));
  return keys
    .filter((key) => !ordered.has(key))
    .sort((a, b) => precedence[instructionOf(a)] - precedence[instructionOf(b)]);
}

/** The rules for patching an object. */
const objectRules: Rules = {
  retain({ draft, patch }, key) {
    const listed = patch[key];
    if (listed === undefined) return;
    const isAllowed = (name: string) =>
      patch[name] === null || instructionOf(name) !== 'field' || (listed as List).includes(name);
    if (!isList(listed) || !Object.keys(patch).every(isAllowed))
      throw formatError(400, 'retainKeys');
    for (const name of Object.keys(draft)) if (!listed.includes(name)) delete draft[name];
  },
  order(edit, key) {
    const [order, name] = [edit.patch[key], targetOf(key)];
    if (!isList(order)) throw orderError(500);
    if (name === undefined) throw orderError(400);
    const [existing, written] = [edit.draft[name], edit.patch[name]];
    const mergeKey = childOf(edit.schema, name)?.mergeKey;
    if (written !== undefined) checkOrder(written, order, mergeKey);
    if (existing !== undefined && !isList(existing)) throw orderError(500);
    if (written !== undefined) patchField(edit, name, isOrdinary);
    const items = edit.draft[name];
    if (!isList(items)) return;
    for (const item of items) requireId(item, mergeKey);
    edit.draft[name] = arrange(items, order, existing ?? [], mergeKey);
  },
  subtract({ draft, patch }, key) {
    const name = targetOf(key);
    if (name === undefined) throw formatError(400, 'primitive list');
    const [items, unwanted = null] = [draft[name], patch[key]];
    if (unwanted === null) delete draft[name];
    else if (isList(items) && isList(unwanted))
      draft[name] = items.filter((item) => !unwanted.includes(item));
  },
  field: (edit, key) => patchField(edit, key, isData),
};

/** The rules for patching another patch, in which nulls and directives must stay. */
const patchRules: Rules = {
  retain({ draft, patch }, key) {
    if (copyDirective(draft, patch, key)) return;
    throw new PatchError(
      500,
      `${goPlain(draft[key])} and ${goPlain(patch[key])} are not deep equal: ` +
        'this may happen when calculating the 3-way diff patch',
    );
  },
  order(edit, key) {
    if (isList(edit.patch[key]) && !copyDirective(edit.draft, edit.patch, key))
      throw orderError(400);
    objectRules.order(edit, key);
  },
  subtract({ draft, patch }, key) {
    draft[key] = patch[key];
  },
  field(edit, key) {
    if (edit.patch[key] === null) delete edit.draft[key];
    patchField(edit, key, isOrdinary);
  },
};

/** Copies a directive. Returns false if the draft already has a different one. */
function copyDirective(draft: MapEdit['draft'], patch: JsonObject, key: string): boolean {
  if (draft[key] === undefined) draft[key] = patch[key];
  return isDeepEqual(draft[key], patch[key]);
}

function patchMap(
  existing: JsonObject,
  patch: JsonObject,
  schema: Schema | undefined,
  rules: Rules,
): JsonObject {
  if (isOrdinary(patch)) {
    const edit = { draft: { ...existing }, patch, schema, rules };
    for (const key of planKeys(patch)) rules[instructionOf(key)](edit, key);
    return edit.draft;
  }
  const { $patch: action, ...replacement } = patch;
  if (action !== 'delete' && action !== 'replace') throw actionError(patch);
  return action === 'delete' ? {} : replacement;
}

/** Decides which fields of a new value are stored. */
type FieldFilter = (value: Json) => boolean;

const isData: FieldFilter = (value) => value !== null && isOrdinary(value);

function patchField(
  { draft, patch, schema, rules }: MapEdit,
  name: string,
  keeps: FieldFilter,
): void {
  const existing = draft[name];
  const written = patch[name] ?? null;
  if (isObject(existing) && isObject(written)) {
    const field = childOf(schema, name);
    draft[name] =
      field?.strategy === 'replace' ? written : patchMap(existing, written, field, rules);
  } else if (isList(existing) && isList(written)) {
    const field = childOf(schema, name);
    draft[name] =
      field?.strategy === 'merge' ? patchList(existing, written, field, rules) : written;
  } else if (keeps(written)) draft[name] = filterDeeply(written, keeps);
  else delete draft[name];
}

function filterDeeply(value: Json, keeps: FieldFilter): Json {
  if (isList(value)) return value.filter(isOrdinary).map((item) => filterDeeply(item, keeps));
  if (!isObject(value)) return value;
  const kept: Record<string, Json> = {};
  for (const name of Object.keys(value)) {
    const field = value[name] ?? null;
    if (keeps(field)) kept[name] = filterDeeply(field, keeps);
  }
  return kept;
}

function patchList(existing: List, patch: List, schema: Schema, rules: Rules): List {
  const key = schema.mergeKey;
  if (!holdMaps(existing, patch))
    return arrange([...new Set([...existing, ...patch])], patch, existing, key);
  if (key === undefined) throw new PatchError(500, 'cannot merge lists without merge key');

  const deleted = new Set<Id>();
  for (const item of patch) {
    const action = actionOf(item);
    if (action === 'delete') deleted.add(requireId(item, key));
    else if (action === 'merge')
      throw new PatchError(500, 'merging lists cannot yet be specified in the patch');
    else if (action !== undefined && action !== 'replace') throw actionError(item);
  }
  const written = patch.filter(isOrdinary) as JsonObject[];
  if (patch.some((item) => actionOf(item) === 'replace')) return arrange(written, written, [], key);

  const survivors = existing.filter((item) => !deleted.has(idOf(item, key)));
  const items = [...survivors] as JsonObject[];
  const positions = positionsIn(items, key);
  for (const item of written) {
    const id = requireId(item, key);
    const at = positions.get(id) ?? items.length;
    const old = items[at];
    items[at] = old === undefined ? item : patchMap(old, item, schema.item, rules);
    positions.set(id, at);
  }
  return arrange(items, written, survivors, key);
}

/** Throws unless a patch's list is a subsequence of its order directive, or that is empty. */
function checkOrder(written: Json, order: List, key: string | undefined): void {
  if (!isList(written)) throw orderError(400);
  const ids = order.map((item) => idOf(item, key));
  let from = 0;
  for (const item of ids.length === 0 ? [] : written.filter(isOrdinary)) {
    from = ids.indexOf(idOf(item, key), from) + 1;
    if (from > 0) continue;
    throw new PatchError(
      500,
      `The order in patch list:\n${goPlain(written)}\n` +
        ` doesn't match $setElementOrder list:\n${goPlain(order)}\n`,
    );
  }
}

const formatError = (code: 400 | 500, subject: string): PatchError =>
  new PatchError(code, `invalid patch format of ${subject}`);

const orderError = (code: 400 | 500): PatchError => formatError(code, 'setElementOrder list');

const actionError = (map: Json): PatchError =>
  new PatchError(422, `unknown patch type: ${goPlain(actionOf(map))} in map: ${goPlain(map)}`);
