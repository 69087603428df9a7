/**
 * Draws an image's layers, and who has them. Builds and pushes come from reports. The stores of the
 * builder and the nodes are read from the machines, so that a removed image is gone here too.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { ImageBuildReport, ReportedLayer } from '../../host/runtime/build-report.ts';
import type { ImageTransferReport } from '../../host/runtime/image-transfer.ts';
import { normalizeReference } from '../../host/runtime/reference.ts';
import { box, chain, column, grid, type Items, row, text } from '../../lib/picture/items.ts';
import { list, moreText } from '../../lib/picture/list.ts';
import type { Group } from '../../lib/picture/picture.ts';
import { say } from '../../lib/picture/words/diagrams.ts';
import type { Observer } from '../observer/observer.ts';
import { nodeCard } from '../pictures/cards.ts';
import { podState } from '../pictures/object-items.ts';
import { type DiagramForm, type DiagramSource, type DiagramSubject, podsOf } from './builder.ts';
import type { StoreContents } from './image-store-reader.ts';
import { cut, line } from './items.ts';

const maxNodes = 3;
const maxRegistries = 2;

const tones = { base: 'quiet', cached: 'ready', built: 'warning' } as const;

export const imageLayers: DiagramForm = {
  appliesTo: (subject, { observer }) => buildOf(subject, observer) !== undefined,

  isFirstFor: ({ object }, { observer }) =>
    podsOf(object, observer).some((pod) => /Image/.test(observer.podViewOf(pod).status)),

  async draw(context) {
    const { subject, observer, world } = context;
    const build = buildOf(subject, observer);
    if (build === undefined) return undefined;
    const { id, machine, client, user } = build;
    const built = await world.queryMachine(machine, {
      type: 'image-store',
      engine: { client, user },
    });
    const registries = [...registriesOf(build, observer)].slice(-maxRegistries);
    const nodes = await readNodes(build, world);
    const isPushed = registries.some(([, { ids }]) => ids.includes(id));
    const isPulled = isPushed && nodes.some(({ store }) => store?.ids.includes(id));
    const registryCards = registries.map(([name, store]) =>
      box(
        'card',
        [
          line([text('caption', say('registry')), cut('name', name, 28)]),
          ...holdings(build, store),
        ],
        { padding: 'slim' },
      ),
    );
    const nodeCards = list(
      nodes.slice(0, maxNodes),
      ({ name, store, pod }) =>
        nodeCard(
          name,
          [
            ...holdings(build, store),
            pod && row([text('caption', 'Pod'), podState(pod, context).word]),
          ],
          { padding: 'slim' },
        ),
      { id: 'nodes', after: [moreText(nodes.length - maxNodes)] },
    );
    const places = chain(
      [
        nodeCard(machine, holdings(build, built?.imageStore), {
          id: 'builder',
          role: say('builder'),
          padding: 'slim',
        }),
        { style: isPushed ? 'path' : 'possible', label: text('caption', 'push') },
        registries.length > 0
          ? row(registryCards, { id: 'registries', wraps: 'whole' })
          : box('outline', [text('caption', say('notPushed'))], {
              id: 'registries',
              padding: 'slim',
            }),
        nodes.length > 0 && {
          style: isPulled ? 'path' : 'possible',
          label: text('caption', 'pull'),
        },
        nodes.length > 0 && nodeCards,
      ],
      { columns: 1 },
    );
    const name = namesOf(build, observer)
      .at(-1)
      ?.replace(/^docker\.io\/(library\/)?/, '');
    return {
      root: row([imageCard(name ?? '<none>', build), { ...places, priority: 'high' }], {
        wraps: 'whole',
        gap: 'wide',
      }),
      notes: ownLayersOf(build).map(
        ({ deleted }, index) => deleted && say('hides', index + 1, deleted),
      ),
    };
  },
};

const baseOf = ({ layers }: ImageBuildReport) => layers.filter(({ origin }) => origin === 'base');
const ownLayersOf = (build: ImageBuildReport) => build.layers.slice(baseOf(build).length);

/** Formats the size of layers as `docker history` does. */
function sizeOf(layers: readonly ReportedLayer[]): string {
  const bytes = layers.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const power = [1e3, 1e6, 1e9].filter((unit) => bytes >= unit - unit / 2_000).length;
  return `${Number((bytes / 1000 ** power).toPrecision(3))}${['B', 'kB', 'MB', 'GB'][power]}`;
}

/** The last layer is on top. All layers of the base image are one row. */
function imageCard(name: string, build: ImageBuildReport): Group {
  const layerCard = (label: Items[number], instruction: string, layers: ReportedLayer[]): Group => {
    const { origin } = layers[0] as ReportedLayer;
    const [word, tone] = [
      origin === 'base' ? say('baseLayers', layers.length) : say(origin),
      tones[origin],
    ];
    const cells = [label, row([cut('value', instruction, 40)], { grows: true, align: 'start' })];
    const facts = [text('caption', word, { tone }), text('caption', sizeOf(layers))];
    return grid(4, [...cells, ...facts], { frame: 'card', padding: 'slim', tone });
  };
  const base = baseOf(build);
  const cards = [
    ...(base.length > 0
      ? [layerCard(text('caption', say('base')), `FROM ${build.base}`, base)]
      : []),
    ...ownLayersOf(build).map((layer, index) =>
      layerCard(text('name', `${index + 1}`), layer.instruction, [layer]),
    ),
  ];
  const title = row([
    cut('name', name, 36),
    text('value', build.id.slice('sha256:'.length).slice(0, 12), {
      tone: 'quiet',
      priority: 'medium',
    }),
    text('title', sizeOf(build.layers)),
  ]);
  return column([title, ...cards.toReversed()], { gap: 4 });
}

/** Says whether a store has the image, or else which of its layers. Other images may share them. */
function holdings(build: ImageBuildReport, store: StoreContents | undefined): Items {
  if (store?.ids.includes(build.id)) return [text('caption', say('hasImage'), { tone: 'ready' })];
  const has = ({ digest }: ReportedLayer): boolean => store?.layers.includes(digest) === true;
  if (build.layers.every(has)) return [text('caption', say('onlyLayers'))];
  const base = baseOf(build);
  return [true, false].map((isThere) => {
    const hasBase = base.length > 0 && base.every(has) === isThere;
    const numbers = ownLayersOf(build).flatMap((layer, index) =>
      has(layer) === isThere ? index + 1 : [],
    );
    return (
      (hasBase || numbers.length > 0) &&
      row([
        text('caption', say(isThere ? 'hasLayers' : 'lacksLayers'), {
          tone: isThere ? 'ready' : 'warning',
        }),
        hasBase && text('caption', say('base')),
        numbers.length > 0 && cut('name', numbers.join(' '), 24),
      ])
    );
  });
}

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
