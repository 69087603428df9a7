/**
 * Reads a KubeSchedulerConfiguration (`--config`): its profiles, and the settings that replace
 * flags. Upstream: pkg/scheduler/apis/config, pkg/scheduler/framework/runtime.
 */
import type { Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { type JsonObject, isObject } from '../../lib/json.ts';
import {
  type ConfigField,
  type GivenSetting,
  hasWrongType,
  listConfigFields,
  settingsOfFields,
  settingType,
} from '../../lib/settings.ts';
import { readConfigFile } from '../client/config-file.ts';
import { defaultSchedulerName, type Profiles, type SchedulerPlugin } from './plugin.ts';
import { plugins as defaultPlugins } from './plugins/index.ts';
import { mostAllocatedScore } from './plugins/node-resources-fit.ts';
import { schedulerConfiguration, schedulerProfile } from './settings.ts';

export interface SchedulerConfiguration {
  readonly flags: ReadonlyMap<string, string>;
  readonly profiles: Profiles;
}

interface PluginSet {
  readonly enabled?: readonly { readonly name?: string; readonly weight?: number }[];
  readonly disabled?: readonly { readonly name?: string }[];
}
interface Profile {
  readonly schedulerName?: string;
  readonly plugins?: Readonly<Record<string, PluginSet | undefined>>;
  readonly pluginConfig?: readonly { readonly name?: string; readonly args?: JsonObject }[];
}

class ConfigurationError extends Error {}

function checkFields(fields: readonly ConfigField[], parent = ''): void {
  for (const field of fields) {
    const { path, type, value } = field;
    if (type === undefined)
      throw new ConfigurationError(`strict decoding error: unknown field "${parent}${path}"`);
    if (hasWrongType(field))
      throw new ConfigurationError(
        `json: cannot unmarshal ${typeof value} into Go struct field ${path} of type ${type}`,
      );
    if (path === 'percentageOfNodesToScore' && !(Number(value) >= 0 && Number(value) <= 100))
      throw new ConfigurationError(
        `${parent}${path}: Invalid value: ${String(value)}: not in valid range [0-100]`,
      );
  }
}

/** Lists the arguments of plugins as settings, such as `pluginConfig.NodeAffinity.addedAffinity`. */
const argumentsOf = ({ pluginConfig = [] }: Profile): GivenSetting[] =>
  pluginConfig.flatMap(
    ({ name, args: { apiVersion: _, kind: __, scoringStrategy, ...args } = {} }) => {
      const strategy = Object.entries(isObject(scoringStrategy) ? scoringStrategy : {});
      return [
        ...Object.entries(args),
        ...strategy.map(([key, value]) => [`scoringStrategy.${key}`, value] as const),
      ].map(([key, value]) => [`pluginConfig.${name}.${key}`, String(value)] as const);
    },
  );

/** Returns a plugin with only the extension points that the profile enables, and with its weight. */
function configure(plugin: SchedulerPlugin, { plugins = {} }: Profile): SchedulerPlugin {
  const { name, preFilter, filter, score, ...rest } = plugin;
  const enabledAt = (point: string) => plugins[point]?.enabled?.find((one) => one.name === name);
  const isDisabledAt = (point: string) =>
    plugins[point]?.disabled?.some((one) => one.name === name || one.name === '*');
  const isOn = (point: string) =>
    enabledAt(point) ||
    (!isDisabledAt(point) && (enabledAt('multiPoint') || !isDisabledAt('multiPoint')));
  const listed = enabledAt('score') ?? enabledAt('multiPoint');
  return {
    name,
    ...rest,
    ...(listed && { weight: listed.weight || 1 }),
    ...(preFilter && isOn('preFilter') && { preFilter }),
    ...(filter && isOn('filter') && { filter }),
    ...(score && isOn('score') && { score }),
  };
}

/** Throws if a profile enables a plugin that does not exist, or that lacks the extension point. */
function checkPlugins({ plugins = {} }: Profile, failed: string): void {
  for (const [point, set] of Object.entries(plugins)) {
    const type = `${point.charAt(0).toUpperCase()}${point.slice(1)}Plugin`;
    for (const { name = '' } of set?.enabled ?? []) {
      const plugin = defaultPlugins.find((one) => one.name === name);
      if (plugin === undefined && settingType(schedulerProfile, name) !== 'bool')
        throw new ConfigurationError(`${failed}${type} "${name}" does not exist`);
      if (
        (point === 'score' || point === 'filter') &&
        plugin &&
        !plugin[point] &&
        name !== 'VolumeBinding'
      )
        throw new ConfigurationError(`${failed}plugin "${name}" does not extend ${type} plugin`);
    }
  }
}

function readProfile(
  process: Process,
  profile: Profile,
  index: number,
): [string, SchedulerPlugin[]] {
  const { pluginConfig: _, ...rest } = profile;
  const { schedulerName = defaultSchedulerName, plugins = {} } = profile;
  const fields = listConfigFields(schedulerProfile, rest);
  checkFields(fields, `profiles[${index}].`);
  const failed = `initializing profiles: creating profile for scheduler name ${schedulerName}: `;
  checkPlugins(profile, failed);
  const args = argumentsOf(profile);
  const strategy = new Map(args).get('pluginConfig.NodeResourcesFit.scoringStrategy.type');
  if (strategy && !/^((Least|Most)Allocated|RequestedToCapacityRatio)$/.test(strategy))
    throw new ConfigurationError(
      `${failed}initializing plugin "NodeResourcesFit": scoringStrategy.type: Unsupported value: "${strategy}": supported values: "LeastAllocated", "MostAllocated", "RequestedToCapacityRatio"`,
    );
  const switched = Object.values(plugins)
    .flatMap((set) => [...(set?.enabled ?? []), ...(set?.disabled ?? [])])
    .map(({ name = '' }) => [name, ''] as const);
  reportNotSimulated(
    process,
    schedulerProfile,
    [...settingsOfFields(fields), ...args, ...switched],
    `profile ${schedulerName}`,
  );
  const withStrategy = (plugin: SchedulerPlugin) =>
    plugin.name === 'NodeResourcesFit' && strategy === 'MostAllocated'
      ? { ...plugin, score: mostAllocatedScore }
      : plugin;
  return [schedulerName, defaultPlugins.map((plugin) => configure(withStrategy(plugin), profile))];
}

function readProfiles(process: Process, list: readonly Profile[]): Profiles {
  const all = (list.length === 0 ? [{}] : list).map((profile, i) =>
    readProfile(process, profile, i),
  );
  const at = all.findIndex(([name], i) => all.findIndex(([other]) => other === name) < i);
  if (at >= 0)
    throw new ConfigurationError(
      `profiles[${at}].schedulerName: Duplicate value: "${all[at]?.[0]}"`,
    );
  return new Map(all);
}

/**
 * Returns the profiles, and the flags with the file's settings; or an error message. With a file,
 * `--kubeconfig` is ignored, but the flags for leader election override it.
 */
export function readSchedulerConfiguration(
  process: Process,
  given: ReadonlyMap<string, string>,
): SchedulerConfiguration | string {
  const path = given.get('config') ?? '';
  const text = process.files.read(path);
  if (text === undefined) return `open ${path}: no such file or directory`;
  const file = readConfigFile(text, {
    kind: 'KubeSchedulerConfiguration',
    apiVersion: /^kubescheduler\.config\.k8s\.io\/v1$/,
    scheme: 'pkg/scheduler/apis/config/scheme/scheme.go:29',
  });
  if (typeof file === 'string') return file;
  try {
    const fields = listConfigFields(schedulerConfiguration, file);
    checkFields(fields);
    const settings = new Map(settingsOfFields(fields));
    const profiles = readProfiles(process, (file['profiles'] ?? []) as readonly Profile[]);
    reportNotSimulated(process, schedulerConfiguration, settings);
    const flags = new Map([
      ['leader-elect', settings.get('leaderElection.leaderElect') ?? 'true'],
      [
        'leader-elect-resource-name',
        settings.get('leaderElection.resourceName') ?? 'kube-scheduler',
      ],
      ...given,
      ['kubeconfig', settings.get('clientConnection.kubeconfig') ?? ''],
    ]);
    return { flags, profiles };
  } catch (problem) {
    if (problem instanceof ConfigurationError) return problem.message;
    throw problem;
  }
}
