/**
 * `replacements`: copies a field's value into other fields. Follows kustomize
 * api/filters/replacement/replacement.go and kyaml/yaml/match.go.
 */
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { matches, parseSelector } from '../../../api/selectors.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { bareMessage, cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { resolveYaml12Scalar, readYaml12 } from './documents.ts';
import type { FieldOptions, Kustomization, Replacement, Selector } from './kustomization.ts';
import type { Loader } from './loader.ts';
import { type ResId, type Resource, effectiveNamespace, idText, isSelected } from './resource.ts';
import type { ResMap } from './resources.ts';

/** Applies all replacements. */
export function replaceFields(
  { list }: ResMap,
  { replacements = [] }: Kustomization,
  loader: Loader,
): void {
  for (const one of replacements.flatMap((entry) => loadReplacements(entry, loader))) {
    const { source, targets } = one;
    if (source === undefined || targets === undefined) {
      throw cmdError('replacements must specify a source and at least one target');
    }
    const value = sourceValue(list, source);
    for (const target of targets) {
      if (target.select === undefined) throw cmdError('target must specify resources to select');
      for (const resource of list) {
        if (!isTarget(resource, target.select, target.reject ?? [])) continue;
        for (const path of target.fieldPaths ?? ['metadata.name']) {
          setField(resource, path, value, target.options ?? {});
        }
      }
    }
  }
}

function loadReplacements(entry: Replacement, loader: Loader): readonly Replacement[] {
  const { path = '', source, targets = [] } = entry;
  if (path === '') return [entry];
  if (source !== undefined || targets.length > 0) {
    throw cmdError('cannot specify both path and inline replacement');
  }
  const value = readYaml12(loader.load(path));
  return (isList(value) ? value : [value]) as unknown as readonly Replacement[];
}

const isWanted = (id: ResId, { name, namespace, ...gvk }: Selector): boolean =>
  (!name || name === id.name) &&
  isSelected(id, gvk) &&
  (!namespace || effectiveNamespace({ ...id, namespace }) === effectiveNamespace(id));

const hasLabels = (resource: Resource, { labelSelector, annotationSelector }: Selector): boolean =>
  matches(parseSelector(labelSelector ?? ''), resource.labels) &&
  matches(parseSelector(annotationSelector ?? ''), resource.annotations);

function isTarget(resource: Resource, select: Selector, rejects: readonly Selector[]): boolean {
  const isRejected = rejects.some((reject) => {
    const { labelSelector = '', annotationSelector = '', ...id } = reject;
    return Object.keys(id).length > 0
      ? resource.allIds.some((one) => isWanted(one, id))
      : labelSelector + annotationSelector !== '' && hasLabels(resource, reject);
  });
  return (
    !isRejected &&
    hasLabels(resource, select) &&
    resource.allIds.some((one) => isWanted(one, select))
  );
}

function sourceValue(list: readonly Resource[], source: NonNullable<Replacement['source']>): Json {
  const found = list.filter(({ allIds }) => allIds.some((id) => isWanted(id, source)));
  const { group = '', version = '', kind = '', name = '', namespace = '', options = {} } = source;
  const shown = idText({ group, version, kind, name, namespace });
  const [resource] = found;
  if (resource === undefined) throw cmdError(`nothing selected by ${shown}`);
  if (found.length > 1) throw cmdError(`multiple matches for selector ${shown}`);
  const path = source.fieldPath || 'metadata.name';
  const value = lookUp(resource.object, splitFieldPath(path));
  if (value === undefined || value === null) {
    throw cmdError(`fieldPath \`${path}\` is missing for replacement source ${shown}`);
  }
  if (!options.delimiter) return value;
  if (typeof value === 'object')
    throw cmdError('delimiter option can only be used with scalar nodes');
  const part = String(value).split(options.delimiter)[options.index ?? 0];
  if (part !== undefined) return part;
  throw cmdError(`options.index ${options.index ?? 0} is out of bounds for value ${String(value)}`);
}

function lookUp(value: Json | undefined, path: readonly string[]): Json | undefined {
  const [head, ...rest] = path;
  if (head === undefined || value === null || typeof value !== 'object')
    return head === undefined ? value : undefined;
  if (!isList(value)) return lookUp(value[head], rest);
  const pair = /^\[(.*?)=(.*)\]$/.exec(head);
  if (pair === null) return lookUp(value[Number(head)], rest);
  return lookUp(
    value.find((item) => String((item as JsonObject)[pair[1] ?? '']) === pair[2]),
    rest,
  );
}

/** Splits `spec.containers.[name=web].image` at dots, except `\.` and dots inside brackets. */
export function splitFieldPath(path: string): readonly string[] {
  const parts = path.replaceAll('\\.', '\0').match(/\[[^\]]*\]|[^.]+/g) ?? [];
  return parts
    .map((part) => part.replaceAll('\0', '.'))
    .map((part) => (part.startsWith('[') && !part.includes('=') ? part.slice(1, -1) : part));
}

// oxlint-disable-next-line max-params -- a resource, a path, a value and options
function setField(resource: Resource, path: string, value: Json, options: FieldOptions): void {
  const isMade = options.create === true;
  const problem =
    `unable to find ${isMade ? 'or create ' : ''}field ${JSON.stringify(path)} ` +
    'in replacement target';
  const walk: Walk = { value, options, isMade, count: 0 };
  let after: Json;
  try {
    after = updateAtPath(resource.object, splitFieldPath(path), walk);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw cmdError(`${problem}: ${bareMessage(error)}`);
  }
  if (walk.count === 0) throw cmdError(problem);
  resource.object = after as JsonObject;
}

interface Walk {
  readonly value: Json;
  readonly options: FieldOptions;
  readonly isMade: boolean;
  /** The number of fields found. */
  count: number;
}

function updateAtPath(node: Json | undefined, path: readonly string[], walk: Walk): Json {
  const [head, ...rest] = path;
  if (head === undefined) {
    walk.count += 1;
    return newFieldValue(node, walk);
  }
  if (/^\d+$/.test(head) || head === '-') return atIndex(node, path, walk);
  if (/^\[.*=.*\]$/.test(head) || head === '*') return inItems(node, path, walk);
  const map = (node ?? {}) as JsonObject;
  if (map[head] === undefined && !walk.isMade) return node ?? null;
  return { ...map, [head]: updateAtPath(map[head], rest, walk) };
}

function atIndex(
  node: Json | undefined,
  [head = '', ...rest]: readonly string[],
  walk: Walk,
): Json {
  const list = isList(node) ? node : [];
  const at = Number(head);
  if (at > list.length || (at === list.length && !walk.isMade)) {
    throw cmdError(`index ${at} specified but only ${list.length} elements found`);
  }
  const copy = [...list];
  copy[at] = updateAtPath(list[at], rest, walk);
  return copy;
}

/**
 * Updates the matching list items. `[name=a]` is a regular expression, so it matches any name with
 * `a`.
 */
function inItems(
  node: Json | undefined,
  [head = '', ...rest]: readonly string[],
  walk: Walk,
): Json {
  const list = isList(node) ? node : [];
  if (head === '*') return list.map((item) => updateAtPath(item, rest, walk));
  const [, key = '', pattern = ''] = /^\[(.*?)=(.*)\]$/.exec(head) ?? [];
  const regex = linearRegExp(pattern);
  const isMatch = (item: Json): boolean => {
    const text = key === '' ? item : (item as JsonObject)[key];
    return text !== undefined && regex.test(String(text));
  };
  const made: readonly Json[] =
    !list.some(isMatch) && walk.isMade ? [key === '' ? pattern : { [key]: pattern }] : [];
  return [...list, ...made].map((item) => (isMatch(item) ? updateAtPath(item, rest, walk) : item));
}

/** Returns a field's new value, converted to the type of its old one. */
function newFieldValue(old: Json | undefined, { value, options }: Walk): Json {
  const isScalar = old === undefined || old === null || typeof old !== 'object';
  let next = value;
  if (options.delimiter) {
    if (!isScalar) throw cmdError('delimiter option can only be used with scalar nodes');
    const parts = String(old ?? '').split(options.delimiter);
    const index = options.index ?? 0;
    if (index < 0) parts.unshift(String(value));
    else parts[Math.min(index, parts.length)] = String(value);
    next = parts.join(options.delimiter);
  }
  if (next === null || typeof next === 'object') return next;
  if (typeof old === 'string') return String(next);
  if (typeof old === 'number' || typeof old === 'boolean' || old === undefined) {
    return resolveYaml12Scalar(String(next)).value ?? '';
  }
  return next;
}
