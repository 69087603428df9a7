/** The fields and types of kubeadm.k8s.io/v1beta4, and a decoder that checks them as Go does. */
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { KubeadmError } from './call.ts';
import { parseToken } from './validation.ts';

/** Returns the fields of each struct. A field without a type is a string. */
function structs(): ReadonlyMap<string, string> {
  const runFields =
    'dryRun:bool nodeRegistration:NodeRegistrationOptions patches:Patches skipPhases:[]string timeouts:Timeouts';
  const upgradeFields =
    'certificateRenewal:bool dryRun:bool etcdUpgrade:bool ignorePreflightErrors:[]string imagePullPolicy imagePullSerial:bool patches:Patches skipPhases:[]string';
  const targetFields =
    'allowExperimentalUpgrades:bool allowRCUpgrades:bool kubernetesVersion printConfig:bool';
  const component = 'extraArgs:[]Arg extraEnvs:[]EnvVar extraVolumes:[]HostPathMount';
  return new Map(
    Object.entries({
      ClusterConfiguration:
        'apiServer:APIServer caCertificateValidityPeriod:Duration certificateValidityPeriod:Duration ' +
        'certificatesDir clusterName controlPlaneEndpoint controllerManager:ControlPlaneComponent ' +
        'dns:DNS encryptionAlgorithm etcd:Etcd featureGates:any imageRepository kubernetesVersion ' +
        'networking:Networking proxy:Proxy scheduler:ControlPlaneComponent',
      InitConfiguration: `${runFields} bootstrapTokens:[]BootstrapToken certificateKey localAPIEndpoint:APIEndpoint`,
      JoinConfiguration: `${runFields} caCertPath controlPlane:JoinControlPlane discovery:Discovery`,
      ResetConfiguration:
        'certificatesDir cleanupTmpDir:bool criSocket dryRun:bool force:bool ignorePreflightErrors:[]string skipPhases:[]string timeouts:Timeouts unmountFlags:[]string',
      UpgradeConfiguration:
        'apply:UpgradeApplyConfiguration diff:UpgradeDiffConfiguration node:UpgradeNodeConfiguration plan:UpgradePlanConfiguration timeouts:Timeouts',
      UpgradeApplyConfiguration: `${upgradeFields} ${targetFields} forceUpgrade:bool`,
      UpgradeDiffConfiguration: 'contextLines:int32 kubernetesVersion',
      UpgradeNodeConfiguration: upgradeFields,
      UpgradePlanConfiguration: `${targetFields} dryRun:bool etcdUpgrade:bool ignorePreflightErrors:[]string`,
      APIEndpoint: 'advertiseAddress bindPort:int32',
      APIServer: `${component} certSANs:[]string`,
      Arg: 'name value',
      BootstrapToken: 'description expires groups:[]string token ttl:Duration usages:[]string',
      BootstrapTokenDiscovery:
        'apiServerEndpoint caCertHashes:[]string token unsafeSkipCAVerification:bool',
      ControlPlaneComponent: component,
      DNS: 'disabled:bool imageRepository imageTag',
      Discovery: 'bootstrapToken:BootstrapTokenDiscovery file:FileDiscovery tlsBootstrapToken',
      EnvVar: 'name value valueFrom:any',
      Etcd: 'external:any local:LocalEtcd',
      FileDiscovery: 'kubeConfigPath',
      HostPathMount: 'hostPath mountPath name pathType readOnly:bool',
      JoinControlPlane: 'certificateKey localAPIEndpoint:APIEndpoint',
      LocalEtcd:
        'dataDir extraArgs:[]Arg extraEnvs:[]EnvVar imageRepository imageTag peerCertSANs:[]string serverCertSANs:[]string',
      Networking: 'dnsDomain podSubnet serviceSubnet',
      NodeRegistrationOptions:
        'criSocket ignorePreflightErrors:[]string imagePullPolicy imagePullSerial:bool kubeletExtraArgs:[]Arg name taints:[]Taint',
      Patches: 'directory',
      Proxy: 'disabled:bool',
      Taint: 'effect key value',
      Timeouts:
        'controlPlaneComponentHealthCheck:Duration discovery:Duration etcdAPICall:Duration kubeletHealthCheck:Duration ' +
        'kubernetesAPICall:Duration tlsBootstrap:Duration upgradeManifests:Duration',
    }),
  );
}

const jsonTypeOf = (value: unknown): string =>
  Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');

/**
 * Returns a document without its null and unknown fields. Throws if a value has the wrong type.
 * @param onUnknown called with the path of each unknown field.
 */
export function decodeDocument(
  document: object,
  kind: string,
  onUnknown: (path: string) => void,
): object {
  const known = structs();
  const walk = (value: unknown, type: string, struct: string, path: string): unknown => {
    if (type === 'any') return value;
    const fields = known
      .get(type)
      ?.split(' ')
      .map((field) => field.split(':'));
    const plain = type.replace('Duration', 'string');
    const wanted = fields
      ? 'object'
      : type.startsWith('[]')
        ? 'array'
        : plain.replace('int32', 'number');
    if (jsonTypeOf(value) !== wanted) {
      throw new KubeadmError(
        `json: cannot unmarshal ${jsonTypeOf(value)} into Go struct field ${struct}${path} ` +
          `of type ${plain.replace(/[A-Z]/, 'v1beta4.$&')}`,
      );
    }
    if (type === 'Duration' && parseGoDuration(String(value)) === undefined) {
      const unit = /^\d+([a-z]+)$/.exec(String(value))?.[1];
      throw new KubeadmError(
        `time: ${unit ? `unknown unit "${unit}" in` : 'invalid'} duration "${String(value)}"`,
      );
    }
    if (path === '.bootstrapTokens.token') parseToken(String(value));
    if (Array.isArray(value)) {
      return value
        .filter((item) => item !== null)
        .map((item) => walk(item, type.slice(2), struct, path));
    }
    if (fields === undefined) return value;
    const entries = Object.entries(value as object).flatMap(([name, inner]) => {
      const field = fields.find(([own]) => own === name);
      if (field === undefined) onUnknown(`${path}.${name}`.slice(1));
      if (field === undefined || inner === null) return [];
      return [[name, walk(inner, field[1] ?? 'string', type, `${path}.${name}`)] as const];
    });
    return { ...(type === 'Arg' && { name: '', value: '' }), ...Object.fromEntries(entries) };
  };
  return walk(document, kind, kind, '') as object;
}
