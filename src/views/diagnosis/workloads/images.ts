/** Finds why a node cannot get a container's image. */
import type { Secret } from '../../../api/types.gen.ts';
import { ownerOf } from '../../../host/runtime/distribution/hub.ts';
import { lackingImageNote } from '../../../host/runtime/pull.ts';
import {
  familiarName,
  fullNameOf,
  type ImageReference,
  parseReference,
} from '../../../host/runtime/reference.ts';
import { credentialsOf } from '../../../k8s/kubelet/image-manager.ts';
import type { Cause, RuleFinding } from '../diagnosis.ts';
import { describeCommand, type Examination } from '../examination.ts';
import { isDesktop, isMinikube, nameOf } from '../objects.ts';
import type { WorkloadCauses } from './causes.ts';
import { described, originOf, type PodContainer, quote } from './objects.ts';
import { missingObject } from './references.ts';
import type { ImageAvailability } from './runtime-reader.ts';
import { addonOfImage } from '../../../host/runtime/addon-releases.ts';

interface FailedPull extends PodContainer, ImageAvailability {
  readonly image: string;
  readonly reference: ImageReference;
  readonly node: string;
  readonly message: string;
}

export async function checkImage(
  container: PodContainer,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { pod, status } = container;
  const message = status.state?.waiting?.message ?? '';
  const { image = '', imagePullPolicy } = awaitedImage(container, message);
  const reference = parseReference(image);
  if (typeof reference === 'string')
    return described(pod, { is: 'imageNameInvalid', image: quote(image) });
  const node = examination.observer.machineOf(pod);
  const { availability } =
    (await examination.world.queryMachine(node, { type: 'image-availability', reference })) ?? {};
  if (!availability || availability.hasOwnStandIn) return [];
  if (availability.isOnNode && imagePullPolicy !== 'Always') return [];
  const command = describeCommand(pod);
  const { imageClass } = availability;
  // The help message offers the stand-in for a lacking image whose pull has failed.
  const needsOwnStandIn =
    imageClass === 'private' || (imageClass === 'lacking' && imagePullPolicy === 'Never');
  const workaround = needsOwnStandIn ? `standin ${image}` : undefined;
  if (imagePullPolicy === 'Never')
    return [
      {
        cause: { is: 'imageNeverPulled', image, node, isDesktop: isDesktop(examination) },
        command,
        workaround,
      },
    ];
  if (availability.hasStandIn) return [];
  // The status may still be about the image that the Pod had before.
  if (!message.includes(`"${fullNameOf(reference)}"`)) return [];
  const builtIn = addonOfImage(image);
  if (builtIn && imageClass === 'addon' && message.includes(lackingImageNote)) {
    const cause = { is: 'addonReleaseNotSimulated', image, addon: builtIn.addon } as const;
    return [{ cause, command, workaround: builtIn.command }];
  }
  const pull = { ...container, ...availability, image, reference, node, message };
  if (/no basic auth|401 Unauthorized/.test(message)) return checkCredentials(pull, examination);
  const cause = message.includes('failed to do request')
    ? connectionCause(pull)
    : await missingImageCause(pull, examination);
  if (cause === undefined) return [];
  const hasRealFix =
    /^image(NotPushed|OnlyOnNode)$/.test(cause.is) || ('near' in cause && cause.near !== '');
  return [{ cause, command, workaround: hasRealFix ? undefined : workaround }];
}

/** Returns the image volume that the kubelet's message names, or else the container's own image. */
function awaitedImage(
  { pod, spec }: PodContainer,
  message: string,
): { readonly image?: string | undefined; readonly imagePullPolicy?: string | undefined } {
  for (const { image } of pod.spec.volumes ?? []) {
    const written = image?.reference ?? '';
    const parsed = parseReference(written);
    const names = typeof parsed === 'string' ? [written] : [written, fullNameOf(parsed)];
    if (image && names.some((name) => message.includes(`"${name}"`)))
      return { image: written, imagePullPolicy: image.pullPolicy };
  }
  return spec;
}

/** Reports the last attempt. Only the next one shows whether the connection has been fixed. */
function connectionCause({ reference, node, message }: FailedPull): Cause {
  return {
    is: 'registryUnreachable',
    registry: reference.domain,
    node,
    message: quote(message.replace(/.*Head "[^"]*": /, '')),
  };
}

function checkCredentials({ pod, reference }: FailedPull, examination: Examination): RuleFinding[] {
  const registry = reference.domain;
  const find = (name: string): Secret | undefined =>
    examination.cluster.find<Secret>('Secret', name, pod.metadata.namespace);
  const names = (pod.spec.imagePullSecrets ?? []).flatMap(({ name }) => name ?? []);
  const secret = names.map(find).find((one) => one && credentialsOf(one, reference));
  if (secret !== undefined) {
    const attempt = examination.eventsOf(pod).findLast(({ reason }) => reason === 'Pulling');
    if (Number(secret.metadata.resourceVersion) > Number(attempt?.metadata.resourceVersion))
      return [];
    return described(pod, { is: 'imageCredentialsRefused', registry, secret: nameOf(secret) });
  }
  const missing = names.find((name) => !find(name));
  if (missing !== undefined) return [missingObject(pod, 'Secret', missing, examination)];
  return described(pod, { is: 'imageNeedsCredentials', registry });
}

/** Returns the images that users have built, under the names that they have now. */
async function builtImages({
  observer,
  world,
}: Examination): Promise<{ name: string; machine: string }[]> {
  const builds = observer.history.imageReports.filter((report) => report.type === 'image-build');
  const stores = new Map(
    builds.map((build) => [`${build.machine} ${build.client} ${build.user}`, build]),
  );
  const images = [];
  for (const { machine, client, user } of stores.values()) {
    const details = await world.queryMachine(machine, {
      type: 'built-images',
      engine: { client, user },
    });
    images.push(...(details?.builtImages ?? []).map((name) => ({ name, machine })));
  }
  return images;
}

/** Returns `shop` for `docker.io/jane/shop:v1`. */
const baseNameOf = (name: string): string => name.replace(/.*\//, '').replace(/[:@].*/, '');

async function missingImageCause(
  pull: FailedPull,
  examination: Examination,
): Promise<Cause | undefined> {
  const { image, reference, answer, message, nearTag, nearRepository = '' } = pull;
  const wanted = fullNameOf(reference);
  const pushed = examination.observer.history.imageReports.flatMap((report) =>
    report.type === 'image-transfer' ? report.image : [],
  );
  // A registry in the local network has several names, such as localhost.
  const pathOf = (name: string): string => name.slice(name.indexOf('/'));
  const isPushed = pushed.some(
    (name) => !name.startsWith('docker.io/') && pathOf(name) === pathOf(wanted),
  );
  if (answer === 'found' || (answer === undefined && isPushed)) return undefined;
  if (pull.isOnNode)
    return { is: 'imageOnlyOnNode', image, node: pull.node, ...originOf(pull.pod, examination) };
  const built = await examination.once(builtImages);
  const isSimilar = (name: string): boolean => baseNameOf(name) === baseNameOf(wanted);
  const local = built.find(({ name }) => name === wanted);
  if (local)
    return {
      is: 'imageNotPushed',
      image,
      machine: local.machine,
      remedy: remedyFor(pull, examination),
    };
  const own = pushed.findLast(isSimilar) ?? built.map(({ name }) => name).findLast(isSimilar);
  const near = own === undefined ? '' : familiarName(own);
  if (nearTag || (answer === 'not-found' && !nearRepository))
    return {
      is: 'imageTagUnknown',
      image: familiarName(reference.repository),
      tag: reference.digest ?? reference.tag ?? 'latest',
      near: nearTag ? `${familiarName(reference.repository)}:${nearTag}` : near,
    };
  if (pull.imageClass === 'misspelt')
    return { is: 'imageUnknown', image, near: near || nearRepository };
  if (!near && !nearRepository && message.includes(lackingImageNote))
    return { is: 'imageNotSimulated', image };
  if (answer === undefined && !message.includes('not found'))
    return { is: 'unknown', message: quote(message) };
  return { is: 'imageUnknown', image, near: near || nearRepository };
}

function remedyFor(
  { reference, answer, hasAccount }: FailedPull,
  examination: Examination,
): WorkloadCauses['imageNotPushed']['remedy'] {
  if (answer === undefined || hasAccount) return 'push';
  if (isMinikube(examination)) return 'load';
  return (ownerOf(reference.repository) ?? 'library') === 'library' ? 'rename' : 'login';
}
