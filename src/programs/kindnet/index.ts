/**
 * kindnet, the Pod network of a minikube cluster with several nodes: each node routes the other
 * nodes' Pod ranges to their addresses, without a tunnel. Upstream: github.com/kubernetes-sigs/kind.
 *
 * Simplified (minikube): kindnet connects a node's Pods with the bridge plugin, where the real one
 * uses ptp. It does not enforce NetworkPolicies: for those, use `--cni calico`.
 */
import type { Addon } from '../../addons/addon.ts';
import { ControlLoop } from '../../addons/control-loop.ts';
import { nodeAddress } from '../../api/kinds/node.ts';
import type { Node } from '../../api/types.gen.ts';
import { type Endpoint, isCapable, type Program } from '../../host/index.ts';
import { stackOf } from '../../host/net/index.ts';
import { componentImage } from '../../images/component-image.ts';
import { klog, resources } from '../../k8s/client/index.ts';
import { yamlText } from '../../lib/yaml/print.ts';
import { PodRoutes } from '../cloud/routes.ts';

const name = 'kindnet';
const repository = 'docker.io/kindest/kindnetd';
const tag = 'v20250512-df8de77b';
const configFolder = '/etc/cni/net.d';

/** Returns a CNI configuration that gives Pods the addresses of `subnet`, on the bridge cni0. */
export const bridgeConfig = (network: string, subnet: string): string =>
  `${JSON.stringify(
    {
      cniVersion: '0.4.0',
      name: network,
      plugins: [
        { type: 'bridge', isDefaultGateway: true, ipam: { type: 'host-local', subnet } },
        { type: 'portmap', capabilities: { portMappings: true } },
      ],
    },
    undefined,
    2,
  )}\n`;

export const kindnetConfigPath = `${configFolder}/10-kindnet.conflist`;

const kindnetd: Program = {
  name: 'kindnetd',
  onSigterm: 'go',
  *main(process) {
    const logError = (message: string): void => klog(process, 'E', 'main.go:227', message);
    const { host } = stackOf(process);
    if (process.net !== host || !isCapable(process.identity, 'NET_ADMIN')) {
      logError('Failed to reconcile routes: operation not permitted');
      return 1;
    }
    const loop = ControlLoop.connect(process, logError);
    if (loop === undefined) return 1;
    const nodes = loop.watch<Node>(resources.Node);
    const routes = new PodRoutes(host);
    const logged = new Set<string>();
    return yield* loop.run(function* () {
      const own = nodes().find(
        (node) => nodeAddress(node, 'InternalIP') === process.env['HOST_IP'],
      );
      const config = own?.spec?.podCIDR && bridgeConfig(name, own.spec.podCIDR);
      if (config && process.files.read(kindnetConfigPath) !== config)
        process.files.write(kindnetConfigPath, config);
      const others = nodes().filter((node) => node !== own);
      routes.update(others);
      for (const { metadata, spec } of others) {
        const line = `Node ${metadata.name} has CIDR [${spec?.podCIDR}]`;
        if (spec?.podCIDR && !logged.has(line)) klog(process, 'I', 'main.go:324', line);
        logged.add(line);
      }
    });
  },
};

/** @param server the API server. Its Service has no rules yet on a node where kube-proxy is starting. */
export function kindnetManifest(server: Endpoint): string {
  const apiVersion = 'rbac.authorization.k8s.io/v1';
  const metadata = { name, namespace: 'kube-system' };
  const labels = { app: name, 'k8s-app': name, tier: 'node' };
  const size = { cpu: '100m', memory: '50Mi' };
  const container = {
    name: 'kindnet-cni',
    image: `${repository}:${tag}`,
    env: [
      { name: 'HOST_IP', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } },
      { name: 'KUBERNETES_SERVICE_HOST', value: server.ip },
      { name: 'KUBERNETES_SERVICE_PORT', value: String(server.port) },
    ],
    resources: { requests: size, limits: size },
    securityContext: { capabilities: { add: ['NET_RAW', 'NET_ADMIN'] } },
    volumeMounts: [{ name: 'cni-cfg', mountPath: configFolder }],
  };
  const spec = {
    hostNetwork: true,
    serviceAccountName: name,
    tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
    containers: [container],
    volumes: [{ name: 'cni-cfg', hostPath: { path: configFolder, type: 'DirectoryOrCreate' } }],
  };
  const rules = [{ apiGroups: [''], resources: ['nodes'], verbs: ['list', 'watch'] }];
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion, kind: 'ClusterRole', metadata: { name }, rules },
    {
      apiVersion,
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name },
      subjects: [{ kind: 'ServiceAccount', ...metadata }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { ...metadata, labels },
      spec: { selector: { matchLabels: { app: name } }, template: { metadata: { labels }, spec } },
    },
  ]
    .map((object) => yamlText(object))
    .join('---\n');
}

export const kindnetAddon: Addon = {
  images: [
    componentImage({
      repository,
      tags: { [tag]: {} },
      programs: { '/bin/kindnetd': kindnetd },
      entrypoint: ['/bin/kindnetd'],
      sizeMegabytes: 44,
      cpuMillis: 1,
      memoryMegabytes: 12,
    }),
  ],
  manifestAt: () => undefined,
};
