/** Finds Dockerfiles, the images of manifests that they build, and the commands that bring those to the nodes. */
import { parseReference } from '../../host/runtime/index.ts';
import { officialImages } from '../../host/runtime/known-images.ts';
import type { Json } from '../../lib/json.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { type Candidate, createOrKeep } from './candidate.ts';
import type { Folder } from './folder.ts';
import { containersOf, distinct, textAt } from './objects.ts';
import {
  dnsNameOf,
  folderOf,
  home,
  isAside,
  joinPath,
  nameOf,
  pathWord,
  sharedDepth,
} from './paths.ts';

export interface Dockerfile {
  readonly path: string;
  /** The application's name, from the file's name or its folder. */
  readonly name: string;
  readonly context: string;
  readonly port: number | undefined;
}

const dockerfileName =
  /^(?:(.+)\.)?(?:Docker|Container)file(?:[.-](?!dockerignore$|md$|j2$|te?mpl|tpl$)(.+))?$/i;
const genericName = /^\.?(src|docker|build|images?|dev|debug|prod|production|release|local)$/i;

export const listDockerfiles = (folder: Folder): Dockerfile[] =>
  folder.paths.flatMap((path) => {
    const match = dockerfileName.exec(nameOf(path));
    const text = match === null ? '' : folder.read(path);
    if (match === null || !/^\s*FROM\s/im.test(text)) return [];
    const names = [...folderOf(path).split('/'), match[1] ?? match[2] ?? ''];
    const name = names.findLast((each) => each !== '' && !genericName.test(each)) ?? '';
    const port = [...text.matchAll(/^\s*EXPOSE\s+(\d{1,5})\b/gim)].at(-1)?.[1];
    return {
      path,
      name: dnsNameOf(name.replace(/-(main|master)$/, '')),
      context: contextOf(folder, path, text),
      port: port === undefined ? undefined : Number(port),
    };
  });

/** Returns the nearest folder, from the Dockerfile's upwards, that has what it copies. */
function contextOf({ disk }: Folder, path: string, text: string): string {
  const sources = [...text.matchAll(/^\s*COPY\s+(?!.*--from)(?:--\S+\s+)*([\w./-]+)\s/gim)];
  for (let at = folderOf(path); at !== ''; at = folderOf(at))
    if (sources.every(([, source = '']) => disk.stat(`${home}/${joinPath(at, source)}`))) return at;
  return folderOf(path);
}

const buildCommand = ({ path, context }: Dockerfile, image: string): string =>
  `docker build -t ${shellWord(image)} ${path === joinPath(context, 'Dockerfile') ? '' : `-f ${pathWord(path)} `}${pathWord(context)}`;

/** In every world, this copies an image to the nodes of kubectl's current cluster. */
const loadCommand = (image: string): string => `minikube image load ${shellWord(image)}`;

/** Builds an image that no manifest names, and runs it behind a Service. */
export function standAlone(dockerfile: Dockerfile): Candidate {
  const { path, name, port } = dockerfile;
  const image = `${name}:1`;
  const create = `kubectl create deployment ${name} --image=${image}`;
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { template: { spec: {} } },
  };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name } };
  const expose = `kubectl expose deployment ${name} --port=${port}`;
  return {
    kind: 'dockerfile',
    path,
    builds: [image],
    commands: [
      buildCommand(dockerfile, image),
      loadCommand(image),
      ...(port === undefined ? [create] : [`${create} --port=${port}`, expose]).map(createOrKeep),
    ],
    objects: port === undefined ? [deployment] : [deployment, service],
    caveats: [],
  };
}

export interface OwnImage {
  readonly image: string;
  readonly dockerfile: Dockerfile;
  /** Whether no registry on the internet can have it, or the Pod never pulls it. */
  readonly isLocal: boolean;
  /** Whether the kubelet asks a registry at every start, so that a loaded image does not help. */
  readonly isAlwaysPulled: boolean;
}

/** Returns the images of a candidate that a Dockerfile of the same repository builds. */
export function ownImagesOf({ path, objects }: Candidate, all: readonly Dockerfile[]): OwnImage[] {
  const nearness = (dockerfile: Dockerfile): number => sharedDepth(dockerfile.path, path);
  const dockerfiles = all
    .filter((each) => nearness(each) > 0 || folderOf(each.path) === '' || folderOf(path) === '')
    .sort((a, b) => nearness(b) - nearness(a) || a.path.length - b.path.length);
  const images = new Map(
    objects.flatMap(containersOf).flatMap((each) => imageOf(each).map((one) => [one.image, one])),
  );
  const main = dockerfiles.filter((each) => !isAside(each.path));
  const isOnlyPair = distinct(main.map(({ name }) => name)).length === 1 && images.size === 1;
  return [...images.values()].flatMap(({ name, ...image }) => {
    const dockerfile =
      dockerfiles.find((each) => each.name === name) ??
      dockerfiles.find((each) => name.endsWith(`-${each.name}`)) ??
      (isOnlyPair ? main[0] : undefined);
    return dockerfile === undefined ? [] : { ...image, dockerfile };
  });
}

/** Returns a container's image, unless it is an official one, or has a digest that no build gives. */
function imageOf(container: Json): (Omit<OwnImage, 'dockerfile'> & { readonly name: string })[] {
  const image = textAt(container, 'image') ?? '';
  const reference = parseReference(image);
  if (typeof reference === 'string' || reference.digest !== undefined) return [];
  const bare = /^docker\.io\/library\/(.*)/.exec(reference.repository)?.[1];
  if (bare !== undefined && officialImages.has(bare)) return [];
  const policy =
    textAt(container, 'imagePullPolicy') ??
    ((reference.tag ?? 'latest') === 'latest' ? 'Always' : '');
  const isPrivateHost = /^[^.]*$|:|\.(\d+|local|localhost|internal)$/.test(reference.domain);
  return [
    {
      image,
      name: dnsNameOf(nameOf(reference.repository)),
      isLocal: bare !== undefined || isPrivateHost || policy === 'Never',
      isAlwaysPulled: policy === 'Always',
    },
  ];
}

/**
 * Adds the commands for a candidate's own images. A local one is built. The others get stand-ins,
 * and a variant builds them too.
 */
export function withOwnImages(candidate: Candidate, images: readonly OwnImage[]): Candidate[] {
  const unpullable = images.filter(({ isLocal, isAlwaysPulled }) => isLocal && isAlwaysPulled);
  const standIns = unpullable.map(({ image }) => shellWord(image)).join(' ');
  const building = (built: readonly OwnImage[]): Candidate => ({
    ...candidate,
    builds: built.map(({ image }) => image),
    commands: [
      ...built.flatMap(({ image, dockerfile }) => [
        buildCommand(dockerfile, image),
        loadCommand(image),
      ]),
      ...(standIns === '' ? [] : [`standin ${standIns}`]),
      ...candidate.commands,
    ],
  });
  const loadable = images.filter(({ isAlwaysPulled }) => !isAlwaysPulled);
  const local = loadable.filter(({ isLocal }) => isLocal);
  return local.length < loadable.length ? [building(local), building(loadable)] : [building(local)];
}
