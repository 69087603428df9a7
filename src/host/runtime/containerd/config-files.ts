/**
 * Reads config.toml with its imports, and converts it to the format of the running release.
 * Upstream: cmd/containerd/server/config, and `configMigration` in plugins/cri.
 */
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import { type TomlDocument, TomlError, parseToml } from '../../../lib/toml/parse.ts';
import { type Files, normalizePath, parentOf } from '../../files/files.ts';
import { criPlugin, imagesPlugin, runtimePlugin, streamingDefaults } from './defaults.ts';

export type ConfigFiles = Pick<Files, 'read' | 'list'>;

/** Returns the table at a path, or an empty one. */
export function tableAt(table: JsonObject, ...keys: readonly string[]): JsonObject {
  let value: Json | undefined = table;
  for (const key of keys) value = isObject(value) ? value[key] : undefined;
  return isObject(value) ? value : {};
}

export const stringsOf = (value: Json | undefined): readonly string[] =>
  isList(value) ? value.filter((one) => typeof one === 'string') : [];

/** Merges tables recursively. Values of `over` replace those of `base`. */
export function mergeTables(base: JsonObject, over: JsonObject): JsonObject {
  const merged = Object.entries(over).map(([key, value]) => {
    const old = Object.hasOwn(base, key) ? base[key] : undefined;
    return [key, isObject(old) && isObject(value) ? mergeTables(old, value) : value] as const;
  });
  return { ...base, ...Object.fromEntries(merged) };
}

/** Formats a parse error. containerd 1 uses an older TOML library with its own wording. */
function tomlErrorText(error: TomlError, isEarlier: boolean): string {
  const { position, repeated, message } = error;
  if (!isEarlier) return message;
  const at = `(${position.row}, ${position.column})`;
  if (repeated === undefined) return `${at}: parsing error: ${message.replace('toml: ', '')}`;
  return repeated.kind === 'table'
    ? `${at}: duplicated tables`
    : `${at}: The following key was defined twice: ${repeated.path}`;
}

function readFile(files: ConfigFiles, path: string, isEarlier: boolean): TomlDocument | string {
  const text = files.read(path);
  if (text === undefined) return `open ${path}: no such file or directory`;
  const parsed = parseToml(text);
  if (!(parsed instanceof TomlError)) return parsed;
  if (isEarlier) return `failed to load TOML: ${path}: ${tomlErrorText(parsed, true)}`;
  const { row, column } = parsed.position;
  const at = parsed.repeated === undefined ? ` at row ${row} column ${column}` : '';
  return `failed to unmarshal TOML${at}: ${parsed.message}`;
}

/** Expands one entry of `imports`, whose file name may have a `*`. */
function importedPaths(files: ConfigFiles, pattern: string): readonly string[] {
  const directory = parentOf(pattern);
  const [start = '', ...others] = pattern.slice(directory.length + 1).split('*');
  if (others.length === 0) return [pattern];
  return (files.list(directory) ?? [])
    .filter((name) => name.startsWith(start) && name.endsWith(others.at(-1) ?? ''))
    .map((name) => `${directory}/${name}`);
}

/** Returns a file and all that it imports, or the first error. */
export function readWithImports(
  files: ConfigFiles,
  first: string,
  isEarlier: boolean,
): readonly TomlDocument[] | string {
  const documents: TomlDocument[] = [];
  const paths = new Set([first]);
  for (const path of paths) {
    const document = readFile(files, path, isEarlier);
    if (typeof document === 'string') return document;
    documents.push(document);
    for (const pattern of stringsOf(document.table['imports']))
      for (const next of importedPaths(files, normalizePath(pattern, parentOf(path))))
        paths.add(next);
  }
  return documents;
}

const filterKeys = (table: JsonObject, isKept: (key: string) => boolean): JsonObject =>
  Object.fromEntries(Object.entries(table).filter(([key]) => isKept(key)));

/**
 * Converts version 1, which calls the CRI plugin `cri`. containerd 1 does not read tables with
 * full plugin names from such a file.
 */
export function migrateVersion1(table: JsonObject, isEarlier: boolean): JsonObject {
  const { cri, ...others } = tableAt(table, 'plugins');
  const disabled = stringsOf(table['disabled_plugins']).map((id) =>
    id.includes('.')
      ? isEarlier
        ? `${id} (needs version = 2)`
        : id
      : `io.containerd.grpc.v1.${id}`,
  );
  return {
    ...table,
    ...(disabled.length > 0 && { disabled_plugins: disabled }),
    plugins: { ...(!isEarlier && others), ...(cri !== undefined && { [criPlugin]: cri }) },
  };
}

/** Converts version 2 to 3, which splits the CRI plugin's settings among three plugins. */
export function migrateVersion2(table: JsonObject): JsonObject {
  const cri = tableAt(table, 'plugins', criPlugin);
  const streaming = streamingDefaults();
  const isForPulls = (key: string) =>
    /^(registry|image_(decryption|pull_\w+)|max_concurrent_downloads|stats_collect_period)$/.test(
      key,
    );
  const isForSnapshots = (key: string) =>
    /^(snapshotter|disable_snapshot_annotations|discard_unpacked_layers)$/.test(key);
  const { sandbox_image: sandbox, ...rest } = cri;
  const containerd = tableAt(cri, 'containerd');
  const moved = {
    [imagesPlugin]: {
      ...filterKeys(cri, isForPulls),
      ...filterKeys(containerd, isForSnapshots),
      ...(sandbox !== undefined && { pinned_images: { sandbox } }),
    },
    [runtimePlugin]: {
      ...filterKeys(rest, (key) => !isForPulls(key) && !(key in streaming)),
      containerd: filterKeys(containerd, (key) => !isForSnapshots(key)),
    },
  };
  const plugins = {
    ...mergeTables(moved, tableAt(table, 'plugins')),
    [criPlugin]: filterKeys(cri, (key) => key in streaming),
  };
  return { ...table, plugins };
}
