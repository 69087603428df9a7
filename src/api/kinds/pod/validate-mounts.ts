/**
 * Validates a container's volume mounts and block devices.
 * The rules are those of pkg/apis/core/validation/validation.go.
 */
import { notFoundValue } from '../../field.ts';
import type { Container, VolumeDevice, VolumeMount } from '../../types.gen.ts';
import {
  type Check,
  each,
  fields,
  first,
  ifRepeated,
  rule,
  unindexed,
  when,
  withContext,
} from '../rule-table.ts';
import { among, forbid, invalidIf, nonEmpty, reject } from '../value-rules.ts';
import { hasBackstep, innerPath } from './validate-files.ts';
import type { VolumeContext } from './validate-volume.ts';

interface Context extends VolumeContext {
  readonly container: Container;
  /** The names and paths in the container's other list: its devices for a mount, and the reverse. */
  readonly names: ReadonlySet<string> | undefined;
  readonly paths: ReadonlySet<string> | undefined;
}
type TextCheck = Check<string, unknown, Context>;

const setOf = <K extends string>(
  list: readonly Record<NoInfer<K>, string>[] | undefined,
  key: K,
): Set<string> | undefined => list && new Set(list.map((item) => item[key]));

const knownVolume: TextCheck = rule(
  (name, path, _, { context }) => !context.volumes.has(name) && notFoundValue(path, name),
);
const nameNotIn = (list: string): TextCheck =>
  invalidIf(
    (name, _, { context }) => context.names?.has(name),
    `must not already exist in ${list}`,
  );
const pathNotIn = (list: string): TextCheck =>
  invalidIf(
    (text, _, { context }) => context.paths?.has(text),
    `must not already exist as a path in ${list}`,
  );
const usedOnce = (): TextCheck => ifRepeated(reject('must be unique'));

const mount = fields<VolumeMount, Context>(
  { name: [nonEmpty(), knownVolume], mountPath: [nonEmpty(), usedOnce()] },
  when(
    (_mount, _, { context }) => context.names,
    fields<VolumeMount, Context>({
      name: nameNotIn('volumeDevices'),
      mountPath: pathNotIn('volumeDevices'),
    }),
  ),
  {
    'subPath?': unindexed(innerPath),
    'subPathExpr?': [
      invalidIf(
        (text, { subPath }) => text && subPath,
        'subPathExpr and subPath are mutually exclusive',
      ),
      unindexed(innerPath),
    ],
    'mountPropagation?': unindexed(
      among('Bidirectional', 'HostToContainer', 'None'),
      when(
        (mode, _, { context }) =>
          mode === 'Bidirectional' && !context.container.securityContext?.privileged,
        forbid('Bidirectional mount propagation is available only to privileged containers'),
      ),
    ),
  },
);

const device = fields<VolumeDevice, Context>(
  {
    name: [
      nonEmpty(),
      usedOnce(),
      knownVolume,
      invalidIf((name, _, { context }) => {
        const volume = context.volumes.get(name);
        return volume && !volume.persistentVolumeClaim && !volume.ephemeral;
      }, 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode'),
    ],
    devicePath: [
      nonEmpty(),
      first(invalidIf(hasBackstep, "can not contain backsteps ('..')"), usedOnce()),
    ],
  },
  { name: nameNotIn('volumeMounts'), devicePath: pathNotIn('volumeMounts') },
);

export const mountList = withContext<Container['volumeMounts'], Container, Context, VolumeContext>(
  (_, container, { context: { volumes } }) => ({
    volumes,
    container,
    names: setOf(container.volumeDevices, 'name'),
    paths: setOf(container.volumeDevices, 'devicePath'),
  }),
  each(mount),
);

export const deviceList = withContext<
  Container['volumeDevices'],
  Container,
  Context,
  VolumeContext
>(
  (_, container, { context: { volumes } }) => ({
    volumes,
    container,
    names: setOf(container.volumeMounts, 'name'),
    paths: setOf(container.volumeMounts, 'mountPath'),
  }),
  each(device),
);
