/**
 * Parses the `--config` file: documents of kubeadm.k8s.io/v1beta4, or of v1beta3, whose extra
 * arguments differ. Unknown fields cause a warning, as upstream (util/config/strict).
 */
import { readYaml } from '../../../k8s/client/index.ts';
import { isObject } from '../../../lib/json.ts';
import { type ClusterConfiguration, defaultCluster } from '../configuration.ts';
import { wrapError, type KubeadmCall, KubeadmError } from './call.ts';
import { decodeDocument } from './configuration-shapes.ts';
import type { NodeSettings } from './node-settings.ts';
import { reportFields } from './settings.ts';

/** A bootstrap token, as `kubeadm config print init-defaults` writes it. */
export interface TokenEntry {
  readonly token?: string | undefined;
  readonly ttl?: string | undefined;
  readonly expires?: string;
  readonly description?: string | undefined;
  readonly usages?: readonly string[] | undefined;
  readonly groups?: readonly string[] | undefined;
}

export interface InitConfiguration extends NodeSettings {
  readonly bootstrapTokens?: readonly TokenEntry[];
  readonly localAPIEndpoint?: { readonly advertiseAddress?: string; readonly bindPort?: number };
  readonly certificateKey?: string;
}

export interface JoinConfiguration extends NodeSettings {
  readonly discovery?: {
    readonly bootstrapToken?: {
      readonly apiServerEndpoint?: string;
      readonly token?: string;
      readonly caCertHashes?: readonly string[];
      readonly unsafeSkipCAVerification?: boolean;
    };
    readonly file?: { readonly kubeConfigPath?: string };
    readonly tlsBootstrapToken?: string;
  };
  readonly controlPlane?: {
    readonly localAPIEndpoint?: { readonly advertiseAddress?: string; readonly bindPort?: number };
    readonly certificateKey?: string;
  };
}

/** The documents of a configuration file; undefined for those that it lacks. */
export interface ConfigurationFile {
  readonly init: InitConfiguration | undefined;
  readonly join: JoinConfiguration | undefined;
  readonly cluster: Partial<ClusterConfiguration> | undefined;
  readonly reset: Document | undefined;
  readonly upgrade: Document | undefined;
}

type Document = Readonly<Record<string, unknown>>;

/** Reads the `--config` file, if there is one. Throws with upstream's messages. */
export function readConfigurationFile(call: KubeadmCall): ConfigurationFile | undefined {
  const path = call.stringFlag('config');
  if (path === undefined) return undefined;
  const text = wrapError(`unable to read config from "${path}" `, () => call.open(path));
  const file = parseConfiguration(call, text, (place, warning) => call.warn(place, warning));
  reportFields(call, [file.cluster, file.init, file.join, file.reset, file.upgrade]);
  return file;
}

/** Reads the `--config` file of `reset` or `upgrade`, whose fields stand in for flags. */
export function readOptionsFile(call: KubeadmCall): void {
  const [command, part = ''] = call.words.args;
  const document = readConfigurationFile(call)?.[command === 'reset' ? 'reset' : 'upgrade'];
  const fields = { ...document, ...(document?.[part] as Document | undefined) };
  const renamed: Readonly<Record<string, string>> = {
    certificatesDir: 'cert-dir',
    forceUpgrade: 'force',
  };
  const flagOf = (field: string) =>
    renamed[field] ?? field.replaceAll(/[A-Z]/g, '-$&').toLowerCase();
  call.settings = fields;
  call.flagsFromFile = Object.fromEntries(
    Object.entries(fields)
      .filter(([, value]) => !isObject(value))
      .map(([field, value]) => [flagOf(field), value]),
  );
}

type Warn = (place: string, text: string) => void;

/**
 * Parses a configuration file.
 * @param warn without it, an unknown field or kind is an error.
 */
export function parseConfiguration(
  call: KubeadmCall,
  text: string,
  warn?: Warn,
): ConfigurationFile {
  const documents = new Map<string, Document>();
  const oldDocuments: Document[] = [];
  for (const part of text.split(/^---[ \t]*$\n?/m)) {
    if (part.replaceAll(/#.*/g, '').trim() === '') continue;
    const document = wrapError('could not interpret GroupVersionKind; unmarshal error', () =>
      parseYamlDocument(part),
    );
    const type = typeOf(document);
    // The kubelet's and kube-proxy's documents are passed on unchecked.
    const isComponentConfig = /^Kube(let|Proxy)Configuration$/.test(type.kind);
    if (isComponentConfig) documents.set(type.kind, document);
    else if (isKnown(call, type, warn))
      documents.set(type.kind, validateDocument(document, type, warn));
    if (type.version === 'v1beta3') oldDocuments.push(document);
  }
  for (const document of oldDocuments) convertTimeouts(document, documents);
  const componentConfigs = {
    kubelet: documents.get('KubeletConfiguration'),
    proxy: documents.get('KubeProxyConfiguration'),
  };
  if (componentConfigs.kubelet ?? componentConfigs.proxy) {
    documents.set('ClusterConfiguration', {
      ...documents.get('ClusterConfiguration'),
      componentConfigs,
    });
  }
  return {
    init: documents.get('InitConfiguration'),
    join: documents.get('JoinConfiguration'),
    cluster: documents.get('ClusterConfiguration'),
    reset: documents.get('ResetConfiguration'),
    upgrade: documents.get('UpgradeConfiguration'),
  };
}

/** Parses one YAML document. Throws `KubeadmError` if it is invalid. */
export function parseYamlDocument(text: string): Document {
  try {
    return (readYaml(text) ?? {}) as Document;
  } catch (problem) {
    const [what = ''] = (problem as Error).message.split('\n');
    throw new KubeadmError(`error converting YAML to JSON: yaml: ${what.replace(/^yaml: /, '')}`);
  }
}

interface DocumentType {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

const goSyntaxOf = ({ group, version, kind }: DocumentType): string =>
  `schema.GroupVersionKind{Group:"${group}", Version:"${version}", Kind:"${kind}"}`;

function typeOf(document: Document): DocumentType {
  const [version = '', group = ''] = String(document['apiVersion'] ?? '')
    .split('/')
    .reverse();
  const kind = String(document['kind'] ?? '');
  if (group && version && kind) return { group, version, kind };
  throw new KubeadmError(
    `invalid configuration for GroupVersionKind ${group}/${version}, Kind=${kind}: ` +
      'kind and apiVersion is mandatory information that must be specified',
  );
}

/** Whether a document's type is known. Throws for a version that only an older kubeadm reads. */
function isKnown(call: KubeadmCall, type: DocumentType, warn: Warn | undefined): boolean {
  const { group, version, kind } = type;
  const spec = `API spec: "${group}/${version}" (kind: "${kind}"). Please use`;
  const migrate =
    "'kubeadm config migrate --old-config old-config-file --new-config new-config-file', " +
    'which will write the new, similar spec using a newer API version.';
  const isOwn = group === 'kubeadm.k8s.io';
  const reader = {
    v1alpha1: 11,
    v1alpha2: 12,
    v1alpha3: 14,
    v1beta1: 15,
    v1beta2: 22,
    v1beta3: call.has('kubeadmDropsV1beta3') && 36,
  }[version];
  if (isOwn && reader)
    throw new KubeadmError(
      `your configuration file uses an old ${spec} kubeadm v1.${reader} instead and run ${migrate}`,
    );
  const warnsOfDeprecation =
    call.words.args[1] === 'validate'
      ? call.has('validateWarnsOfDeprecatedApi') && !call.boolFlag('allow-deprecated-api')
      : warn !== undefined;
  if (isOwn && version === 'v1beta3' && warnsOfDeprecation)
    call.warn('common.go:101', `your configuration file uses a deprecated ${spec} ${migrate}`);
  const isKind = isOwn && /^(Cluster|Init|Join|Reset|Upgrade)Configuration$/.test(kind);
  if (isKind && /^v1beta[34]$/.test(version)) return true;
  if (warn === undefined)
    throw new KubeadmError(
      `unknown configuration APIs: []schema.GroupVersionKind{${goSyntaxOf(type)}}`,
    );
  if (isKind)
    throw new KubeadmError(`no kind "${kind}" is registered for version "${group}/${version}"`);
  warn(
    'initconfiguration.go:362',
    `[config] WARNING: Ignored configuration document with GroupVersionKind ${group}/${version}, Kind=${kind}`,
  );
  return false;
}

function validateDocument(
  document: Document,
  type: DocumentType,
  warn: Warn | undefined,
): Document {
  const isOld = type.version === 'v1beta3';
  const { apiVersion: _version, kind: _kind, ...given } = document;
  const unknownFields: string[] = [];
  const report = (problem: string) => {
    const text = `error unmarshaling configuration ${goSyntaxOf(type)}: ${problem}`;
    if (warn === undefined) throw new KubeadmError(text);
    warn('initconfiguration.go:333', text);
  };
  let known: object;
  try {
    known = decodeDocument(isOld ? convertExtraArgs(given) : given, type.kind, (name) => {
      if (isOld && /^(apiServer\.timeoutForControlPlane|discovery\.timeout)$/.test(name)) return;
      unknownFields.push(`unknown field "${name}"`);
    });
  } catch (problem) {
    if (problem instanceof KubeadmError) report(problem.message);
    throw problem;
  }
  if (unknownFields.length > 0) report(`strict decoding error: ${unknownFields.join(', ')}`);
  return known as Document;
}

/** Moves the two timeouts of a v1beta3 document to their v1beta4 places. */
function convertTimeouts(
  { apiServer, discovery }: Document,
  documents: Map<string, Document>,
): void {
  const move = (kind: string, name: string, value: unknown) => {
    if (typeof value === 'string')
      documents.set(
        kind,
        mergeDocuments(documents.get(kind) ?? {}, { timeouts: { [name]: value } }),
      );
  };
  if (isObject(apiServer))
    move(
      'InitConfiguration',
      'controlPlaneComponentHealthCheck',
      apiServer['timeoutForControlPlane'],
    );
  if (isObject(discovery)) move('JoinConfiguration', 'discovery', discovery['timeout']);
}

/** Converts all extra arguments from v1beta3's maps to v1beta4's lists. */
function convertExtraArgs(value: Document): Document {
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => {
      if (!isObject(inner)) return [name, inner];
      if (/^(kubelet)?extraArgs$/i.test(name)) {
        return [
          name,
          Object.entries(inner).map(([flag, text]) => ({ name: flag, value: String(text) })),
        ];
      }
      return [name, convertExtraArgs(inner)];
    }),
  );
}

/** Returns a cluster configuration with defaults for the missing fields. */
export function withClusterDefaults(
  { release }: KubeadmCall,
  given: Partial<ClusterConfiguration> = {},
): ClusterConfiguration {
  const merged = mergeDocuments(defaultCluster(release), given) as unknown as ClusterConfiguration;
  const { kubernetesVersion } = merged;
  return {
    ...merged,
    kubernetesVersion: kubernetesVersion.replace(/^(?=\d)/, 'v'),
  };
}

/** Merges two documents recursively. Empty values do not override. */
export function mergeDocuments(base: object, over: object): Document {
  const result: Record<string, unknown> = { ...base };
  for (const [name, value] of Object.entries(over)) {
    if (value === '' || value === undefined) continue;
    const below = result[name];
    result[name] = isObject(below) && isObject(value) ? mergeDocuments(below, value) : value;
  }
  return result;
}
