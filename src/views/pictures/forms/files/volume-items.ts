/** Draws what provides a container's file: a volume, or the image. */
import type { Container, Pod } from '../../../../api/types.gen.ts';
import { text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { shorten, shortImage } from '../../object-items.ts';
import type { FileHost } from './places.ts';
import { card, fitted, line, type Sheet } from './sheet.ts';

type Volume = NonNullable<Pod['spec']['volumes']>[number];

export const isInside = (path: string, folder: string): boolean =>
  `${path}/`.startsWith(folder.replace(/\/?$/, '/'));

const containerOf = ({ pod, container }: FileHost): Container | undefined =>
  [...(pod?.spec.containers ?? []), ...(pod?.spec.initContainers ?? [])].find(
    ({ name }) => name === container,
  );

function mountOf(
  place: FileHost,
  path: string,
): { volume: Volume; isReadOnly: boolean } | undefined {
  const [mount] = (containerOf(place)?.volumeMounts ?? [])
    .filter(({ mountPath }) => isInside(path, mountPath))
    .toSorted((a, b) => b.mountPath.length - a.mountPath.length);
  const volume = place.pod?.spec.volumes?.find(({ name }) => name === mount?.name);
  if (!mount || !volume) return undefined;
  const { configMap, secret, projected, downwardAPI } = volume;
  return {
    volume,
    isReadOnly: !!(mount.readOnly || configMap || secret || projected || downwardAPI),
  };
}

export function isSecretVolume(place: FileHost, path: string): boolean {
  const { secret, projected, csi } = mountOf(place, path)?.volume ?? {};
  return (secret ?? projected ?? csi) !== undefined;
}

function sourceOf({ name, ...sources }: Volume): [kind: string, name: string] {
  const { configMap, secret, persistentVolumeClaim: claim, hostPath } = sources;
  if (configMap) return ['ConfigMap', configMap.name ?? ''];
  if (secret) return ['Secret', secret.secretName ?? ''];
  if (claim) return ['PersistentVolumeClaim', claim.claimName];
  return [Object.keys(sources)[0] ?? 'emptyDir', hostPath?.path ?? name];
}

/** Returns undefined if the subject's fields do not ask for it. */
export function providerCard(sheet: Sheet, place: FileHost, path: string): Group | undefined {
  const [mount, container] = [mountOf(place, path), containerOf(place)];
  const draw = (kind: string, name: string, isReadOnly: boolean, label: Phrase = kind): Group =>
    card(
      [
        line([text('caption', label), fitted((length) => text('name', shorten(name, length)))]),
        text('caption', say(isReadOnly ? 'readOnly' : 'writable'), {
          tone: isReadOnly ? 'warning' : 'ready',
        }),
      ],
      { id: `${place.id}/${kind}/${name}`, names: [name, kind] },
    );
  if (mount)
    return sheet.has('mounts') ? draw(...sourceOf(mount.volume), mount.isReadOnly) : undefined;
  if (!container || !sheet.has('image')) return undefined;
  if (isInside(path, '/dev/shm')) return draw('tmpfs', '/dev/shm', false);
  const isReadOnly = container.securityContext?.readOnlyRootFilesystem === true;
  return draw('image', shortImage(container.image ?? ''), isReadOnly, say('rootFiles'));
}
