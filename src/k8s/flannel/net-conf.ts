/** Reads flannel's net-conf.json. Upstream: pkg/subnet/config.go. */
import type { Process } from '../../host/index.ts';
import { cidrText, parseCidr } from '../../host/net/address.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { goJsonError } from '../../lib/go/json-syntax.ts';
import { isObject } from '../../lib/json.ts';
import {
  type ConfigField,
  hasWrongType,
  parseSettingList,
  settingType,
  settingsOfFields,
} from '../../lib/settings.ts';
import { flannelNetConf } from './flags.ts';

export interface NetConf {
  /** The address range of all Pods. */
  readonly network: string;
  /** As it is written, so it may be a type that flannel does not have. */
  readonly backendType: string;
  readonly isDirectRouting: boolean;
}

export const isBackendType = (type: string): boolean =>
  /^(vxlan|host-gw|alloc|extension|ipip|ipsec|tencent-vpc|udp|wireguard)$/.test(type);

/** Returns the configuration, or an error message. Reports the fields that are not simulated. */
export function readNetConf(process: Process, path: string): NetConf | string {
  const text = process.files.read(path);
  if (text === undefined) return `failed to read net conf: open ${path}: no such file or directory`;
  const fields = parseFields(text);
  if (typeof fields === 'string') return `error parsing subnet config: ${fields}`;
  const valueOf = (name: string) => fields.find((field) => field.path === name)?.value;
  const network = (valueOf('Network') ?? '0.0.0.0/0') as string;
  const block = network.includes('/') ? parseCidr(network) : undefined;
  if (block === undefined) return `error parsing subnet config: invalid CIDR address: ${network}`;
  const backendType = (valueOf('Backend.Type') ?? 'udp') as string;
  if (isBackendType(backendType)) {
    const given = [...settingsOfFields(fields), ['Backend.Type', backendType] as const];
    reportNotSimulated(process, flannelNetConf, given);
  }
  const isDirectRouting = valueOf('Backend.DirectRouting') === true;
  return {
    network: valueOf('Network') === undefined ? '' : cidrText(block),
    backendType,
    isDirectRouting,
  };
}

function parseFields(text: string): ConfigField[] | string {
  let fields: ConfigField[];
  try {
    fields = listFields(JSON.parse(text), '');
  } catch (error) {
    if (error instanceof SyntaxError) return goJsonError(text);
    throw error;
  }
  const wrong = fields.find(hasWrongType);
  if (wrong === undefined) return fields;
  const found = Array.isArray(wrong.value)
    ? 'array'
    : (typeof wrong.value).replace('boolean', 'bool');
  const wanted = wrong.type === 'text' ? 'string' : wrong.type;
  return `json: cannot unmarshal ${found} into Go struct field Config.${wrong.path} of type ${wanted}`;
}

/** Lists the fields under their declared names. Go's JSON decoder ignores the case of a key. */
function listFields(config: unknown, parent: string): ConfigField[] {
  return Object.entries(isObject(config) ? config : {}).flatMap(([key, value]) => {
    const written = parent + key;
    if (written.toLowerCase() === 'backend') return listFields(value, 'Backend.');
    const path =
      settingType(flannelNetConf, written) === undefined ? declaredName(written) : written;
    return value === null ? [] : [{ path, value, type: settingType(flannelNetConf, path) }];
  });
}

const declaredName = (written: string): string =>
  [...parseSettingList(`${flannelNetConf.simulated}\n${flannelNetConf.notSimulated}`).keys()].find(
    (name) => name.toLowerCase() === written.toLowerCase(),
  ) ?? written;
