/**
 * `kubeadm config`: defaults, images, validation and migration. Follows
 * cmd/kubeadm/app/cmd/config.go.
 */
import { formatGoDuration } from '../../../lib/go/duration.ts';
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { clusterYaml, defaultCluster, imagesOf, defaultCertificatesDir } from '../configuration.ts';
import { type BootstrapToken, defaultToken, documentedToken } from '../phases/bootstrap-token.ts';
import { containerdSocket } from '../phases/kubelet-start.ts';
import { controlPlaneTaint } from '../phases/mark-control-plane.ts';
import { proxyYaml } from '../phases/proxy.ts';
import { kubeletYaml } from '../phases/upload-config.ts';
import { wrapError, type KubeadmCall, KubeadmError } from './call.ts';
import { parseConfiguration, mergeDocuments, readConfigurationFile } from './configuration-file.ts';
import { discoveryOf } from './discovery.ts';
import { clusterOf, initContextOf } from './init.ts';
import { nodeNameOf } from './node-name.ts';
import { defaultTimeouts } from './node-settings.ts';
import { printObjects, wantsObjects } from './output.ts';
import { pullImage, runtimeProblem } from './preflight.ts';
import { parseFeatureGates } from './validation.ts';

function imagesWanted(call: KubeadmCall): readonly string[] {
  parseFeatureGates(call);
  return wrapError('could not convert cfg to an internal cfg', () => {
    const file = readConfigurationFile(call);
    call.settings = file?.init ?? {};
    return Object.values(imagesOf(clusterOf(call, file)));
  });
}

/** `kubeadm config images list`. */
export function listImages(call: KubeadmCall): void {
  const images = imagesWanted(call);
  if (wantsObjects(call)) printObjects(call, 'Images', [{ images }]);
  else call.println(images.join('\n'));
}

/** `kubeadm config images pull`. */
export function* pullAllImages(call: KubeadmCall): Coroutine {
  const images = imagesWanted(call);
  const absent = runtimeProblem(call);
  if (absent !== undefined) throw new KubeadmError(absent);
  call.trace({ event: 'wait', for: 'images' });
  for (const image of images) {
    const problem = yield* pullImage(call, image);
    if (problem !== undefined)
      throw new KubeadmError(`failed to pull image "${image}": ${problem}`);
    call.println(`[config/images] Pulled ${image}`);
  }
}

/** Returns a YAML document with the defaults of its kind, merged with `overrides`. */
function documentOf(kind: 'Init' | 'Join' | 'Reset' | 'Upgrade', overrides: object = {}): string {
  const pulling = { imagePullPolicy: 'IfNotPresent', imagePullSerial: true };
  const nodeRegistration = { ...pulling, criSocket: containerdSocket, taints: null };
  const upgrading = { ...pulling, certificateRenewal: true, etcdUpgrade: true };
  const certificatesDir = defaultCertificatesDir;
  const defaults = {
    Init: { nodeRegistration },
    Join: { nodeRegistration, caCertPath: `${certificatesDir}/ca.crt` },
    Reset: { certificatesDir, criSocket: containerdSocket },
    Upgrade: { apply: upgrading, diff: {}, node: upgrading, plan: { etcdUpgrade: true } },
  }[kind];
  const common = {
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    kind: `${kind}Configuration`,
    timeouts: defaultTimeouts,
  };
  return writeSortedYaml(mergeDocuments({ ...common, ...defaults }, overrides));
}

const tokenEntry = ({ id, secret, ttlMs = 0, groups, usages }: BootstrapToken) => ({
  groups,
  token: `${id}.${secret}`,
  ttl: formatGoDuration(ttlMs),
  usages,
});

/** The printed defaults always name patch 0 of the release. */
const firstPatch = (version: string): string => version.replace(/^v(\d+\.\d+)\..*$/, '$1.0');

function initDefaults(call: KubeadmCall): string {
  const init = documentOf('Init', {
    bootstrapTokens: [tokenEntry(defaultToken(documentedToken))],
    localAPIEndpoint: { advertiseAddress: '1.2.3.4', bindPort: 6443 },
    nodeRegistration: { name: 'node' },
  });
  const defaults = defaultCluster(call.release);
  const cluster = clusterYaml({ ...defaults, kubernetesVersion: firstPatch(call.release) });
  const components = call.listFlag('component-configs').map((kind) => {
    if (kind === 'KubeletConfiguration') return kubeletYaml(defaults);
    if (kind === 'KubeProxyConfiguration') return proxyYaml(defaults);
    throw new KubeadmError(
      '--component-configs needs to contain some of [KubeProxyConfiguration KubeletConfiguration]',
    );
  });
  return [init, cluster, ...components].join('---\n');
}

function joinDefaults(call: KubeadmCall): string {
  const token = `${documentedToken.id}.${documentedToken.secret}`;
  const bootstrapToken = {
    apiServerEndpoint: 'kube-apiserver:6443',
    token,
    unsafeSkipCAVerification: true,
  };
  return documentOf('Join', {
    discovery: { bootstrapToken, tlsBootstrapToken: token },
    nodeRegistration: { name: nodeNameOf(call) },
  });
}

/** `kubeadm config print`. */
export function printDefaults(call: KubeadmCall): void {
  const { process, words } = call;
  const [, , which] = words.args;
  if (which === 'init-defaults') process.print(initDefaults(call));
  else if (which === 'join-defaults') process.print(joinDefaults(call));
  else process.print(documentOf(which === 'reset-defaults' ? 'Reset' : 'Upgrade'));
}

/** Validates the file that a flag names, and returns it with all defaults filled in. */
function withDefaults(call: KubeadmCall, flag: string): string {
  const path = call.stringFlag(flag);
  if (path === undefined) throw new KubeadmError(`the --${flag} flag is mandatory`);
  const file = parseConfiguration(call, call.open(path));
  const documents: string[] = [];
  if (file.init ?? file.cluster) {
    const { cluster, machine, tokens, taints = [controlPlaneTaint] } = initContextOf(call, file);
    const { node: name, ...localAPIEndpoint } = machine;
    const found = {
      bootstrapTokens: tokens.map(tokenEntry),
      localAPIEndpoint,
      nodeRegistration: { name, taints },
    };
    documents.push(
      documentOf('Init', mergeDocuments(found, file.init ?? {})),
      clusterYaml(cluster),
    );
  }
  if (file.join) {
    call.settings = file.join;
    discoveryOf(call, file.join);
    documents.push(
      documentOf(
        'Join',
        mergeDocuments(file.join, { nodeRegistration: { name: nodeNameOf(call) } }),
      ),
    );
  }
  if (file.reset) documents.push(documentOf('Reset', file.reset));
  if (file.upgrade) documents.push(documentOf('Upgrade', file.upgrade));
  return documents.join('---\n');
}

/** `kubeadm config validate`. */
export function validateFile(call: KubeadmCall): void {
  withDefaults(call, 'config');
  call.println('ok');
}

/** `kubeadm config migrate`: converts an older file to v1beta4. */
export function migrateConfig(call: KubeadmCall): void {
  const text = withDefaults(call, 'old-config');
  const target = call.stringFlag('new-config');
  if (target === undefined) call.process.print(text);
  else call.write(target, text, 0o644);
}
