/** Pairs the files of a place with what reads or provides them. */
import type { Pod } from '../../../../api/types.gen.ts';
import { column } from '../../../../lib/picture/items.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import type { Observer } from '../../../observer/observer.ts';
import { type FileReading, filesIn } from '../../read-files.ts';
import { fileId, fileItem, hasChanged } from './file-items.ts';
import { kubeadmCard } from './kubeadm-card.ts';
import type { NamedFile, FileHost } from './places.ts';
import {
  registrationCard,
  storedCard,
  type StaticPod,
  staticPodBox,
  staticPodId,
  staticPodsOf,
} from './pod-items.ts';
import { cardGap, entries, type Sheet } from './sheet.ts';
import {
  imagesCard,
  type Machine,
  packagesCard,
  serviceCard,
  settingCard,
} from './system-items.ts';
import { settingNames } from './system-reader.ts';
import { isInside, providerCard } from './volume-items.ts';

export interface Row {
  readonly files: readonly Group[];
  readonly reader: Group | undefined;
  /** Where room is short, the lowest stay. */
  readonly rank: number;
}

/** A row before it is drawn, since drawing adds links and moments. */
interface Plan {
  readonly files: readonly NamedFile[];
  readonly draw?: () => Group;
  readonly linksOf?: (file: NamedFile, reader: Group) => Link[];
}

/** The files that each field's subject reads. */
const readPaths: Readonly<Record<string, RegExp>> = {
  packages: /^\/etc\/(apt|yum\.repos\.d)\b/,
  containerd: /^\/etc\/containerd\b/,
  kubelet:
    /^\/(var\/lib\/kubelet\/(config|kubeadm-flags|pki)|etc\/(default|sysconfig)\/kubelet|etc\/kubernetes\/kubelet\.conf)/,
  haproxy: /^\/etc\/haproxy\b/,
  swap: /^\/etc\/fstab$/,
  forwarding: /^\/etc\/sysctl\./,
  br_netfilter: /^\/etc\/modules/,
  selinux: /^\/etc\/selinux\b/,
  ports: /^\/etc\/firewalld\b/,
  apparmor: /^\/etc\/apparmor\.d\b/,
  hostname: /^\/etc\/hostname$/,
  node: /^\/etc\/cni\/net\.d\b/,
};

/** Whether the learner has passed a file of this name to kubeadm. */
const isKubeadmConfig = (path: string, { actions }: Observer): boolean =>
  actions
    .since(0)
    .some(
      ({ text }) =>
        /kubeadm .*--config[= ](?:\S*\/)?([\w.-]+)/.exec(text)?.[1] === path.split('/').at(-1),
    );

const arrow = (from: string, to: string, file: FileReading): Link => ({
  from,
  to,
  style: file.now ? 'path' : 'dashed',
  tone: file.now && !hasChanged(file) ? 'quiet' : undefined,
  axis: 'x',
});

export const isMachine = (place: FileHost): place is Machine => place.system?.isOn === true;

/** Returns the static Pods to draw: those of the drawn manifests, and those that read a drawn file. */
export const drawnStaticPods = (sheet: Sheet, machine: Machine): StaticPod[] =>
  staticPodsOf(machine).filter(
    (pod) =>
      sheet.has('all-static-pods') ||
      (sheet.has('static-pods') &&
        machine.files.some(
          ({ reading: { path } }) => isInside(pod.file, path) || isOnlyReader(pod, path, machine),
        )),
  );

function isOnlyReader({ file }: StaticPod, path: string, { system }: Machine): boolean {
  const readers = system.staticPods.filter(({ paths }) => paths.includes(path));
  return readers.length === 1 && readers[0]?.file === file;
}

function machinePlans(sheet: Sheet, machine: Machine): Plan[] {
  const { objects, observer, machines } = sheet.context;
  const isChosen = machines.length === 0 || machines.includes(machine.machine);
  const linksOf = ({ reading }: NamedFile, { id = '' }: Group): Link[] => [
    arrow(fileId(machine, reading.path), id, reading),
  ];
  const configReader = sheet.has('kubeadm') ? 'kubeadm' : 'images';
  const plan = (field: string, draw: () => Group): Plan[] => {
    const files = machine.files.filter(({ reading }) =>
      field === configReader
        ? isKubeadmConfig(reading.path, observer)
        : readPaths[field]?.test(reading.path),
    );
    return isChosen && sheet.has(field) ? [{ files, draw, linksOf }] : [];
  };
  const service = (name: string) => plan(name, () => serviceCard(sheet, machine, name));
  const isBalancer = machine.system.services.some(({ name }) => name === 'haproxy');
  const pods = objects.filter(
    (object) => object.kind === 'Pod' && observer.machineOf(object as Pod) === machine.machine,
  );
  const podColumn = (): Group => entries(pods.map((pod) => storedCard(sheet, pod)));
  return [
    ...plan('packages', () => packagesCard(sheet, machine)),
    ...plan('kubeadm', () => kubeadmCard(sheet, machine)),
    ...service('containerd'),
    ...plan('images', () => imagesCard(sheet, machine)),
    ...withStaticPods(sheet, machine, service('kubelet')),
    ...service('firewalld'),
    ...(isBalancer ? service('haproxy') : []),
    ...settingNames.flatMap((name) => plan(name, () => settingCard(sheet, machine, name))),
    ...(isBalancer ? [] : plan('node', () => registrationCard(sheet, machine))),
    ...(pods.length > 0 ? [{ files: [], draw: podColumn }] : []),
  ];
}

/** Puts the static Pods into the kubelet's card, since the kubelet runs them. */
function withStaticPods(sheet: Sheet, machine: Machine, [kubelet]: readonly Plan[]): Plan[] {
  const pods = drawnStaticPods(sheet, machine);
  if (pods.length === 0) return kubelet ? [kubelet] : [];
  const readersOf = (path: string): StaticPod[] =>
    pods.filter((pod) => pod.file === path || isOnlyReader(pod, path, machine));
  const files = machine.files.filter(({ reading }) =>
    filesIn(reading).some(({ path }) => readersOf(path).length > 0),
  );
  const draw = (): Group => {
    const boxes = pods.map((pod) => staticPodBox(sheet, machine, pod));
    return kubelet
      ? serviceCard(sheet, machine, 'kubelet', boxes)
      : column(boxes, { gap: cardGap, verticalAlign: 'end', padding: [0, 4] });
  };
  const linksOf = (file: NamedFile, reader: Group): Link[] =>
    kubelet?.files.includes(file)
      ? (kubelet.linksOf?.(file, reader) ?? [])
      : filesIn(file.reading).flatMap((each) =>
          readersOf(each.path).map((pod) =>
            arrow(fileId(machine, each.path), staticPodId(machine, pod), each),
          ),
        );
  return [{ files: [...(kubelet?.files ?? []), ...files], draw, linksOf }];
}

function containerPlans(sheet: Sheet, place: FileHost): Plan[] {
  const providers = place.files.map(({ reading }) => providerCard(sheet, place, reading.path));
  return [...new Map(providers.map((each) => [each?.id, each])).values()].flatMap((provider) => {
    if (provider === undefined) return [];
    const files = place.files.filter((_, index) => providers[index]?.id === provider.id);
    const linksOf = ({ reading }: NamedFile): Link[] => [
      arrow(provider.id ?? '', fileId(place, reading.path), reading),
    ];
    return { files, draw: () => provider, linksOf };
  });
}

export function rowsOf(sheet: Sheet, place: FileHost): Row[] {
  const read = isMachine(place) ? machinePlans(sheet, place) : containerPlans(sheet, place);
  const unread = place.files.filter((file) => !read.some(({ files }) => files.includes(file)));
  const all: Plan[] = [...unread.map((file) => ({ files: [file] })), ...read];
  return all.map(({ files, draw, linksOf }) => {
    const moments = sheet.moments.length;
    const items = files.map((file) => fileItem(sheet, place, file, draw !== undefined));
    const reader = draw?.();
    if (reader && linksOf) sheet.links.push(...files.flatMap((file) => linksOf(file, reader)));
    const isChanged = files.some(({ reading }) => hasChanged(reading));
    const rank = sheet.moments.length > moments ? 0 : (isChanged ? 1 : 3) + Number(!reader);
    return { files: items, reader, rank };
  });
}
