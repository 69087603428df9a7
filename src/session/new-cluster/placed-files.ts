/** Decides where the user's files go in a new world. */
import { homeOf } from '../../host/files/home.ts';
import { maxStoredBytes } from '../../host/files/large-files.ts';
import { earlierClusterFolder } from '../../lib/new-cluster.ts';
import {
  type FileLimits,
  type NamedState,
  parseFileName,
  toRecordedFiles,
} from '../migration/recorded-files.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import type { RecordedFiles } from '../session-file.ts';

export const moveLimits: FileLimits = {
  count: 10_000,
  length: maxStoredBytes,
  totalLength: maxStoredBytes,
};

/** A node's configuration refers to its old keys, packages and data, and could stop the new cluster. */
const nodeConfiguration = /^\/(?:etc|boot|lib|usr|opt\/cni|var\/lib)\//;
const kubeconfig = /\/\.kube\/config$/;

/** Returns the files under their new names, and the old names of those that moved. */
export function placeFiles(
  { files, attributes }: RecordedFiles,
  { machines }: WorldDefinition,
): {
  readonly placed: RecordedFiles;
  readonly setAside: readonly string[];
} {
  const setAside: string[] = [];
  const states = Object.entries(files).map(([name, text]): NamedState => {
    const { machine, path } = parseFileName(name);
    const own = attributes?.[name] ?? {};
    const hasMachine = machines.some((each) => each.name === machine && !each.isManaged);
    if (
      !kubeconfig.test(path) &&
      (machine === undefined || (hasMachine && !nodeConfiguration.test(path)))
    )
      return [name, { text, attributes: own }];
    setAside.push(name);
    const { owner: _owner, group: _group, ...unowned } = own;
    const copy = `${homeOf('workstation')}/${earlierClusterFolder}/${machine ?? 'laptop'}${path}`;
    return [copy, { text, attributes: unowned }];
  });
  return { placed: toRecordedFiles(states), setAside };
}
