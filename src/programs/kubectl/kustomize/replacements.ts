/**
 * `replacements`: copies a field of one object to fields of others. The rules are those of
 * kustomize api/filters/replacement/replacement.go.
 */
import type { Json, JsonObject } from '../../../lib/json.ts';
import { readYaml12, resolveYaml12Scalar } from './documents.ts';
import { defaultPath, readPath, writePath } from './dotted-path.ts';
import { fail, quote, withContext } from './failures.ts';
import { type Item, type Items, withObject } from './item.ts';
import type { FieldOptions, Replacement, Selector } from './kustomization.ts';
import type { Loader } from './loader.ts';
import { idText } from './resource.ts';
import { byId, byMetadata } from './selectors.ts';

type Source = NonNullable<Replacement['source']>;
type Target = NonNullable<Replacement['targets']>[number];

/** Reads all replacements, and then applies them in order. */
export const applyReplacements = (
  items: Items,
  entries: readonly Replacement[],
  loader: Loader,
): Items =>
  entries
    .flatMap((entry) => {
      if (!entry.path) return entry;
      if (entry.source || entry.targets?.length)
        fail('cannot specify both path and inline replacement');
      return (readYaml12(loader.load(entry.path)) ?? {}) as Replacement | readonly Replacement[];
    })
    .reduce((before, { source, targets }) => {
      if (!source || !targets) fail('replacements must specify a source and at least one target');
      const value = readSource(before, source);
      return targets.reduce((now, target) => writeTarget(now, target, value), before);
    }, items);

function readSource(items: Items, source: Source): Json {
  const shown = idText({ group: '', version: '', kind: '', name: '', namespace: '', ...source });
  const [item, second] = items.filter(byId(source));
  if (!item) fail(`nothing selected by ${shown}`);
  if (second) fail(`multiple matches for selector ${shown}`);
  const path = source.fieldPath || defaultPath;
  const value =
    readPath(item.object, path) ??
    fail(`fieldPath \`${path}\` is missing for replacement source ${shown}`);
  const { delimiter, index = 0 } = source.options ?? {};
  if (!delimiter) return value;
  return (
    splitScalar(value, delimiter)[index] ??
    fail(`options.index ${index} is out of bounds for value ${String(value)}`)
  );
}

function writeTarget(
  items: Items,
  { select, reject, fieldPaths, options }: Target,
  value: Json,
): Items {
  if (!select) fail('target must specify resources to select');
  const tests = [byId(select), byMetadata(select)];
  const rejections = reject?.flatMap(testsOfReject);
  const paths = fieldPaths ?? [defaultPath];
  const create = options?.create === true;
  const edit = (old: Json | undefined): Json =>
    convertLike(old, insertPiece(old, value, options ?? {}));
  const write = (object: JsonObject, path: string): JsonObject => {
    const problem = `unable to find ${create ? 'or create ' : ''}field ${quote(path)} in replacement target`;
    return (withContext(problem, () => writePath(object, path, create, edit)) ??
      fail(problem)) as JsonObject;
  };
  return items.map((item) =>
    tests.every((test) => test(item)) && !rejections?.some((test) => test(item))
      ? withObject(item, paths.reduce(write, item.object))
      : item,
  );
}

/** Returns the test for an entry of `reject`. Labels count only if it has no part of an id. */
function testsOfReject(selector: Selector): readonly ((item: Item) => boolean)[] {
  const { labelSelector, annotationSelector, ...id } = selector;
  if (Object.keys(id).length > 0) return [byId(id)];
  return labelSelector || annotationSelector ? [byMetadata(selector)] : [];
}

const splitScalar = (value: Json, delimiter: string): readonly string[] =>
  typeof value === 'object'
    ? fail('delimiter option can only be used with scalar nodes')
    : String(value).split(delimiter);

/** Replaces a piece of the old text. An index outside it adds a piece at that end. */
function insertPiece(
  old: Json | undefined,
  value: Json,
  { delimiter, index = 0 }: FieldOptions,
): Json {
  if (!delimiter) return value;
  return splitScalar(old ?? '', delimiter)
    .toSpliced(Math.max(index, 0), index < 0 ? 0 : 1, String(value))
    .join(delimiter);
}

/** Converts a scalar for a field: a string stays a string, and other scalars are read as YAML. */
function convertLike(old: Json | undefined, value: Json): Json {
  if (typeof value === 'object' || typeof old === 'object') return value;
  return typeof old === 'string' ? String(value) : (resolveYaml12Scalar(String(value)).value ?? '');
}
