/**
 * Generates ConfigMaps and Secrets, and the hashes in their names. The rules are those of kustomize
 * api/internal/generators, api/kv/kv.go and api/hasher/hasher.go.
 */
import { isConfigMapKey } from '../../../api/name-rules.ts';
import { encodeBase64 } from '../../../lib/formats/base64.ts';
import { envFileLines } from '../../../lib/formats/env-file.ts';
import { compactJson } from '../../../lib/go/json.ts';
import { configMapFields } from '../config-map-data.ts';
import { cmdError } from '../errors.ts';
import { nameHash } from '../name-hash.ts';
import { fail, quote, withContext } from './failures.ts';
import {
  type Item,
  type Items,
  createItem,
  dumpItems,
  findById,
  recordId,
  withObject,
} from './item.ts';
import type { Generator, GeneratorOptions } from './kustomization.ts';
import type { Loader } from './loader.ts';
import { goId, idText } from './resource.ts';
import {
  annotationsOf,
  asMap,
  labelsOf,
  mapValues,
  unlessEmpty,
  withFields,
  withMetadata,
} from './values.ts';

export type GeneratedKind = 'ConfigMap' | 'Secret';
type Pair = readonly [key: string, value: string];

/** A source of a generator's data. */
interface Source {
  readonly label: string;
  readonly entriesOf: (generator: Generator) => readonly string[];
  /** Patterns of invalid entries, each with its error message. */
  readonly invalid: readonly (readonly [RegExp, (entry: string) => string])[];
  readonly read: (entry: string, loader: Loader) => readonly Pair[];
}

const sources: readonly Source[] = [
  {
    label: 'env source files:',
    entriesOf: ({ envs, env }) => [...(envs ?? []), ...(env ? [env] : [])],
    invalid: [],
    read: (path, loader) =>
      envFileLines(loader.load(path), ({ bytes, text }) =>
        cmdError(`line ${bytes} has invalid utf8 bytes : ${text}`),
      ).map(splitPair),
  },
  {
    label: 'literal sources',
    entriesOf: ({ literals }) => literals ?? [],
    invalid: [[/^(?![^=]+=)/, (entry) => `invalid literal source ${entry}, expected key=value`]],
    read: (entry) => [splitPair(entry.replace(/^([^=]+=)(["'])(.*)\2$/s, '$1$3'))],
  },
  {
    label: 'file sources:',
    entriesOf: ({ files }) => files ?? [],
    invalid: [
      [/=.*=/s, (entry) => `source ${quote(entry)} key name or file path contains '='`],
      [
        /^=/,
        (entry) =>
          `missing key name for file path ${quote(entry.slice(1))} in source ${quote(entry)}`,
      ],
      [
        /=$/,
        (entry) =>
          `missing file path for key name ${quote(entry.slice(0, -1))} in source ${quote(entry)}`,
      ],
    ],
    read(entry, loader) {
      const [key, path] = entry.includes('=')
        ? splitPair(entry)
        : [entry.slice(entry.lastIndexOf('/') + 1), entry];
      return [[key, loader.load(path)]];
    },
  },
];

function splitPair(text: string): Pair {
  const [key = '', ...rest] = text.split('=');
  return [key, rest.join('=')];
}

function readData(generator: Generator, loader: Loader): Readonly<Record<string, string>> {
  const pairs = sources.flatMap(({ label, entriesOf, invalid, read }) => {
    const entries = entriesOf(generator);
    return withContext(`loading KV pairs: ${label} [${entries.join(' ')}]`, () =>
      entries.flatMap((entry) => {
        for (const [pattern, describe] of invalid) if (pattern.test(entry)) fail(describe(entry));
        return read(entry, loader);
      }),
    );
  });
  const seen = new Set<string>();
  for (const [key] of pairs) {
    const problems = isConfigMapKey(key).join(',');
    if (problems) fail(`${quote(key)} is not a valid key name: ${problems}`);
    if (seen.has(key)) fail(`configmap ${generator.name} illegally repeats the key \`${key}\``);
    seen.add(key);
  }
  return Object.fromEntries(pairs);
}

function encode(text: string): string {
  const encoded = encodeBase64(text);
  return encoded.length > 70 ? encoded.replace(/.{1,70}/g, '$&\n') : encoded;
}

/** Creates a generator's object. Its own options take precedence over the shared ones. */
export function generate(
  kind: GeneratedKind,
  generator: Generator,
  loader: Loader,
  shared?: GeneratorOptions,
): Item {
  const { name, namespace, type, options } = generator;
  if (!name) fail('a configmap must have a name');
  const data = readData(generator, loader);
  const metadata = withFields(
    { name },
    {
      namespace: namespace || undefined,
      labels: unlessEmpty({ ...shared?.labels, ...options?.labels }),
      annotations: unlessEmpty({ ...shared?.annotations, ...options?.annotations }),
    },
  );
  const content =
    kind === 'Secret'
      ? {
          type: type || 'Opaque',
          data: unlessEmpty(mapValues(data, (text) => encode(String(text)))),
        }
      : configMapFields(data, encode);
  const immutable = shared?.immutable || options?.immutable ? true : undefined;
  const object = withFields({ apiVersion: 'v1', kind, metadata }, { ...content, immutable });
  const wantsHash = !shared?.disableNameSuffixHash && !options?.disableNameSuffixHash;
  return createItem(object, undefined, wantsHash);
}

/** The behaviors that need an existing object, each with the fields whose old keys it keeps. */
const keptFields = new Map<string, readonly string[]>([
  ['merge', ['data', 'binaryData']],
  ['replace', []],
]);

/** Appends a generated item, or puts it in the place of the one with its id. */
export function placeGenerated(items: Items, made: Item, behavior = ''): Items {
  const { id } = made;
  const found = findById(items, id);
  const [old, second] = found;
  const kept = keptFields.get(behavior);
  if (second)
    fail(`found multiple objects ${dumpItems(found)} that could accept merge of ${idText(id)}`);
  if (!old && !kept) return [...items, made];
  if (!old) fail(`id ${goId(id)} does not exist; cannot merge or replace`);
  if (!kept) fail(`id ${goId(id)} exists; behavior must be merge or replace`);

  let object = withMetadata(made.object, {
    labels: unlessEmpty({ ...labelsOf(old.object), ...labelsOf(made.object) }),
    annotations: unlessEmpty({ ...annotationsOf(old.object), ...annotationsOf(made.object) }),
    name: old.id.name || undefined,
    namespace: old.id.namespace || undefined,
  });
  for (const key of kept) {
    const both = { ...asMap(old.object[key]), ...asMap(object[key]) };
    object = withFields(object, { [key]: unlessEmpty(both) });
  }
  return items.with(items.indexOf(old), {
    ...withObject(old, object),
    origin: old.origin ?? made.origin,
    wantsHash: old.wantsHash && made.wantsHash,
  });
}

/** Appends a hash of the content to the name of each item that wants one. */
export const addHashes = (items: Items): Items =>
  items.map((item) => {
    if (!item.wantsHash) return item;
    const { kind, name } = item.id;
    const { data, type, stringData, binaryData } = item.object;
    const more = kind === 'Secret' ? { type: type ?? '', stringData } : { binaryData };
    // The real kustomize means to hash the name too, but its look-up always returns ''.
    const hash = nameHash(compactJson(withFields({ data: data ?? '', kind, name: '' }, more)));
    return withObject(recordId(item), withMetadata(item.object, { name: `${name}-${hash}` }));
  });
