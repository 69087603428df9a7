/**
 * A container's environment: service variables, envFrom, env with references.
 * Upstream: pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables), pkg/kubelet/envvars,
 * pkg/fieldpath, pkg/api/v1/resource (ExtractContainerResourceValue).
 */
import { amountOf } from '../../api/kinds/pod/queries.ts';
import { parseQuantity } from '../../api/quantity.ts';
import type {
  ConfigMap,
  Container,
  EnvVar,
  EnvVarSource,
  Pod,
  ResourceFieldSelector,
  Secret,
  Service,
  FileKeySelector,
} from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { normalizePath } from '../../host/index.ts';
import { expandVariables } from './expansion.ts';
import { envFileValue } from './env-file.ts';

/** The inputs of a container's environment, besides the Pod. */
export interface EnvironmentInputs {
  readonly nodeName: string;
  readonly hostIp: string;
  readonly podIp: string;
  /** The variables of the Services that are visible to the Pod. */
  readonly services: Readonly<Record<string, string>>;
  /** The node's allocatable resources, the default for missing limits. CPU is in millicores. */
  readonly allocatable: Readonly<Record<string, number>>;
  /** Set for a stand-in controller: the real program would create its Secrets. */
  readonly areSecretsOptional?: boolean;
  /** Reads a file of the node. */
  readFile?(path: string): string | undefined;
  configMap(namespace: string, name: string): Coroutine<ConfigMap | string>;
  secret(namespace: string, name: string): Coroutine<Secret | string>;
}

/** Where a container's variables come from. */
export interface VariableOrigins {
  /** The variables that hold data from a Secret. */
  readonly secretNames: Set<string>;
  /** The ConfigMap or Secret of each variable that comes from `envFrom`. */
  readonly importedFrom: Map<string, string>;
}

/** Thrown when a container cannot be configured. The message appears in its status. */
export class ContainerConfigError extends Error {
  override readonly name = 'ConfigProblem';
}

/**
 * Returns all variables. Throws a ContainerConfigError if a referenced object or key is missing.
 *
 * @param origins is filled in.
 */
export function* makeEnvironmentVariables(
  pod: Pod,
  container: Container,
  inputs: EnvironmentInputs,
  origins?: VariableOrigins,
): Coroutine<Record<string, string>> {
  const { secretNames, importedFrom } = origins ?? {};
  const namespace = pod.metadata.namespace ?? 'default';
  const env: Record<string, string> = { ...inputs.services };
  for (const { prefix = '', configMapRef, secretRef } of container.envFrom ?? []) {
    const ref = configMapRef ?? secretRef;
    if (ref === undefined) continue;
    const data =
      configMapRef === undefined
        ? secretData(yield* inputs.secret(namespace, ref.name ?? ''))
        : configMapData(yield* inputs.configMap(namespace, ref.name ?? ''));
    if (typeof data === 'string') {
      if (ref.optional || (secretRef && inputs.areSecretsOptional)) continue;
      throw new ContainerConfigError(data);
    }
    for (const key in data) env[prefix + key] = data[key] ?? '';
    for (const key in data) importedFrom?.set(prefix + key, ref.name ?? '');
    if (configMapRef === undefined) for (const key in data) secretNames?.add(prefix + key);
  }
  for (const variable of container.env ?? []) {
    const value = yield* valueOf(pod, container, variable, env, inputs);
    if (value !== undefined) env[variable.name] = value;
    importedFrom?.delete(variable.name);
    if (secretNames !== undefined && usesSecret(variable, secretNames))
      secretNames.add(variable.name);
  }
  return env;
}

const usesSecret = ({ value, valueFrom }: EnvVar, secretNames: ReadonlySet<string>): boolean =>
  valueFrom?.secretKeyRef !== undefined ||
  [...secretNames].some((name) => value?.includes(`$(${name})`));

function* valueOf(
  pod: Pod,
  container: Container,
  { value, valueFrom }: EnvVar,
  env: Readonly<Record<string, string>>,
  inputs: EnvironmentInputs,
): Coroutine<string | undefined> {
  if (valueFrom === undefined) return expandVariables(value ?? '', (name) => env[name]);
  const { fieldRef, resourceFieldRef, fileKeyRef } = valueFrom;
  if (fileKeyRef !== undefined) return fileKeyOf(pod, fileKeyRef, inputs);
  if (fieldRef !== undefined) return fieldOf(pod, fieldRef.fieldPath, inputs);
  if (resourceFieldRef !== undefined) {
    return resourceOf(pod, container, resourceFieldRef, inputs.allocatable);
  }
  return yield* keyOf(pod.metadata.namespace ?? 'default', valueFrom, inputs);
}

function fileKeyOf(
  { metadata }: Pod,
  { volumeName, path, key, optional }: FileKeySelector,
  inputs: EnvironmentInputs,
): string | undefined {
  const file = `/var/lib/kubelet/pods/${metadata.uid}/volumes/kubernetes.io~empty-dir/${volumeName}${normalizePath(`/${path}`)}`;
  const text = inputs.readFile?.(file);
  const value = text === undefined ? undefined : envFileValue(text, key);
  if (value === undefined) throw new ContainerConfigError("couldn't parse env file");
  if (value === '' && !optional)
    throw new ContainerConfigError(`environment variable key "${key}" not found in file "${file}"`);
  return value || undefined;
}

function* keyOf(
  namespace: string,
  { configMapKeyRef, secretKeyRef }: EnvVarSource,
  inputs: EnvironmentInputs,
): Coroutine<string | undefined> {
  const ref = configMapKeyRef ?? secretKeyRef;
  if (ref === undefined) return '';
  const name = ref.name ?? '';
  const data =
    configMapKeyRef === undefined
      ? secretData(yield* inputs.secret(namespace, name))
      : configMapData(yield* inputs.configMap(namespace, name));
  const kind = configMapKeyRef === undefined ? 'Secret' : 'ConfigMap';
  const isOptional = ref.optional || (secretKeyRef && inputs.areSecretsOptional);
  if (typeof data === 'string') {
    if (isOptional) return undefined;
    throw new ContainerConfigError(data);
  }
  const value = data[ref.key];
  if (value === undefined && !isOptional) {
    throw new ContainerConfigError(`couldn't find key ${ref.key} in ${kind} ${namespace}/${name}`);
  }
  return value;
}

/** Returns a ConfigMap's data, or passes an error message through. */
export const configMapData = (
  object: ConfigMap | string,
): Readonly<Record<string, string>> | string =>
  typeof object === 'string' ? object : { ...object.data };

/** Like `configMapData`, for a volume, which also gets the keys of `binaryData`. */
export function configMapFiles(
  object: ConfigMap | string,
): Readonly<Record<string, string>> | string {
  if (typeof object === 'string') return object;
  const files = { ...object.data };
  for (const key in object.binaryData)
    files[key] = decodeBase64(object.binaryData[key] ?? '') ?? '';
  return files;
}

/** Returns a Secret's decoded data, or passes an error message through. */
export function secretData(object: Secret | string): Readonly<Record<string, string>> | string {
  if (typeof object === 'string') return object;
  const data: Record<string, string> = {};
  for (const key in object.data) data[key] = decodeBase64(object.data[key] ?? '') ?? '';
  return data;
}

/** A field of the Pod for the downward API. */
export function fieldOf(
  pod: Pod,
  path: string,
  inputs: Pick<EnvironmentInputs, 'nodeName' | 'hostIp' | 'podIp'>,
): string {
  const subscript = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path);
  if (subscript !== null) {
    return pod.metadata[subscript[1] as 'labels' | 'annotations']?.[subscript[2] ?? ''] ?? '';
  }
  switch (path) {
    case 'metadata.name':
      return pod.metadata.name;
    case 'metadata.namespace':
      return pod.metadata.namespace ?? '';
    case 'metadata.uid':
      return pod.metadata.uid;
    case 'metadata.labels':
      return formatMap(pod.metadata.labels);
    case 'metadata.annotations':
      return formatMap(pod.metadata.annotations);
    case 'spec.nodeName':
      return inputs.nodeName;
    case 'spec.serviceAccountName':
      return pod.spec?.serviceAccountName ?? '';
    case 'status.hostIP':
    case 'status.hostIPs':
      return inputs.hostIp;
    case 'status.podIP':
    case 'status.podIPs':
      return pod.spec?.hostNetwork ? inputs.hostIp : inputs.podIp;
    default:
      return '';
  }
}

/** Formats one `a="b"` per line, sorted by key. */
const formatMap = (map: Readonly<Record<string, string>> = {}): string =>
  Object.keys(map)
    .sort()
    .map((key) => `${key}=${JSON.stringify(map[key])}`)
    .join('\n');

/** Returns a container's request or limit, in units of the divisor. */
export function resourceOf(
  pod: Pod,
  own: Container,
  { containerName, resource, divisor }: ResourceFieldSelector,
  allocatable: Readonly<Record<string, number>>,
): string {
  const container =
    containerName === undefined || containerName === ''
      ? own
      : ([...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])].find(
          ({ name }) => name === containerName,
        ) ?? own);
  const [side = '', name = ''] = splitOnce(resource);
  const list = container.resources?.[side as 'limits' | 'requests'];
  const text = list?.[name] ?? (side === 'limits' ? pod.spec.resources?.limits?.[name] : undefined);
  const amount =
    text === undefined ? (side === 'limits' ? (allocatable[name] ?? 0) : 0) : amountOf(name, text);
  const unit = divisor === undefined || divisor === '0' || divisor === '' ? '1' : divisor;
  const nanos = Number(parseQuantity(unit).nanos);
  const value = amount * (name === 'cpu' ? 1e6 : 1e9);
  return String(Math.ceil(value / nanos));
}

const splitOnce = (text: string): string[] => {
  const dot = text.indexOf('.');
  return [text.slice(0, dot), text.slice(dot + 1)];
};

/** Variables of Services, as Docker links had them: `WEB_SERVICE_HOST`, `WEB_PORT_80_TCP`… */
export function serviceVariables(services: readonly Service[]): Record<string, string> {
  return Object.fromEntries(services.flatMap(variablesOfService));
}

type Variable = readonly [name: string, value: string];

function variablesOfService({ metadata, spec }: Service): Variable[] {
  const ip = spec?.clusterIP;
  const ports = (spec?.ports ?? []).map(({ name, port, protocol = 'TCP' }) => {
    const scheme = protocol.toLowerCase();
    return { name, port: String(port), scheme, url: `${scheme}://${ip}:${port}` };
  });
  const [first] = ports;
  if (!ip || ip === 'None' || first === undefined) return [];
  const rows: Variable[] = [
    ['SERVICE_HOST', ip],
    ['SERVICE_PORT', first.port],
    ...ports.flatMap(({ name, port }): Variable[] =>
      name ? [[`SERVICE_PORT_${name}`, port]] : [],
    ),
    ['PORT', first.url],
    ...ports.flatMap(({ port, scheme, url }): Variable[] => [
      [`PORT_${port}_${scheme}`, url],
      [`PORT_${port}_${scheme}_PROTO`, scheme],
      [`PORT_${port}_${scheme}_PORT`, port],
      [`PORT_${port}_${scheme}_ADDR`, ip],
    ]),
  ];
  return rows.map(([suffix, value]) => [
    `${metadata.name}_${suffix}`.toUpperCase().replaceAll('-', '_'),
    value,
  ]);
}
