/**
 * Builds the diagram of an image's layers. Builds and pushes come from reports. The stores of the
 * builder and the nodes are read from the machines, so that a removed image is gone here too.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { ImageBuildReport, ReportedLayer } from '../../host/runtime/build-report.ts';
import type { ImageTransferReport } from '../../host/runtime/image-transfer.ts';
import { normalizeReference } from '../../host/runtime/reference.ts';
import type { Observer } from '../observer/observer.ts';
import { type DiagramBuilder, type DiagramSource, type DiagramSubject } from './builder.ts';
import { podsOf, podSummary } from './builder.ts';
import type { ImageLayersData, LayerPlace, LayerSummary } from './image-layers-data.ts';
import type { StoreContents } from './image-store-reader.ts';

const maxNodes = 3;
const maxRegistries = 2;

export const imageLayers: DiagramBuilder<ImageLayersData> = {
  appliesTo: (subject, { observer }) => buildOf(subject, observer) !== undefined,

  isFirstFor: ({ object }, { observer }) =>
    podsOf(object, observer).some((pod) => /Image/.test(podSummary(pod, observer).status)),

  async build(subject, source) {
    const { observer } = source;
    const build = buildOf(subject, observer);
    if (build === undefined) return undefined;
    const { id, machine, client, user } = build;
    const base = build.layers.filter(({ origin }) => origin === 'base');
    const groups = [base, ...build.layers.slice(base.length).map((layer) => [layer])].filter(
      (group) => group.length > 0,
    );
    const placeOf = (
      kind: LayerPlace['kind'],
      name: string,
      store?: StoreContents,
    ): LayerPlace => ({
      kind,
      name,
      has: groups.map((group) => group.every(({ digest }) => store?.layers.includes(digest))),
      hasImage: store?.ids.includes(id) === true,
    });
    const built = await source.queryMachine(machine, {
      type: 'image-store',
      engine: { client, user },
    });
    const nodes = await readNodes(build, source);
    const layers = groups.map((group) => summarize(group, build));
    return {
      name:
        namesOf(build, observer)
          .at(-1)
          ?.replace(/^docker\.io\/(library\/)?/, '') ?? '<none>',
      id: id.slice('sha256:'.length).slice(0, 12),
      sizeBytes: layers.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
      layers,
      places: [
        placeOf('builder', machine, built?.imageStore),
        ...[...registriesOf(build, observer)]
          .slice(-maxRegistries)
          .map(([name, store]) => placeOf('registry', name, store)),
        ...nodes.slice(0, maxNodes).map(({ name, store, pod }) => ({
          ...placeOf('node', name, store),
          ...(pod && { pod: podSummary(pod, observer) }),
        })),
      ],
      moreNodes: Math.max(nodes.length - maxNodes, 0),
    };
  },
};

const buildsOf = ({ history }: Observer): ImageBuildReport[] =>
  history.imageReports.filter((report) => report.type === 'image-build');

const pushesOf = ({ history }: Observer): ImageTransferReport[] =>
  history.imageReports.flatMap((report) =>
    report.type === 'image-transfer' && report.direction === 'push' ? report : [],
  );

/** Returns the names with which an image was built or pushed. */
const namesOf = ({ id, names }: ImageBuildReport, observer: Observer): string[] => [
  ...names.toReversed(),
  ...pushesOf(observer).flatMap((push) => (push.id === id ? push.image : [])),
];

const imagesOf = ({ spec }: Pod): (string | undefined)[] =>
  [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].map(({ image = '' }) =>
    normalizeReference(image),
  );

/** Returns a machine's latest build, or the latest one with a name that an object's Pods use. */
function buildOf(subject: DiagramSubject | undefined, observer: Observer) {
  const builds = buildsOf(observer);
  if (subject === undefined || builds.length === 0) return builds.at(-1);
  if (subject.object === undefined)
    return builds.findLast(({ machine }) => machine === subject.name);
  const images = new Set(podsOf(subject.object, observer).flatMap(imagesOf));
  return builds.findLast((build) => namesOf(build, observer).some((name) => images.has(name)));
}

function summarize(group: readonly ReportedLayer[], { base }: ImageBuildReport): LayerSummary {
  const { instruction, origin, deleted } = group[0] as ReportedLayer;
  const isBase = origin === 'base';
  return {
    instruction: isBase ? `FROM ${base}` : instruction,
    sizeBytes: group.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    origin,
    count: group.length,
    deleted: isBase ? '' : deleted,
  };
}

/** Returns what was pushed to each registry that has this image, or another of its repository. */
function registriesOf({ id, names }: ImageBuildReport, observer: Observer) {
  const repositoryOf = (name: string): string => name.replace(/:[^:/]*$/, '');
  const hostOf = ({ image }: ImageTransferReport): string => image.split('/', 1)[0] ?? '';
  const pushes = pushesOf(observer);
  const related = pushes.filter(
    (push) => push.id === id || names.map(repositoryOf).includes(repositoryOf(push.image)),
  );
  return new Map(
    related.map(hostOf).map((host): [string, StoreContents] => {
      const there = pushes.filter((push) => hostOf(push) === host);
      const layers = there.flatMap((push) => push.layers.map(({ digest }) => digest));
      return [host, { ids: there.map((push) => push.id), layers }];
    }),
  );
}

/** Returns the workers, and any other node that has or needs the image. Those come first. */
async function readNodes(build: ImageBuildReport, source: DiagramSource) {
  const { observer } = source;
  const names = new Set<string | undefined>(namesOf(build, observer));
  const pods = [...observer.cluster.of<Pod>('Pod').values()].filter((pod) =>
    imagesOf(pod).some((image) => names.has(image)),
  );
  const machines = [...observer.machines.values()]
    .map(({ description }) => description)
    .filter(({ role }) => role === 'worker' || role === 'control-plane');
  const hasWorkers = machines.some(({ role }) => role === 'worker');
  const nodes = await Promise.all(
    machines.map(async ({ name, role }) => {
      const store = (await source.queryMachine(name, { type: 'image-store' }))?.imageStore;
      const pod = pods.findLast((each) => observer.machineOf(each) === name);
      const isInvolved = pod !== undefined || store?.ids.includes(build.id) === true;
      return {
        name,
        store,
        pod,
        isInvolved,
        isShown: isInvolved || role === 'worker' || !hasWorkers,
      };
    }),
  );
  const shown = nodes.filter(({ isShown }) => isShown);
  return shown.length > maxNodes
    ? shown.toSorted((a, b) => Number(b.isInvolved) - Number(a.isInvolved))
    : shown;
}
