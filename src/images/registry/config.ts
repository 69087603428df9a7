/** Reads the registry's configuration. Upstream: configuration/parser.go of distribution. */
import { canonicalHeaderName } from '../../lib/go/header-name.ts';
import type { Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { type Json, isList, isObject } from '../../lib/json.ts';
import { YamlError, readYaml } from '../../lib/yaml/index.ts';
import { StartError } from '../entry-point.ts';
import { registrySettings } from './settings.ts';

export interface RegistryConfig {
  readonly address: string;
  readonly root: string;
  readonly mayDelete: boolean;
  readonly isReadOnly: boolean;
  readonly hasSecret: boolean;
  readonly headers: Readonly<Record<string, string>>;
  readonly htpasswd: { readonly realm: string; readonly path: string } | undefined;
}

/** Lists a document's values by their paths. */
function flatten(value: Json | undefined, path: string): (readonly [string, string])[] {
  if (isObject(value))
    return Object.entries(value).flatMap(([key, inner]) =>
      flatten(inner, (path === '' ? key : `${path}.${key}`).toLowerCase()),
    );
  if (value === null || value === undefined) return [];
  return [[path, isList(value) ? value.map(String).join(', ') : String(value)]];
}

function parseFile({ files }: Process, path: string): Json {
  const text = files.read(path);
  if (text === undefined)
    throw new StartError(`configuration error: open ${path}: no such file or directory`);
  try {
    return readYaml(text);
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new StartError(`configuration error: error parsing ${path}: ${error.message}`);
  }
}

/** Returns the settings that variables override. Their values are YAML. */
const overridesOf = ({ env }: Process): (readonly [string, string])[] =>
  Object.entries(env)
    // A Service named `registry` adds variables with the same prefix.
    .filter(([name]) => /^REGISTRY_(?!PORT|SERVICE_)/.test(name))
    .flatMap(([name, text]) => {
      const path = name.slice('REGISTRY_'.length).toLowerCase().replaceAll('_', '.');
      try {
        return flatten(/^\s*[[{"']|: /.test(text) ? readYaml(text) : text, path);
      } catch (error) {
        if (!(error instanceof YamlError)) throw error;
        throw new StartError(
          `configuration error: parsing environment variable ${name}: ${error.message}`,
        );
      }
    });

/** Throws a `StartError` if the configuration is invalid. */
export function readRegistryConfig(process: Process, path: string): RegistryConfig {
  const settings = new Map([...flatten(parseFile(process, path), ''), ...overridesOf(process)]);
  const invalid = (why: string) =>
    new StartError(`configuration error: error parsing ${path}: ${why}`);
  const version = settings.get('version') ?? '';
  if (version !== '0.1') throw invalid(`unsupported version: "${version}"`);
  const names = [...settings.keys()];
  if (!names.some((name) => name.startsWith('storage')))
    throw invalid('no storage configuration provided');
  reportNotSimulated(process, registrySettings, settings);
  const isOn = (name: string) => /^(true|yes|on)$/i.test(settings.get(name) ?? '');
  const option = (name: string): string => {
    const value = settings.get(`auth.htpasswd.${name}`);
    if (value !== undefined) return value;
    throw new StartError(
      `panic: unable to configure authorization (htpasswd): "${name}" must be set for htpasswd access controller`,
      2,
    );
  };
  const hasAuth =
    settings.get('auth') === 'htpasswd' || names.some((name) => name.startsWith('auth.htpasswd.'));
  const headers = [...settings]
    .filter(([name]) => name.startsWith('http.headers.'))
    .map(([name, value]) => [canonicalHeaderName(name.slice('http.headers.'.length)), value]);
  return {
    address: settings.get('http.addr') ?? ':5000',
    root: settings.get('storage.filesystem.rootdirectory') ?? '/var/lib/registry',
    mayDelete: isOn('storage.delete.enabled'),
    isReadOnly: isOn('storage.maintenance.readonly.enabled'),
    hasSecret: settings.has('http.secret'),
    headers: Object.fromEntries(headers),
    htpasswd: hasAuth ? { realm: option('realm'), path: option('path') } : undefined,
  };
}
