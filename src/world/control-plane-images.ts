/** The images that Kubernetes itself is made of: their programs are the ones of k8s/. */
import type { Program } from '../host/index.ts';
import type { Image } from '../host/runtime/index.ts';
import {
  defineImage,
  type ImageDefinition,
  type ImagePrograms,
  imagesOf,
} from '../images/index.ts';
import { nginxProgram } from '../images/nginx/program.ts';
import { kubernetesReleases } from '../k8s/client/index.ts';
import { coredns } from '../k8s/coredns/index.ts';
import { kubeControllerManager } from '../k8s/controllers/kube-controller-manager.ts';
import { cniPluginFiles, flanneld, installCniPlugin, installConf } from '../k8s/flannel/index.ts';
import { ingressController } from '../addons/ingress-nginx/index.ts';
import { kubeProxy } from '../k8s/kube-proxy/index.ts';
import { localPathProvisioner } from '../addons/local-path/index.ts';
import { metricsServer } from '../addons/metrics-server/index.ts';
import { networkPolicies } from '../addons/network-policies/index.ts';
import { kubeScheduler } from '../k8s/scheduler/kube-scheduler.ts';
import { ingressNginxVersions } from '../addons/ingress-nginx/manifest.ts';
import { versions } from '../k8s/client/component-versions.ts';
import { logLinks } from '../images/nginx/log-files.ts';

const MB = 1_000_000;

const earlierReleases = kubernetesReleases.slice(0, -1);

const earlierTags = (path: string, program: Program) =>
  Object.fromEntries(
    earlierReleases.map((release) => [release, { programs: { [path]: { ...program, release } } }]),
  );

/** An image whose one program is its entry point. */
function single(
  repository: string,
  tag: string,
  path: string,
  program: Program,
  megabytes: number,
  isEntrypoint = false,
  tools: readonly Program[] = [],
): ImageDefinition {
  return defineImage({
    repository,
    tags: { [tag]: {}, ...(tag === versions.kubernetes ? earlierTags(path, program) : {}) },
    sizeBytes: megabytes * MB,
    layers: 2,
    programs: {
      [path]: program,
      ...Object.fromEntries(tools.map((tool) => [`/usr/local/bin/${tool.name}`, tool])),
    },
    ...(isEntrypoint ? { entrypoint: [path] } : {}),
    startMs: 150,
    memoryBytes: (idleUsage[program.name]?.megabytes ?? 60) * MB,
    cpuMillis: idleUsage[program.name]?.cpuMillis ?? 1,
  });
}

/** One image a release, each with the nginx that it had. */
const ingressNginx = defineImage({
  repository: 'registry.k8s.io/ingress-nginx/controller',
  sizeBytes: 105 * MB,
  layers: 15,
  user: 'www-data',
  userLand: 'alpine-curl',
  files: { '/etc/ingress-controller/': '', '/etc/nginx/nginx.conf': '' },
  links: logLinks,
  owners: { '/etc/ingress-controller': 101, '/etc/nginx': 101, '/etc/nginx/nginx.conf': 101 },
  entrypoint: ['/usr/bin/dumb-init', '--'],
  command: ['/nginx-ingress-controller'],
  ports: [80, 443],
  startMs: 300,
  memoryBytes: 90 * MB,
  cpuMillis: 2,
  tags: Object.fromEntries(
    ingressNginxVersions.map(({ controller, nginx: version }) => {
      const nginx = nginxProgram(version, false);
      const program = ingressController(nginx, { controller, nginx: version });
      return [
        controller,
        {
          programs: {
            '/usr/bin/dumb-init': program,
            '/nginx-ingress-controller': program,
            '/usr/bin/nginx': nginx,
          },
        },
      ];
    }),
  ),
});

/** What they use when little happens: about what a small cluster's `kubectl top` shows. */
const idleUsage: Readonly<Record<string, { cpuMillis: number; megabytes: number }>> = {
  etcd: { cpuMillis: 22, megabytes: 62 },
  'kube-apiserver': { cpuMillis: 48, megabytes: 260 },
  'kube-controller-manager': { cpuMillis: 16, megabytes: 58 },
  'kube-scheduler': { cpuMillis: 4, megabytes: 30 },
  'kube-proxy': { cpuMillis: 1, megabytes: 20 },
  coredns: { cpuMillis: 2, megabytes: 16 },
  'metrics-server': { cpuMillis: 4, megabytes: 22 },
  'local-path-provisioner': { cpuMillis: 1, megabytes: 12 },
};

/** All of them. etcd and the API server are made per world: they have state of their own. */
export function controlPlaneImages(
  made: { etcd: Program; apiserver: Program },
  tools: readonly Program[],
  shared: ImagePrograms,
): Image[] {
  const { kubernetes } = versions;
  const k8s = 'registry.k8s.io';
  const flannel = 'ghcr.io/flannel-io';
  const definitions = [
    single(`${k8s}/etcd`, versions.etcd, '/usr/local/bin/etcd', made.etcd, 58, false, tools),
    single(
      `${k8s}/kube-apiserver`,
      kubernetes,
      '/usr/local/bin/kube-apiserver',
      made.apiserver,
      30,
    ),
    single(
      `${k8s}/kube-controller-manager`,
      kubernetes,
      '/usr/local/bin/kube-controller-manager',
      kubeControllerManager,
      27,
    ),
    single(`${k8s}/kube-scheduler`, kubernetes, '/usr/local/bin/kube-scheduler', kubeScheduler, 22),
    single(`${k8s}/kube-proxy`, kubernetes, '/usr/local/bin/kube-proxy', kubeProxy, 32),
    single(
      `${k8s}/metrics-server/metrics-server`,
      'v0.7.2',
      '/metrics-server',
      metricsServer,
      19,
      true,
    ),
    single(
      'rancher/local-path-provisioner',
      'v0.0.31',
      '/usr/bin/local-path-provisioner',
      localPathProvisioner,
      20,
    ),
    ingressNginx,
    single(`${k8s}/networking/kube-network-policies`, 'v0.9.1', '/bin/netpol', networkPolicies, 22),
    single(`${k8s}/coredns/coredns`, versions.coredns, '/coredns', coredns, 21, true),
    defineImage({
      repository: `${flannel}/flannel`,
      tags: { [versions.flannel]: {} },
      sizeBytes: 35 * MB,
      layers: 6,
      programs: { '/opt/bin/flanneld': flanneld, '/opt/bin/install-conf': installConf },
      startMs: 100,
    }),
    defineImage({
      repository: `${flannel}/flannel-cni-plugin`,
      tags: { [versions.flannelCni]: {} },
      sizeBytes: 5 * MB,
      layers: 2,
      files: cniPluginFiles,
      programs: { '/bin/cp': installCniPlugin },
      startMs: 50,
    }),
  ];
  return definitions.flatMap((definition) => imagesOf(definition, shared));
}

/** Releases of pause that other clusters use come to a machine when they are asked for. */
const isForeignPause = ({ repository, tag }: Image): boolean =>
  repository.endsWith('/pause') && /^3\.([24678](\.1)?)$/.test(tag);

/** What an installation leaves on each machine, so that a boot pulls nothing. @param release the cluster's. */
export const isPreloaded = (image: Image, release: string = versions.kubernetes): boolean =>
  !isForeignPause(image) &&
  (image.tag === release || !kubernetesReleases.includes(image.tag)) &&
  /^(registry\.k8s\.io\/(etcd|kube-|coredns|pause)|ghcr\.io\/flannel-io)/.test(image.repository);
