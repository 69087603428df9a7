/**
 * Reads the configuration files for admission, authentication and authorization, and reports what
 * they and the list flags ask for that is not simulated. Upstream: apiserver/pkg/apis/apiserver,
 * pod-security-admission/admission/api.
 */
import { normalizePath, parentOf, type Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { type JsonObject, isObject } from '../../lib/json.ts';
import { listConfigFields, settingsOfFields, settingType } from '../../lib/settings.ts';
import { readConfigFile } from '../client/config-file.ts';
import { policyOf } from './admission/pod-security/policy.ts';
import { listOf } from './flag-validation.ts';
import type { ServerOptions } from './options.ts';
import {
  admissionConfiguration,
  admissionPlugins,
  authenticationConfiguration,
  authorizationModes,
  runtimeConfig,
} from './settings.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { releaseOf } from '../client/release.ts';

type Flags = ReadonlyMap<string, string>;
/** The options that a file sets, or an error message. */
type FileOptions = Partial<ServerOptions> | string;

const apiVersion = /^apiserver\.(config\.)?k8s\.io\/v1(alpha1|beta1)?$/;
const named = (names: Iterable<string>) => [...names].map((name) => [name, ''] as const);
const objectsIn = (list: unknown): JsonObject[] =>
  Array.isArray(list) ? list.filter(isObject) : [];

function readAuthorization({ files }: Process, path: string): FileOptions {
  const scheme = 'pkg/apis/apiserver/load/load.go:32';
  const file = readConfigFile(files.read(path) ?? '', {
    kind: 'AuthorizationConfiguration',
    apiVersion,
    scheme,
  });
  if (typeof file === 'string')
    return `failed to load AuthorizationConfiguration from file: ${file}`;
  const modes = objectsIn(file['authorizers']).map(({ type }) => String(type));
  if (modes.length === 0)
    return 'authorizers: Required value: at least one authorization mode must be defined';
  const at = modes.findIndex((mode) => settingType(authorizationModes, mode) === undefined);
  return at < 0
    ? { authorizationModes: modes }
    : `authorizers[${at}].type: Unsupported value: "${modes[at]}": supported values: "ABAC", "AlwaysAllow", "AlwaysDeny", "Node", "RBAC", "Webhook"`;
}

function readAuthentication(process: Process, path: string, flags: Flags): FileOptions {
  const file = readConfigFile(process.files.read(path) ?? '', {
    kind: 'AuthenticationConfiguration',
    apiVersion: releaseHas(releaseOf(process), 'stableAuthenticationConfig')
      ? /^apiserver\.config\.k8s\.io\/v1(alpha1|beta1)?$/
      : /^apiserver\.config\.k8s\.io\/v1(alpha1|beta1)$/,
    scheme: 'pkg/kubeapiserver/options/authentication.go:852',
  });
  if (typeof file === 'string') return file;
  const fields = listConfigFields(authenticationConfiguration, file);
  const unknown = fields.find(({ type }) => type === undefined);
  if (unknown !== undefined) return `strict decoding error: unknown field "${unknown.path}"`;
  reportNotSimulated(process, authenticationConfiguration, settingsOfFields(fields));
  const { anonymous } = file;
  if (!isObject(anonymous)) return {};
  if (flags.has('anonymous-auth'))
    return 'anonymous: Forbidden: --anonynous-auth flag cannot be set when anonymous field is configured in authentication configuration file';
  const anonymousPaths = objectsIn(anonymous['conditions']).map((one) => String(one['path']));
  return { isAnonymousAllowed: anonymous['enabled'] === true, anonymousPaths };
}

function readPodSecurity(text: string): FileOptions {
  const failed = 'failed to apply admission: couldn\'t init admission plugin "PodSecurity": ';
  const file = readConfigFile(text, {
    kind: 'PodSecurityConfiguration',
    apiVersion: /^pod-security\.admission\.config\.k8s\.io\/v1(alpha1|beta1)?$/,
    scheme: 'admission/api/scheme/scheme.go:30',
  });
  if (typeof file === 'string') return failed + file;
  const given = Object.entries(isObject(file['defaults']) ? file['defaults'] : {});
  for (const [name, value] of given) {
    if (!/^(enforce|audit|warn)(-version)?$/.test(name))
      return `${failed}strict decoding error: unknown field "defaults.${name}"`;
    if (policyOf({ [`pod-security.kubernetes.io/${name}`]: String(value) }).errors.length > 0)
      return `${failed}defaults.${name}: Invalid value: "${String(value)}": must be ${name.endsWith('version') ? '"latest" or "v1.x"' : 'one of privileged, baseline, restricted'}`;
  }
  const defaults = Object.fromEntries(
    given.map(([name, value]) => [`pod-security.kubernetes.io/${name}`, String(value)]),
  );
  return {
    podSecurity: { defaults, exemptions: isObject(file['exemptions']) ? file['exemptions'] : {} },
  };
}

/** The errors of the plugins that cannot start without a configuration. */
const unconfiguredErrors: Readonly<Record<string, string>> = {
  ImagePolicyWebhook: 'no config specified',
  EventRateLimit: 'limits: Invalid value: []eventratelimit.Limit(nil): must not be empty',
};

function readAdmission(process: Process, path: string, flags: Flags): FileOptions {
  const { files } = process;
  const scheme = 'pkg/server/options/admission.go:50';
  const file =
    path === ''
      ? {}
      : readConfigFile(files.read(path) ?? '', {
          kind: 'AdmissionConfiguration',
          apiVersion,
          scheme,
        });
  if (typeof file === 'string')
    return `failed to apply admission: failed to read plugin config: ${file}`;
  const plugins = new Map(
    objectsIn(file['plugins']).map((plugin) => [String(plugin['name']), plugin]),
  );
  for (const name of listOf(flags, 'enable-admission-plugins')) {
    if (name in unconfiguredErrors && !plugins.has(name))
      return `failed to apply admission: couldn't init admission plugin "${name}": ${unconfiguredErrors[name]}`;
  }
  if (plugins.size === 0) return {};
  reportNotSimulated(process, admissionConfiguration, named(plugins.keys()));
  const { configuration, path: own } = plugins.get('PodSecurity') ?? {};
  if (isObject(configuration)) return readPodSecurity(JSON.stringify(configuration));
  if (typeof own !== 'string') return {};
  const at = normalizePath(own, parentOf(path));
  const text = files.read(at);
  return text === undefined
    ? `failed to apply admission: open ${at}: no such file or directory`
    : readPodSecurity(text);
}

/** Returns the entries of `--runtime-config` that would change which APIs are served. */
const changedApis = (flags: Flags, { kinds }: ServerOptions) =>
  listOf(flags, 'runtime-config').flatMap((pair) => {
    const [key = '', text = ''] = pair.split('=');
    const isOn = !/^[0fF]/.test(text);
    const isServed = kinds.some(
      ({ group, version }) => key.replace(/^(api)?\//, '') === `${group && `${group}/`}${version}`,
    );
    const isOneVersion = /(^|\/)v\d\w*$/.test(key);
    return isOneVersion && isOn === isServed ? [] : [[key, String(isOn)] as const];
  });

/** Returns the options with those that the files set, or an error message. */
export function applyConfigFiles(
  process: Process,
  flags: Flags,
  given: ServerOptions,
): ServerOptions | string {
  const [authorization, authentication] = [
    flags.get('authorization-config'),
    flags.get('authentication-config'),
  ];
  let options = given;
  for (const more of [
    authentication ? readAuthentication(process, authentication, flags) : {},
    authorization ? readAuthorization(process, authorization) : {},
    readAdmission(process, flags.get('admission-control-config-file') ?? '', flags),
  ]) {
    if (typeof more === 'string') return more;
    options = { ...options, ...more };
  }
  reportNotSimulated(process, authorizationModes, named(options.authorizationModes));
  reportNotSimulated(process, admissionPlugins, named(listOf(flags, 'enable-admission-plugins')));
  reportNotSimulated(process, runtimeConfig, changedApis(flags, options));
  return options;
}
