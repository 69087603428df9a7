/** Finds the directories in which a workload keeps data, and tests with a file whether they outlive a Pod. */
import { isPodActive } from '../api/kinds/pod/queries.ts';
import type { ConfigMap, Container, PersistentVolumeClaim, Pod, Volume } from '../api/types.gen.ts';
import { normalizePath } from '../host/files/file-paths.ts';
import type { Image } from '../host/runtime/image.ts';
import { runtimeOf } from '../host/runtime/index.ts';
import { shellWord } from '../lib/shell-word.ts';
import type { ClusterCopy } from './cluster-copy.ts';
import { execIn } from './commands.ts';
import type { Workload } from './workloads.ts';
import type { Work } from '../lib/work.ts';

export interface DataDirectory {
  readonly container: string;
  readonly image: string;
  readonly directory: string;
  /** The volume that holds it. Without one, it is in the container. */
  readonly volume: Volume | undefined;
  /** Whether the manifest says that the data may be lost. */
  readonly isDisposable: boolean;
}

const testFileIn = ({ directory }: DataDirectory): string => `${directory}/.kubarium-test`;

/** The usual data directory of a server that listens on the port of a database or a message broker. */
const directoryByPort: Readonly<Record<number, string>> = {
  1433: '/var/opt/mssql',
  3306: '/var/lib/mysql',
  5432: '/var/lib/postgresql/data',
  5672: '/var/lib/rabbitmq',
  6379: '/data',
  7687: '/data',
  9042: '/var/lib/cassandra',
  9092: '/var/lib/kafka',
  9200: '/usr/share/elasticsearch/data',
  27017: '/data/db',
};
export const isDatabasePort = (port: number): boolean => port in directoryByPort;

const dataPath = /\/(data|db|uploads|storage)$/;
const disposableName = /cache|te?mp|scratch/;

const isWithin = (path: string, directory: string): boolean =>
  `${path}/`.startsWith(`${directory}/`);

function imageOf(copy: ClusterCopy, pod: Pod, { image = '' }: Container): Image | undefined {
  const machine = copy.world.machines.get(pod.spec.nodeName ?? '');
  return machine && runtimeOf(machine)?.findImage(image);
}

export function findDataDirectories(copy: ClusterCopy, workload: Workload): DataDirectory[] {
  const [pod] = workload.pods;
  // The directories of a node's agent belong to that node.
  if (pod === undefined || workload.name.kind === 'DaemonSet') return [];
  const mayBeEvicted =
    Object.values(workload.labels).includes('cache') ||
    workload.annotations['cluster-autoscaler.kubernetes.io/safe-to-evict'] === 'true';
  return pod.spec.containers.flatMap((container) => {
    const mounts = writableMounts(pod, container);
    const ports = [
      ...(container.ports ?? []).map(({ containerPort }) => containerPort),
      ...(pod.spec.containers.length === 1 ? workload.targetPorts.map(Number) : []),
    ];
    return directoriesOf(pod, container, imageOf(copy, pod, container), ports).map((directory) => {
      const { volume } = mounts.findLast(({ path }) => isWithin(directory, path)) ?? {};
      const isDisposable =
        volume?.persistentVolumeClaim === undefined &&
        (mayBeEvicted || disposableName.test(volume?.name ?? '') || isCache(copy, pod, container));
      const { name, image = '' } = container;
      return { container: name, image, directory, volume, isDisposable };
    });
  });
}

/** Returns the mounts that can hold data, outer ones first. */
function writableMounts({ spec }: Pod, { volumeMounts = [] }: Container) {
  return volumeMounts
    .flatMap(({ name, mountPath, readOnly }) => {
      const volume = spec.volumes?.find((each) => each.name === name);
      const isConfiguration = volume?.configMap ?? volume?.secret ?? volume?.projected;
      return volume && !readOnly && !isConfiguration
        ? { path: normalizePath(mountPath), volume }
        : [];
    })
    .toSorted((a, b) => a.path.length - b.path.length);
}

function directoriesOf(
  pod: Pod,
  container: Container,
  image: Image | undefined,
  ports: readonly number[],
): string[] {
  const mounts = writableMounts(pod, container);
  const claimed = mounts.filter(({ volume }) => volume.persistentVolumeClaim ?? volume.nfs);
  const { env = [], command = [], args = [] } = container;
  const settings = [...env.map(({ value = '' }) => value), ...command, ...args];
  const isStandIn = image?.standInFor !== undefined;
  const usual =
    image?.volumes?.[0] ??
    (isStandIn ? ports.map((port) => directoryByPort[port]).find(Boolean) : undefined);
  if (usual === undefined) {
    // A volume that another container mounts too is filled again in each Pod.
    const others = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]
      .filter((other) => other !== container)
      .flatMap(({ volumeMounts = [] }) => volumeMounts.map(({ name }) => name));
    return mounts
      .filter((mount) => claimed.includes(mount) || dataPath.test(mount.path))
      .filter((mount) => claimed.includes(mount) || !others.includes(mount.volume.name))
      .map(({ path }) => path);
  }
  // The program's settings may have moved its data to a mount. A stand-in's real image may have, too.
  const moved = mounts.filter(
    (mount) =>
      (claimed.includes(mount) || dataPath.test(mount.path)) &&
      !isWithin(usual, mount.path) &&
      (isStandIn || isWithin(mount.path, usual) || settings.some((s) => s.includes(mount.path))),
  );
  const isClaimed = claimed.some(({ path }) => isWithin(usual, path));
  return moved.length > 0 && !isClaimed ? moved.map(({ path }) => path) : [usual];
}

/** Whether the arguments or a ConfigMap make Redis a cache: it saves nothing, or evicts any key. */
function isCache({ cluster }: ClusterCopy, { metadata, spec }: Pod, container: Container): boolean {
  const { command = [], args = [] } = container;
  const files = (spec.volumes ?? []).flatMap(({ configMap }) =>
    Object.values(
      cluster.find<ConfigMap>('ConfigMap', configMap?.name ?? '', metadata.namespace)?.data ?? {},
    ),
  );
  const settings = [[...command, ...args].map((word) => word || "''").join(' '), ...files].join(
    '\n',
  );
  const has = (setting: string): boolean => new RegExp(`(^|--)${setting}`, 'm').test(settings);
  return (has(`save (''|"")`) || has('maxmemory-policy allkeys')) && !has('appendonly "?yes');
}

/** Whether each replica would have data of its own, so that more replicas are no remedy. */
export function hasOwnData(
  { cluster }: ClusterCopy,
  { name, pods }: Workload,
  directories: readonly DataDirectory[],
): boolean {
  const claims = (pods[0]?.spec.volumes ?? []).flatMap(
    ({ persistentVolumeClaim }) =>
      cluster.find<PersistentVolumeClaim>(
        'PersistentVolumeClaim',
        persistentVolumeClaim?.claimName ?? '',
        name.namespace,
      ) ?? [],
  );
  return (
    name.kind === 'StatefulSet' ||
    claims.some(({ spec }) => !spec.accessModes?.some((mode) => mode.endsWith('Many'))) ||
    directories.some(({ volume }) => !volume?.persistentVolumeClaim && !volume?.nfs)
  );
}

/** Writes the test file in each Pod. Returns the error if it cannot. */
export function* writeTestFile(
  copy: ClusterCopy,
  workload: Workload,
  data: DataDirectory,
): Work<string | undefined> {
  const [directory, file] = [shellWord(data.directory), shellWord(testFileIn(data))];
  const run = (script: string) => runInAllPods(copy, workload, data, 'sh', '-c', script);
  // A stand-in lacks its real image's directories.
  if (yield* run(`mkdir -p ${directory} && touch ${file}`)) return undefined;
  const error = copy.output.split('\n')[1] ?? '';
  // Root without capabilities can write only to its own directories.
  const asOwner = `owner=$(stat -c %u ${directory}); chown 0 ${directory} && touch ${file} && chown $owner ${directory}`;
  return (yield* run(asOwner)) ? undefined : error;
}

/** Returns the first directory whose test file a Pod does not have. */
export function* findLostFile(
  copy: ClusterCopy,
  workload: Workload,
  directories: readonly DataDirectory[],
): Work<DataDirectory | undefined> {
  for (const each of directories)
    if (!(yield* runInAllPods(copy, workload, each, 'ls', testFileIn(each)))) return each;
  return undefined;
}

/** Returns whether the command has succeeded in all of them. */
function* runInAllPods(
  copy: ClusterCopy,
  workload: Workload,
  { container }: DataDirectory,
  ...command: string[]
): Work<boolean> {
  for (const pod of workload.pods.filter(isPodActive))
    if (!(yield* copy.run(execIn(pod, container, ...command)))) return false;
  return true;
}
