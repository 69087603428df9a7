/**
 * Validates containerd's configuration, and extracts what the runtime acts on. Follows
 * cmd/containerd/server and internal/cri/config of containerd 2.1, and pkg/cri/config of 1.7.
 */
import { goDurationProblem, parseGoDuration } from '../../../lib/go/duration.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { type GivenSetting, settingsOfFields } from '../../../lib/settings.ts';
import type { TomlDocument } from '../../../lib/toml/parse.ts';
import type { ContainerdConfig, RuntimeHandler } from './config.ts';
import { type TomlField, listTomlFields, typeProblem } from './config-fields.ts';
import {
  type ConfigFiles,
  mergeTables,
  migrateVersion1,
  migrateVersion2,
  readWithImports,
  stringsOf,
  tableAt,
} from './config-files.ts';
import { criPlugin, defaultConfig, imagesPlugin, runtimePlugin } from './defaults.ts';
import { earlierContainerd } from './releases.ts';
import { containerdSettings, earlierContainerdSettings } from './settings.ts';

const textOf = (value: Json | undefined): string => (typeof value === 'string' ? value : '');
const isOption = ({ keys }: TomlField): boolean => keys.at(-2) === 'options';

/** Returns the configuration in a file and its imports, or the error with which containerd exits. */
export function loadConfig(
  files: ConfigFiles,
  release: string,
  path: string,
): ContainerdConfig | string {
  const isEarlier = release === earlierContainerd;
  const documents = readWithImports(files, path, isEarlier);
  if (typeof documents === 'string') return documents;
  const written = documents.map(({ table }) => table).reduce(mergeTables);
  const version = Number(written['version'] ?? 1);
  const versionError = versionProblem(written, version, isEarlier);
  if (versionError !== undefined) return `failed to load TOML from ${path}: ${versionError}`;
  let table = version < 2 ? migrateVersion1(written, isEarlier) : written;
  if (version === 2 && !isEarlier) table = migrateVersion2(table);
  const fields = listTomlFields(isEarlier ? earlierContainerdSettings : containerdSettings, table);
  const decodeError = decodeProblem(fields, documents, isEarlier);
  if (decodeError !== undefined) return decodeError;

  const merged = { ...mergeTables(defaultConfig(release), table), version: isEarlier ? 2 : 3 };
  const cri = criTablesOf(merged, isEarlier);
  const disabled = stringsOf(table['disabled_plugins']);
  const isDisabled = [criPlugin, cri.imagesId, cri.runtimeId].some((id) => disabled.includes(id));
  const pluginErrors = isDisabled ? new Map<string, string>() : validateCri(cri, isEarlier);
  const defaultRuntime = textOf(tableAt(cri.runtime, 'containerd')['default_runtime_name']);
  const runtimes = tableAt(cri.runtime, 'containerd', 'runtimes');
  const registry = tableAt(cri.images, 'registry');
  const mirrors = Object.keys(tableAt(registry, 'mirrors'));
  return {
    hasCri: !isDisabled && pluginErrors.size === 0,
    pluginErrors,
    runtimes: handlersOf(runtimes, fields, isEarlier),
    defaultRuntime,
    sandboxImage: textOf(
      isEarlier ? cri.images['sandbox_image'] : tableAt(cri.images, 'pinned_images')['sandbox'],
    ),
    hasSystemdCgroup: tableAt(runtimes, defaultRuntime, 'options')['SystemdCgroup'] === true,
    registry: {
      configPath: textOf(registry['config_path']),
      mirrors: new Map(
        mirrors.map((host) => [host, stringsOf(tableAt(registry, 'mirrors', host)['endpoint'])]),
      ),
    },
    warnings: [
      ...(isEarlier ? versionWarnings(version) : unknownKeyWarnings(fields)),
      ...(mirrors.length > 0 && pluginErrors.size === 0
        ? ['level=warning msg="`mirrors` is deprecated, please use `config_path` instead"']
        : []),
    ],
    given: [
      ...settingsOfFields(fields.filter((field) => field.path !== 'disabled_plugins')),
      ...disabled.map((id): GivenSetting => ['disabled_plugins', id]),
    ],
    dump: () => merged,
  };
}

function versionProblem(
  table: JsonObject,
  version: number,
  isEarlier: boolean,
): string | undefined {
  if (isEarlier && version > 2) return `unsupported config version \`${version}\``;
  if (version > 3)
    return `expected containerd config version equal to or less than \`3\`, got \`${version}\``;
  if (version < 2) return undefined;
  const isShort = (id: string) => !id.includes('.');
  const disabled = stringsOf(table['disabled_plugins']).find(isShort);
  if (disabled !== undefined)
    return `invalid disabled plugin URI "${disabled}" expect io.containerd.x.vx`;
  const key = isEarlier ? Object.keys(tableAt(table, 'plugins')).find(isShort) : undefined;
  return key && `invalid plugin key URI "${key}" expect io.containerd.x.vx`;
}

/** Returns the error for the first value of a wrong type. */
function decodeProblem(
  fields: readonly TomlField[],
  documents: readonly TomlDocument[],
  isEarlier: boolean,
): string | undefined {
  for (const field of fields) {
    const problem = isOption(field) ? undefined : typeProblem(field, isEarlier);
    if (problem === undefined) continue;
    const [position] = documents.flatMap((one) => one.positions.get(field.keys.join('.')) ?? []);
    const { row, column } = position ?? { row: 0, column: 0 };
    // A plugin's table is decoded later, when the plugin loads.
    const isLate = field.keys[0] === 'plugins';
    if (isEarlier)
      return `${isLate ? '' : 'failed to unmarshal TOML: '}(${row}, ${column}): ${problem}`;
    return isLate ? problem : `failed to unmarshal TOML at row ${row} column ${column}: ${problem}`;
  }
  return undefined;
}

const versionWarnings = (version: number): string[] =>
  version < 2
    ? [
        'level=warning msg="containerd config version `1` has been deprecated and will be converted on each startup in containerd v2.0, use `containerd config migrate` after upgrading to containerd 2.0 to avoid conversion on startup"',
      ]
    : [];

function unknownKeyWarnings(fields: readonly TomlField[]): string[] {
  const error = 'error="strict mode: fields in the document are missing in the target struct"';
  return fields
    .filter((field) => field.type === undefined && !isOption(field))
    .map(({ keys }) => {
      const isOfPlugin = keys[0] === 'plugins' && keys.length > 2;
      const key = (isOfPlugin ? keys.slice(2) : keys).join(' ');
      const rest = `${error} key=${key.includes(' ') ? `"${key}"` : key}`;
      return isOfPlugin
        ? `level=warning msg="Ignoring unknown key in TOML for plugin" ${rest} plugin=${keys[1]}`
        : `level=warning msg="Ignoring unknown key in TOML" ${rest}`;
    });
}

/** The CRI settings for images and for containers. In containerd 1 they are the same table. */
interface CriTables {
  readonly imagesId: string;
  readonly runtimeId: string;
  readonly images: JsonObject;
  readonly runtime: JsonObject;
}

function criTablesOf(config: JsonObject, isEarlier: boolean): CriTables {
  const imagesId = isEarlier ? criPlugin : imagesPlugin;
  const runtimeId = isEarlier ? criPlugin : runtimePlugin;
  const [images, runtime] = [imagesId, runtimeId].map((id) => tableAt(config, 'plugins', id));
  return { imagesId, runtimeId, images: images ?? {}, runtime: runtime ?? {} };
}

/** Returns the errors of the plugins that refuse their settings, and of the one that needs them. */
function validateCri(cri: CriTables, isEarlier: boolean): Map<string, string> {
  const errors = new Map<string, string>();
  const ofImages = imageProblem(cri.images, isEarlier);
  const ofRuntime = runtimeProblem(cri.runtime, isEarlier);
  if (ofImages !== undefined) errors.set(cri.imagesId, ofImages);
  if (ofRuntime !== undefined) errors.set(cri.runtimeId, `invalid plugin config: ${ofRuntime}`);
  if (isEarlier || errors.size === 0) return errors;
  const [service, id] =
    ofRuntime === undefined ? ['image', imagesPlugin] : ['runtime', runtimePlugin];
  const cause = `unable to load CRI ${service} service plugin dependency: ${errors.get(id)}`;
  return errors.set(criPlugin, cause);
}

function imageProblem(images: JsonObject, isEarlier: boolean): string | undefined {
  const invalid = isEarlier ? 'invalid plugin config' : 'invalid cri image config';
  const registry = tableAt(images, 'registry');
  if (registry['config_path'] !== '' && Object.keys(tableAt(registry, 'mirrors')).length > 0)
    return `${invalid}: \`mirrors\` cannot be set when \`config_path\` is provided`;
  const configs = tableAt(registry, 'configs');
  const hasTls = Object.keys(configs).some((host) => 'tls' in tableAt(configs, host));
  if (isEarlier && registry['config_path'] !== '' && hasTls)
    return `${invalid}: \`configs.tls\` cannot be set when \`config_path\` is provided`;
  const timeout = textOf(images['image_pull_progress_timeout']);
  if (timeout !== '' && parseGoDuration(timeout) === undefined)
    return `${invalid}: invalid image pull progress timeout: ${goDurationProblem(timeout)}`;
  const snapshotter = textOf((isEarlier ? tableAt(images, 'containerd') : images)['snapshotter']);
  // The others need a file system or a program that these machines lack.
  if (snapshotter === 'overlayfs' || snapshotter === 'native') return undefined;
  return `${isEarlier ? 'failed to create CRI service: ' : ''}failed to find snapshotter "${snapshotter}"`;
}

function runtimeProblem(runtime: JsonObject, isEarlier: boolean): string | undefined {
  const containerd = tableAt(runtime, 'containerd');
  const name = textOf(containerd['default_runtime_name']);
  if (name === '') return '`default_runtime_name` is empty';
  if (!Object.hasOwn(tableAt(containerd, 'runtimes'), name))
    return `no corresponding runtime configured in \`containerd.runtimes\` for \`containerd\` \`default_runtime_name = "${name}"`;
  if (isEarlier && runtime['systemd_cgroup'] === true)
    return '`systemd_cgroup` only works for runtime io.containerd.runtime.v1.linux';
  return undefined;
}

function handlersOf(
  runtimes: JsonObject,
  fields: readonly TomlField[],
  isEarlier: boolean,
): ReadonlyMap<string, RuntimeHandler> {
  return new Map(
    Object.keys(runtimes).map((name) => {
      const [optionsProblem] = fields
        .filter((field) => isOption(field) && field.keys.at(-3) === name)
        .flatMap((field) => typeProblem(field, isEarlier) ?? []);
      const type = textOf(tableAt(runtimes, name)['runtime_type']);
      const binary = textOf(tableAt(runtimes, name, 'options')['BinaryName']) || 'runc';
      return [name, { type, binary, optionsProblem }];
    }),
  );
}
