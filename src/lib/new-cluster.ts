/** The texts of the page and the command line for moving an earlier session's work to a new cluster. */
import type { StartRule } from './corrections.ts';

/** The folder in the laptop's home for what cannot go to its own place. */
export const earlierClusterFolder = 'earlier-cluster';
export const waitingObjectsFile = (cluster?: string): string =>
  `${earlierClusterFolder}/objects${cluster === undefined ? '' : `-${cluster}`}.json`;

/** The work that did not reach its place in the new cluster. */
export interface MoveReport {
  /** Whether the new world has no cluster until the user builds one. */
  readonly needsCluster: boolean;
  /** The objects that were not created or changed. */
  readonly objects: readonly string[];
  /** The files that are in `earlierClusterFolder`. */
  readonly setAside: readonly string[];
  readonly leftOut?: { readonly count: number; readonly largest: string } | undefined;
}

const folder = `~/${earlierClusterFolder}`;

export const englishMoveWords = {
  rules: {
    resourceModel: 'the earlier model of CPU and memory',
  } satisfies Record<StartRule, string>,
  staysBehind:
    'Data in volumes and containers, built images, installed packages, upgrades and faults do not come along. Pods and Jobs start again, and deleted system objects return.',
  needsCluster:
    'The machines have no cluster yet. Build it again with kubeadm, or start minikube and its add-ons.',
  createLater: `Then create your objects: kubectl apply -f ~/${waitingObjectsFile()}`,
  objects: (names: string) =>
    `These objects could not be created or changed: ${names}. Their manifests are in ${folder}.`,
  setAside: (names: string) =>
    `These files may not fit the new cluster, so they are in ${folder}: ${names}`,
  leftOut: (count: number, largest: string) =>
    `There was no room for ${count === 1 ? largest : `${count} files, such as ${largest}`}.`,
};

const maxNames = 10;
const listOf = (names: readonly string[]): string =>
  names.slice(0, maxNames).join(', ') +
  (names.length > maxNames ? ` (+${names.length - maxNames})` : '');

export function describeMove(
  { needsCluster, objects, setAside, leftOut }: MoveReport,
  words: typeof englishMoveWords,
): string[] {
  return [
    needsCluster && words.needsCluster,
    objects.length > 0 && (needsCluster ? words.createLater : words.objects(listOf(objects))),
    setAside.length > 0 && words.setAside(listOf(setAside)),
    leftOut && words.leftOut(leftOut.count, leftOut.largest),
  ].filter((line) => typeof line === 'string');
}
