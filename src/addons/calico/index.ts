/** The add-on Calico: a Pod network that enforces NetworkPolicies, installed by a manifest or by its operator. */
import { unsimulatedProgram } from '../../host/notes/unsimulated.ts';
import {
  type ImageDefinition,
  type TagDefinition,
  defineImage,
} from '../../images/define-image.ts';
import type { Addon } from '../addon.ts';
import { checkStatus, kubeControllers } from './kube-controllers.ts';
import { calicoManifest, manifestText } from './manifest.ts';
import { installCni, nodeCommand, skippedStep } from './node-commands.ts';
import { calicoNode } from './node.ts';
import {
  customResources,
  hasSeparateDefinitions,
  operatorManifest,
  operatorRepository,
} from './operator-manifest.ts';
import { tigeraOperator } from './operator.ts';
import { calicoTags, operatorTags, tagOf } from './releases.ts';
import { publishedDefinitions } from './resources.ts';
import { currentRevision } from '../../lib/corrections.ts';

const MB = 1_000_000;

const components: Readonly<Record<string, TagDefinition>> = {
  node: {
    sizeBytes: 115 * MB,
    memoryBytes: 110 * MB,
    cpu: { idleMillis: 25 },
    userLand: 'busybox',
    command: ['start_runit'],
    programs: {
      '/usr/sbin/start_runit': calicoNode,
      '/bin/calico-node': nodeCommand,
      '/bin/birdcl': unsimulatedProgram('birdcl'),
    },
  },
  cni: {
    sizeBytes: 90 * MB,
    command: ['/opt/cni/bin/install'],
    programs: {
      '/opt/cni/bin/install': installCni,
      // The installer's name before v3.16.
      '/install-cni.sh': installCni,
      '/opt/cni/bin/calico-ipam': skippedStep('calico-ipam', 'the migration from host-local'),
    },
  },
  'kube-controllers': {
    sizeBytes: 35 * MB,
    memoryBytes: 20 * MB,
    user: '999',
    files: { '/status/': '' },
    owners: { '/status': 999 },
    entrypoint: ['/usr/bin/kube-controllers'],
    programs: {
      '/usr/bin/kube-controllers': kubeControllers,
      '/usr/bin/check-status': checkStatus,
    },
  },
  'pod2daemon-flexvol': {
    entrypoint: ['/usr/local/bin/flexvol.sh'],
    programs: { '/usr/local/bin/flexvol.sh': skippedStep('flexvol.sh', 'FlexVolume drivers') },
  },
};

const tags = Object.fromEntries(calicoTags.map((tag) => [tag, {}]));

const images: readonly ImageDefinition[] = [
  ...['docker.io', 'quay.io'].flatMap((registry) =>
    Object.entries(components).map(([name, component]) =>
      defineImage({ ...component, repository: `${registry}/calico/${name}`, tags }),
    ),
  ),
  defineImage({
    repository: operatorRepository,
    sizeBytes: 22 * MB,
    memoryBytes: 40 * MB,
    entrypoint: ['operator'],
    tags: Object.fromEntries(
      [...operatorTags].map(([calico, tag]) => [
        tag,
        { programs: { '/usr/bin/operator': tigeraOperator(calico) } },
      ]),
    ),
  }),
];

/** Each pattern captures the version, if the address has one, and the file's name. */
const manifestUrls = [
  /^https:\/\/(?:raw\.githubusercontent\.com\/projectcalico\/calico|github\.com\/projectcalico\/calico\/raw)\/(?:refs\/(?:heads|tags)\/)?([^/]+)\/manifests\/([\w-]+)\.yaml$/,
  /^https?:\/\/(?:docs\.projectcalico\.org|(?:projectcalico\.)?docs\.tigera\.io|calico-v3-25\.netlify\.app)\/(?:archive\/|calico\/)?(?:([^/]+)\/)?manifests\/([\w-]+)\.yaml$/,
];

/** The release at which the documentation's addresses without a version have stayed. */
const lastDocumentedTag = 'v3.25.0';

function manifestAt(
  url: string,
  _choices?: unknown,
  revision = currentRevision,
): string | undefined {
  const [, ref = lastDocumentedTag, file] =
    manifestUrls.map((pattern) => pattern.exec(url)).find(Boolean) ?? [];
  const tag = file === undefined ? undefined : tagOf(ref);
  if (tag === undefined) return undefined;
  if (file === 'calico') return calicoManifest(tag);
  if (!operatorTags.has(tag)) return undefined;
  if (file === 'tigera-operator') return operatorManifest(tag, revision);
  if (file === 'custom-resources') return customResources(tag);
  const isDefinitions =
    file === 'operator-crds' ||
    (file === 'v1_crd_projectcalico_org' && hasSeparateDefinitions(tag));
  return isDefinitions ? manifestText(publishedDefinitions(revision)) : undefined;
}

export const calicoAddon: Addon = { images, manifestAt };
