/** Finds the images that keep the learner's work from running only because Kubarium lacks them. */
import { allContainersOf } from '../../api/kinds/pod/queries.ts';
import { unpulledImagesOf } from '../../api/kinds/pod/unpulled-images.ts';
import type { CronJob, Pod } from '../../api/types.gen.ts';
import { classifyImage } from '../../host/runtime/classify-image.ts';
import { lackingImageNote } from '../../host/runtime/pull.ts';
import { familiarName, parseReference } from '../../host/runtime/reference.ts';
import { allowsStandInBuild, maxStandIns, standInOptionsOf } from '../../host/runtime/stand-ins.ts';
import type { ObservedWorld } from '../observed-world.ts';
import { machineOfTerminal } from '../queries/complete.ts';
import type { LackingImages, LastLine } from './situation.ts';

/** Docker's and Podman's error for a pull. That of a build ends after the name. */
const failedPull = new RegExp(`${lackingImageNote}[^"\\n]*"([^"\\n]+)"\\. For a stand-in`, 'g');

/** Returns undefined until the pull of such an image has failed. */
export function findLackingImages(
  world: ObservedWorld,
  command: LastLine | undefined,
): LackingImages | undefined {
  const { cluster } = world.observer;
  const ofCommand = [...(command?.output ?? '').matchAll(failedPull)].map(([, name = '']) => name);
  const awaited = [...cluster.of('Pod').values()].flatMap((pod) => awaitedImages(pod as Pod));
  const failed = [
    ...ofCommand,
    ...awaited.flatMap(({ image, hasFailed }) => (hasFailed ? image : [])),
  ];
  if (selectLacking(world, failed).length === 0) return undefined;
  const scheduled = [...cluster.of('CronJob').values()].flatMap((job) => {
    const spec = (job as CronJob).spec?.jobTemplate.spec?.template.spec;
    return spec === undefined ? [] : allContainersOf(spec);
  });
  const later = [...awaited, ...scheduled].map(({ image = '' }) => image);
  return {
    images: selectLacking(world, [...ofCommand, ...later]).slice(0, maxStandIns),
    hasStoppedCommand: selectLacking(world, ofCommand).length > 0,
  };
}

/** Whether the last command's output offers `standin --builds`, and the user has not agreed since. */
export function needsStandInBuild(world: ObservedWorld, command: LastLine | undefined): boolean {
  if (!/^kubarium: .*"standin --builds" and build again/m.test(command?.output ?? '')) return false;
  const laptop = world.machines.get(machineOfTerminal(world.definition.machines, ''));
  return laptop !== undefined && !allowsStandInBuild(laptop, []);
}

/** Returns the images that the kubelet has still to pull for a Pod's containers and volumes. */
function awaitedImages(pod: Pod): ReturnType<typeof unpulledImagesOf> {
  const images = unpulledImagesOf(pod).filter(
    ({ image }) =>
      !allContainersOf(pod.spec).some(
        (each) => each.image === image && each.imagePullPolicy === 'Never',
      ),
  );
  if (images.length === 0) return images;
  const hasFailed = images.some((each) => each.hasFailed);
  const ofVolumes = (pod.spec.volumes ?? []).flatMap(({ image }) =>
    image?.reference && image.pullPolicy !== 'Never' ? { image: image.reference, hasFailed } : [],
  );
  return [...images, ...ofVolumes];
}

/** Returns one lacking image of each repository. */
function selectLacking(world: ObservedWorld, images: readonly string[]): string[] {
  const laptop = world.machines.get(machineOfTerminal(world.definition.machines, ''));
  if (laptop === undefined) return [];
  const byRepository = new Map<string, string>();
  for (const image of new Set(images)) {
    const reference = parseReference(image);
    if (typeof reference === 'string' || standInOptionsOf(laptop, image) !== undefined) continue;
    if (classifyImage(laptop, reference) === 'lacking')
      byRepository.set(reference.repository, familiarName(image).replace(/@.*/, ''));
  }
  return [...byRepository.values()].sort();
}
