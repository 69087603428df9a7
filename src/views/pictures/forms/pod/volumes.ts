/** Draws a Pod's volumes, and the paths at which its containers mount them. */
import type { Volume, VolumeMount } from '../../../../api/types.gen.ts';
import { box, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import { shorten } from '../../object-items.ts';
import type { ContainerFacts, PodFacts } from './facts.ts';
import { clip, fitted } from './sources.ts';

const maxVolumes = 3;

/** Leaves out the token that every Pod gets. */
export const volumesOf = ({ pod }: PodFacts): Volume[] =>
  (pod.spec.volumes ?? [])
    .filter(({ name }) => !name.startsWith('kube-api-access-'))
    .slice(0, maxVolumes);

const mountsOf = ({ spec }: ContainerFacts, facts: PodFacts): VolumeMount[] =>
  (spec.volumeMounts ?? []).filter((mount) =>
    volumesOf(facts).some(({ name }) => name === mount.name),
  );

const volumeId = ({ prefix }: PodFacts, name: string): string => `${prefix}volume/${name}`;

export const mountPaths = (container: ContainerFacts, facts: PodFacts): Item[] =>
  mountsOf(container, facts).map(({ mountPath }) =>
    row(
      [
        text('caption', say('mounts')),
        fitted((length) => text('value', shorten(mountPath, length), { names: [mountPath] })),
      ],
      { wraps: 'whole' },
    ),
  );

export const mountLinks = (container: ContainerFacts, facts: PodFacts): Link[] =>
  [...new Set(mountsOf(container, facts).map(({ name }) => name))].map((name) => ({
    from: container.id,
    to: volumeId(facts, name),
    style: 'relation',
    axis: 'y',
  }));

/** Lists the names of its files, never their content. */
export function volumeCard(volume: Volume, facts: PodFacts): Group {
  const { name, hostPath } = volume;
  const type = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
  const [files] = facts.containers.flatMap((container) =>
    mountsOf(container, facts).flatMap((mount) => {
      const names = container.run?.mounts[mount.mountPath];
      return mount.name === name && !mount.subPath && names ? [names] : [];
    }),
  );
  const title = hostPath
    ? [
        text('title', say('filesOfNode', facts.view.node ?? '')),
        fitted((length) => text('name', shorten(hostPath.path, length))),
      ]
    : [text('caption', say('volume')), text('name', shorten(name, 16)), text('caption', type)];
  return box(
    hostPath ? 'machine' : 'card',
    [
      row(title, { wraps: 'whole' }),
      files !== undefined &&
        (files.length === 0
          ? text('caption', say('empty'))
          : fitted((length) =>
              text('value', clip(files.join(' '), length + 10), { names: files }),
            )),
    ],
    { id: volumeId(facts, name), names: [name, type], tone: 'node', grows: true, padding: 'slim' },
  );
}
