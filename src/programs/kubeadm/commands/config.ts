/** `kubeadm config`: its defaults, its images. Follows cmd/kubeadm/app/cmd/config.go. */
import { formatGoDuration } from '../../../lib/go/duration.ts';
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { clusterYaml, defaultCluster, imagesOf } from '../configuration.ts';
import { type BootstrapToken, defaultToken, documentedToken } from '../phases/bootstrap-token.ts';
import { containerdSocket } from '../phases/kubelet-start.ts';
import { controlPlaneTaint } from '../phases/mark-control-plane.ts';
import { proxyYaml } from '../phases/proxy.ts';
import { kubeletYaml } from '../phases/upload-config.ts';
import { about, type Call, Refusal } from './call.ts';
import { configurationIn, merge, readConfigurationFile } from './configuration-file.ts';
import { discoveryOf } from './discovery.ts';
import { clusterOf, initContextOf } from './init.ts';
import { nodeNameOf } from './node-name.ts';
import { defaultTimeouts } from './node-settings.ts';
import { printObjects, wantsObjects } from './output.ts';
import { pull, runtimeProblem } from './preflight.ts';
import { validateFeatureGates } from './validation.ts';

function imagesWanted(call: Call): readonly string[] {
  validateFeatureGates(call);
  return about('could not convert cfg to an internal cfg', () => {
    const file = readConfigurationFile(call);
    call.settings = file?.init ?? {};
    return Object.values(imagesOf(clusterOf(call, file)));
  });
}

/** `kubeadm config images list`. */
export function listImages(call: Call): void {
  const images = imagesWanted(call);
  if (wantsObjects(call)) printObjects(call, 'Images', [{ images }]);
  else call.say(images.join('\n'));
}

/** `kubeadm config images pull`. */
export function* pullAllImages(call: Call): Coroutine {
  const images = imagesWanted(call);
  const absent = runtimeProblem(call);
  if (absent !== undefined) throw new Refusal(absent);
  call.trace({ event: 'wait', for: 'images' });
  for (const image of images) {
    const problem = yield* pull(call, image);
    if (problem !== undefined) throw new Refusal(`failed to pull image "${image}": ${problem}`);
    call.say(`[config/images] Pulled ${image}`);
  }
}

/** A document with the defaults of its kind, and what is said over them. */
function documentOf(kind: 'Init' | 'Join' | 'Reset' | 'Upgrade', said: object = {}): string {
  const pulling = { imagePullPolicy: 'IfNotPresent', imagePullSerial: true };
  const nodeRegistration = { ...pulling, criSocket: containerdSocket, taints: null };
  const upgrading = { ...pulling, certificateRenewal: true, etcdUpgrade: true };
  const { certificatesDir } = defaultCluster;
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
  return writeSortedYaml(merge({ ...common, ...defaults }, said));
}

const tokenEntry = ({ id, secret, ttlMs = 0, groups, usages }: BootstrapToken) => ({
  groups,
  token: `${id}.${secret}`,
  ttl: formatGoDuration(ttlMs),
  usages,
});

/** A release's own files name its first patch, whatever comes after. */
const firstPatch = (version: string): string => version.replace(/^v(\d+\.\d+)\..*$/, '$1.0');

function initDefaults(call: Call): string {
  const init = documentOf('Init', {
    bootstrapTokens: [tokenEntry(defaultToken(documentedToken))],
    localAPIEndpoint: { advertiseAddress: '1.2.3.4', bindPort: 6443 },
    nodeRegistration: { name: 'node' },
  });
  const cluster = clusterYaml({
    ...defaultCluster,
    kubernetesVersion: firstPatch(defaultCluster.kubernetesVersion),
  });
  const components = call.list('component-configs').map((kind) => {
    if (kind === 'KubeletConfiguration') return kubeletYaml(defaultCluster);
    if (kind === 'KubeProxyConfiguration') return proxyYaml('""');
    throw new Refusal(
      '--component-configs needs to contain some of [KubeProxyConfiguration KubeletConfiguration]',
    );
  });
  return [init, cluster, ...components].join('---\n');
}

function joinDefaults(call: Call): string {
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
export function printDefaults(call: Call): void {
  const { process, words } = call;
  const [, , which] = words.args;
  if (which === 'init-defaults') process.print(initDefaults(call));
  else if (which === 'join-defaults') process.print(joinDefaults(call));
  else process.print(documentOf(which === 'reset-defaults' ? 'Reset' : 'Upgrade'));
}

/** The file that a flag names, checked and with nothing left to defaults. */
function completed(call: Call, flag: string): string {
  const path = call.text(flag);
  if (path === undefined) throw new Refusal(`the --${flag} flag is mandatory`);
  const file = configurationIn(call.open(path));
  const documents: string[] = [];
  if (file.init ?? file.cluster) {
    const { cluster, machine, tokens, taints = [controlPlaneTaint] } = initContextOf(call, file);
    const { node: name, ...localAPIEndpoint } = machine;
    const found = {
      bootstrapTokens: tokens.map(tokenEntry),
      localAPIEndpoint,
      nodeRegistration: { name, taints },
    };
    documents.push(documentOf('Init', merge(found, file.init ?? {})), clusterYaml(cluster));
  }
  if (file.join) {
    call.settings = file.join;
    discoveryOf(call, file.join);
    documents.push(
      documentOf('Join', merge(file.join, { nodeRegistration: { name: nodeNameOf(call) } })),
    );
  }
  if (file.reset) documents.push(documentOf('Reset', file.reset));
  if (file.upgrade) documents.push(documentOf('Upgrade', file.upgrade));
  return documents.join('---\n');
}

/** `kubeadm config validate`. */
export function validateFile(call: Call): void {
  completed(call, 'config');
  call.say('ok');
}

/** `kubeadm config migrate`: an older file in today's words. */
export function migrate(call: Call): void {
  const text = completed(call, 'old-config');
  const target = call.text('new-config');
  if (target === undefined) call.process.print(text);
  else call.write(target, text, 0o644);
}
