/** Draws the way from Pods through a claim and a PersistentVolume to the files on the nodes. */
import type { Event, PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/types.gen.ts';
import { matchesNodeSelector } from '../../k8s/client/placement.ts';
import { box, chain, column, type Items, row, type Step, text } from '../../lib/picture/items.ts';
import { list, moreText } from '../../lib/picture/list.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Group, Text, Tone } from '../../lib/picture/picture.ts';
import { type PlainWord, say } from '../../lib/picture/words/diagrams.ts';
import { nodeCard, objectCard, podCard } from '../pictures/cards.ts';
import { type DiagramContext, type DiagramForm, podsOf } from './builder.ts';
import { cut, line } from './items.ts';
import { latestSubject, persistentUse, usesOf, type VolumeUse } from './volume-uses.ts';

const maxVolumes = 2;
/** Only this many nodes are searched for a volume's directory, those with its Pods first. */
const maxSearchedNodes = 12;

const tones: Readonly<Record<string, Tone>> = {
  Bound: 'ready',
  Available: 'waiting',
  Pending: 'waiting',
  Failed: 'failed',
  Lost: 'failed',
};

export const volume: DiagramForm = {
  acceptsMissingSubject: true,

  appliesTo: (subject, { observer }) => usesOf(subject, observer).length > 0,

  async draw(context) {
    const { subject, observer } = context;
    const own = usesOf(subject ?? latestSubject(observer), observer);
    // Pods without a volume are drawn beside the PersistentVolumes that no Pod uses.
    const bare = own.length > 0 ? [] : podsOf(subject?.object, observer);
    if (own.length + bare.length === 0) return undefined;
    const uses = own.length > 0 ? own.slice(0, maxVolumes).map((use) => use()) : unused(context);
    const drawn = await Promise.all(uses.map((use, index) => drawUse(use, `${index}/`, context)));
    const barePods = list(
      bare,
      (pod) => podCard(pod, context, [text('caption', say('withoutVolume'))], { keepsSize: true }),
      { places: 3 },
    );
    return {
      root: column(
        [
          bare.length > 0 && barePods,
          ...drawn.map((each, index): Group =>
            index > 0 ? { ...each, priority: 'high', brief: moreText(1) || undefined } : each,
          ),
          moreText(own.length - uses.length),
        ],
        { gap: 'wide' },
      ),
      notes: uses.map(({ claim }) => (typeof claim === 'object' ? whyPending(claim, context) : '')),
    };
  },
};

const unused = ({ observer }: DiagramContext): VolumeUse[] =>
  [...observer.cluster.of<PersistentVolume>('PersistentVolume').values()]
    .map((each) => persistentUse(each, observer))
    .filter(({ pods }) => pods.length === 0)
    .slice(0, 1);

/** Returns the message of a Pending claim's latest Event. */
function whyPending(
  { metadata, status }: PersistentVolumeClaim,
  { observer }: DiagramContext,
): Phrase {
  if ((status?.phase ?? 'Pending') !== 'Pending') return '';
  const [latest] = [...observer.cluster.of<Event>('Event').values()]
    .filter(({ involvedObject }) => involvedObject.uid === metadata.uid)
    .toSorted((a, b) => Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion));
  return latest?.message ?? '';
}

const absent = (id: string, word: PlainWord, title: Items = []): Group =>
  box('outline', [...title, text('caption', say(word))], { id, keepsSize: true });

/** @param prefix makes its ids unique, since a Pod or a node may be drawn with several volumes. */
async function drawUse(use: VolumeUse, prefix: string, context: DiagramContext): Promise<Group> {
  const { type, pods, claim, volume: bound, path } = use;
  const link = (exists: boolean): Step => ({ style: exists ? 'path' : 'possible' });
  const users =
    pods.length === 0
      ? absent(`${prefix}pods`, 'unused')
      : list(pods, (pod) => userCard(pod, use, prefix, context), {
          id: `${prefix}pods`,
          columns: 1,
          places: 2,
        });
  const kind = text('name', type === 'inMemory' ? 'emptyDir' : type);
  const isBound = typeof claim === 'object' && bound !== undefined;
  const objects =
    type === 'claim'
      ? [
          claimCard(claim, `${prefix}claim`, context),
          link(isBound),
          volumeCard(bound, `${prefix}volume`, context),
        ]
      : [box('card', [kind, text('caption', say(type))], { id: `${prefix}volume` })];
  const disks = path === '' ? [] : await diskCards(use, prefix, context);
  const files = box(
    'area',
    [
      line([text('caption', say('storedIn'), { priority: 'medium' }), cut('value', path, 72)]),
      disks.length > 0
        ? list(disks, (card) => card, { places: 3, fewest: 2 })
        : text('caption', say('noDisk')),
    ],
    { padding: 'slim' },
  );
  return column([chain([users, link(pods.length > 0), ...objects]), path !== '' && files]);
}

function userCard(pod: Pod, use: VolumeUse, prefix: string, context: DiagramContext): Group {
  const { volumes = [], containers, initContainers = [], nodeName } = pod.spec;
  const names = volumes.filter((each) => use.isSame(each, pod)).map(({ name }) => name);
  const mounts = [...initContainers, ...containers].flatMap((each) => each.volumeMounts ?? []);
  const paths = new Set(
    mounts.flatMap(({ name, mountPath }) => (names.includes(name) ? mountPath : [])),
  );
  return podCard(
    pod,
    context,
    [
      !!nodeName && text('caption', say('onNode', nodeName), { priority: 'high' }),
      paths.size === 0
        ? text('caption', say('notMounted'), { tone: 'warning' })
        : line([
            text('caption', say('mounts'), { priority: 'medium' }),
            cut('value', [...paths].join(', '), 32),
          ]),
    ],
    { id: prefix + pod.metadata.uid },
  );
}

function statusText({ metadata, status }: PersistentVolumeClaim | PersistentVolume): Text {
  const word = metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending');
  return text('caption', word, { tone: tones[word] ?? 'warning' });
}

function claimCard(claim: VolumeUse['claim'], id: string, context: DiagramContext): Group {
  if (claim === undefined) return absent(id, 'noClaim');
  if (typeof claim === 'string')
    return absent(id, 'missing', [
      line([text('caption', 'PersistentVolumeClaim'), cut('name', claim, 24)]),
    ]);
  const { resources, accessModes = [], storageClassName } = claim.spec;
  const details = [resources?.requests?.['storage'], ...accessModes, storageClassName];
  const detailText = text('caption', details.filter(Boolean).join(' · '), { priority: 'medium' });
  return objectCard(claim, context, [statusText(claim), detailText], { id });
}

function volumeCard(bound: VolumeUse['volume'], id: string, context: DiagramContext): Group {
  if (bound === undefined) return absent(id, 'noVolume');
  const { capacity, persistentVolumeReclaimPolicy: policy = 'Retain' } = bound.spec;
  return objectCard(
    bound,
    context,
    [
      row([statusText(bound), text('caption', capacity?.['storage'] ?? '')]),
      text('caption', say('policy', policy), { priority: 'high' }),
    ],
    { id },
  );
}

/** Returns the nodes that have the directory, or run one of the Pods. */
async function diskCards(
  { type, path, pods, volume: bound }: VolumeUse,
  prefix: string,
  { observer, world }: DiagramContext,
): Promise<Group[]> {
  // The same path on a node to which the volume is not tied is unrelated.
  const affinity = bound?.spec.nodeAffinity?.required;
  const nodes = [...observer.machines.keys()].filter((name) => {
    const node = observer.nodeOn(name);
    return node !== undefined && (affinity === undefined || matchesNodeSelector(affinity, node));
  });
  const withPod = nodes.filter((node) => pods.some((pod) => observer.machineOf(pod) === node));
  const isOwn = type === 'emptyDir' || type === 'inMemory';
  // The system's directories have a node's keys and the files of Secrets, so no text is read there.
  const isSystem =
    !isOwn && /^\/*(etc|var\/+lib\/+(kubelet|etcd)|proc|sys|dev|run)(\/|$)/.test(path);
  const searched = [...new Set([...withPod, ...(isOwn || isSystem ? [] : nodes)])];
  const request = { type: 'directory', path, hasText: !isSystem } as const;
  const read = await Promise.all(
    searched
      .slice(0, maxSearchedNodes)
      .sort()
      .map(async (node) => {
        const directory = (await world.queryMachine(node, request))?.directory;
        return { node, directory, hasPod: withPod.includes(node) };
      }),
  );
  const disks = read.filter(({ hasPod, directory }) => hasPod || directory !== undefined);
  return disks.map(({ node, directory, hasPod }) => {
    const files = (directory?.files ?? []).map(({ name, lastLine }) =>
      row([cut('name', name, 24), lastLine !== '' && cut('value', lastLine, 32)]),
    );
    const isAmbiguous = disks.length > 1 && pods.length > 0;
    return nodeCard(
      node,
      [
        observer.machines.get(node)?.isOn !== true &&
          text('caption', say('off'), { tone: 'failed' }),
        isAmbiguous &&
          text('caption', say(hasPod ? 'hasPod' : 'hasNoPod'), {
            tone: hasPod ? 'ready' : 'warning',
          }),
        ...files,
        files.length === 0 && text('caption', say(directory ? 'noFiles' : 'noDirectory')),
        moreText(directory?.moreFiles ?? 0),
      ],
      { id: prefix + node, padding: 'slim' },
    );
  });
}
