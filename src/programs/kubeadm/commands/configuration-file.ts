/**
 * The file of `--config`: several documents of kubeadm.k8s.io, today's v1beta4 or v1beta3, which
 * differs in its arguments. Unknown fields are warned of, as upstream does (util/config/strict).
 * Simplified: the two timeouts of v1beta3 are not taken over.
 */
import { readYaml } from '../../../k8s/client/index.ts';
import { isObject } from '../../../lib/json.ts';
import { type ClusterConfiguration, defaultCluster } from '../configuration.ts';
import { about, type Call, Refusal } from './call.ts';
import { decoded } from './configuration-shapes.ts';
import type { NodeSettings } from './node-settings.ts';

/** As `kubeadm config print init-defaults` writes it. */
export interface TokenEntry {
  readonly token?: string;
  readonly ttl?: string;
  readonly description?: string;
  readonly usages?: readonly string[];
  readonly groups?: readonly string[];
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

/** What a file says; undefined where it has no such document. */
export interface ConfigurationFile {
  readonly init: InitConfiguration | undefined;
  readonly join: JoinConfiguration | undefined;
  readonly cluster: Partial<ClusterConfiguration> | undefined;
  readonly reset: Document | undefined;
  readonly upgrade: Document | undefined;
}

type Document = Readonly<Record<string, unknown>>;

/** Reads the file of `--config`, if there is one. @throws Refusal in upstream's words. */
export function readConfigurationFile(call: Call): ConfigurationFile | undefined {
  const path = call.text('config');
  if (path === undefined) return undefined;
  const text = about(`unable to read config from "${path}" `, () => call.open(path));
  return configurationIn(text, (place, warning) => call.warn(place, warning));
}

/** Of `reset` and `upgrade`, whose documents say in fields what their flags say. */
export function readOptionsFile(call: Call): void {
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
  call.assumed = Object.fromEntries(
    Object.entries(fields)
      .filter(([, value]) => !isObject(value))
      .map(([field, value]) => [flagOf(field), value]),
  );
}

type Warn = (place: string, text: string) => void;

/** @param warn without it, an unknown field or kind is refused. */
export function configurationIn(text: string, warn?: Warn): ConfigurationFile {
  const documents = new Map<string, Document>();
  for (const part of text.split(/^---[ \t]*$\n?/m)) {
    if (part.replaceAll(/#.*/g, '').trim() === '') continue;
    const document = about('could not interpret GroupVersionKind; unmarshal error', () =>
      parsed(part),
    );
    const type = typeOf(document);
    // Those of other groups are handed on to their components.
    const isHandedOn = /^Kube(let|Proxy)Configuration$/.test(type.kind);
    if (isHandedOn) documents.set(type.kind, document);
    else if (isKnown(type, warn)) documents.set(type.kind, checked(document, type, warn));
  }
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

/** One document of YAML. @throws Refusal when it is none. */
export function parsed(text: string): Document {
  try {
    return (readYaml(text) ?? {}) as Document;
  } catch (problem) {
    const [what = ''] = (problem as Error).message.split('\n');
    throw new Refusal(`error converting YAML to JSON: yaml: ${what.replace(/^yaml: /, '')}`);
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
  throw new Refusal(
    `invalid configuration for GroupVersionKind ${group}/${version}, Kind=${kind}: ` +
      'kind and apiVersion is mandatory information that must be specified',
  );
}

/** @throws Refusal for a version that only an earlier kubeadm reads. */
function isKnown(type: DocumentType, warn: Warn | undefined): boolean {
  const { group, version, kind } = type;
  const spec = `API spec: "${group}/${version}" (kind: "${kind}"). Please use`;
  const migrate =
    "'kubeadm config migrate --old-config old-config-file --new-config new-config-file', " +
    'which will write the new, similar spec using a newer API version.';
  const isOwn = group === 'kubeadm.k8s.io';
  const reader = { v1alpha1: 11, v1alpha2: 12, v1alpha3: 14, v1beta1: 15, v1beta2: 22 }[version];
  if (isOwn && reader)
    throw new Refusal(
      `your configuration file uses an old ${spec} kubeadm v1.${reader} instead and run ${migrate}`,
    );
  if (isOwn && version === 'v1beta3')
    warn?.('common.go:101', `your configuration file uses a deprecated ${spec} ${migrate}`);
  const isKind = isOwn && /^(Cluster|Init|Join|Reset|Upgrade)Configuration$/.test(kind);
  if (isKind && /^v1beta[34]$/.test(version)) return true;
  if (warn === undefined)
    throw new Refusal(`unknown configuration APIs: []schema.GroupVersionKind{${goSyntaxOf(type)}}`);
  if (isKind)
    throw new Refusal(`no kind "${kind}" is registered for version "${group}/${version}"`);
  warn(
    'initconfiguration.go:362',
    `[config] WARNING: Ignored configuration document with GroupVersionKind ${group}/${version}, Kind=${kind}`,
  );
  return false;
}

function checked(document: Document, type: DocumentType, warn: Warn | undefined): Document {
  const isOld = type.version === 'v1beta3';
  const { apiVersion: _version, kind: _kind, ...said } = document;
  const strangers: string[] = [];
  const complain = (problem: string) => {
    const text = `error unmarshaling configuration ${goSyntaxOf(type)}: ${problem}`;
    if (warn === undefined) throw new Refusal(text);
    warn('initconfiguration.go:333', text);
  };
  let known: object;
  try {
    known = decoded(isOld ? modern(said) : said, type.kind, (name) => {
      if (isOld && /^(apiServer\.timeoutForControlPlane|discovery\.timeout)$/.test(name)) return;
      strangers.push(`unknown field "${name}"`);
    });
  } catch (problem) {
    if (problem instanceof Refusal) complain(problem.message);
    throw problem;
  }
  if (strangers.length > 0) complain(`strict decoding error: ${strangers.join(', ')}`);
  return known as Document;
}

/** v1beta3 has arguments as a map, v1beta4 as a list: wherever they stand. */
function modern(value: Document): Document {
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => {
      if (!isObject(inner)) return [name, inner];
      if (/^(kubelet)?extraArgs$/i.test(name)) {
        return [
          name,
          Object.entries(inner).map(([flag, text]) => ({ name: flag, value: String(text) })),
        ];
      }
      return [name, modern(inner)];
    }),
  );
}

/** What is said, over what nobody said. */
export function clusterFrom(said: Partial<ClusterConfiguration> = {}): ClusterConfiguration {
  const merged = merge(defaultCluster, said) as unknown as ClusterConfiguration;
  const { kubernetesVersion } = merged;
  return {
    ...merged,
    kubernetesVersion: kubernetesVersion.replace(/^(?=\d)/, 'v'),
  };
}

/** Field by field, at any depth; what is empty says nothing. */
export function merge(base: object, over: object): Document {
  const result: Record<string, unknown> = { ...base };
  for (const [name, value] of Object.entries(over)) {
    if (value === '' || value === undefined) continue;
    const below = result[name];
    result[name] = isObject(below) && isObject(value) ? merge(below, value) : value;
  }
  return result;
}
