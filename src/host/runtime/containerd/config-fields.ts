/** Checks the keys of config.toml against containerd's declaration, with the decoder's errors. */
import { type JsonObject, isList, isObject } from '../../../lib/json.ts';
import {
  type ConfigField,
  type SettingsDeclaration,
  hasWrongType,
  settingType,
} from '../../../lib/settings.ts';
import { settingNameOf } from './settings.ts';

export interface TomlField extends ConfigField {
  readonly keys: readonly string[];
}

/** Lists the values of a table. Unlike `listConfigFields`, it allows keys that contain dots. */
export function listTomlFields(
  declaration: SettingsDeclaration,
  table: JsonObject,
  parents: readonly string[] = [],
): TomlField[] {
  return Object.entries(table).flatMap(([key, value]) => {
    const keys = [...parents, key];
    const path = settingNameOf(keys);
    if (!declaration.simulated.includes(` ${path}.`))
      return { keys, path, value, type: settingType(declaration, path) };
    if (isObject(value)) return listTomlFields(declaration, value, keys);
    return { keys, path, value, type: 'map' };
  });
}

/** The Go types that containerd decodes its tables into. */
const structNames: Readonly<Record<string, string>> = {
  grpc: 'config.GRPCConfig',
  ttrpc: 'config.TTRPCConfig',
  debug: 'config.Debug',
  metrics: 'config.MetricsConfig',
  'io.containerd.cri.v1.images': 'config.ImageConfig',
  'io.containerd.cri.v1.runtime': 'config.RuntimeConfig',
  'io.containerd.grpc.v1.cri': 'config.ServerConfig',
  containerd: 'config.ContainerdConfig',
  cni: 'config.CniConfig',
  registry: 'config.Registry',
  options: 'options.Options',
};

/** Returns the Go field for a key, such as `config.Config.OOMScore`. */
function goFieldOf(keys: readonly string[]): string {
  const key = keys.at(-1) ?? '';
  if (keys.at(-3) === 'mirrors') return 'config.Mirror.Endpoints';
  const name = key
    .split('_')
    .map((word) =>
      /^(oom|[ug]id|tcp|tls|cdi|icmp)$/.test(word)
        ? word.toUpperCase()
        : word.charAt(0).toUpperCase() + word.slice(1),
    )
    .join('');
  const struct = keys.at(-3) === 'runtimes' ? 'config.Runtime' : structNames[keys.at(-2) ?? ''];
  return `${struct ?? 'config.Config'}.${name}`;
}

/** Returns the error for a field whose value has the wrong type, or undefined if it is right. */
export function typeProblem(field: TomlField, isEarlier: boolean): string | undefined {
  if (!hasWrongType(field)) return undefined;
  const { keys, type = '' } = field;
  const value = field.value as JsonObject[string];
  const goType = { text: 'string', float: 'float64', list: '[]string' }[type] ?? type;
  const numberKind = Number.isInteger(value) ? 'integer' : 'float';
  const otherKind = isList(value) ? 'array' : isObject(value) ? 'table' : typeof value;
  const kind: string = typeof value === 'number' ? numberKind : otherKind;
  if (isEarlier) {
    const from = { integer: 'int64', float: 'float64', boolean: 'bool' }[kind] ?? kind;
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return `Can't convert ${text}(${from}) to ${goType}`;
  }
  return `toml: cannot decode TOML ${kind} into struct field ${goFieldOf(keys)} of type ${goType}`;
}
