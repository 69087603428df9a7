/** Reads a machine's static Pod manifests, and what the container runtime has made of them. */
import type { Pod } from '../../../api/types.gen.ts';
import { type Files, type Machine, normalizePath } from '../../../host/index.ts';
import { runtimeOf } from '../../../host/runtime/index.ts';
import { readYaml } from '../../../k8s/client/read-yaml.ts';
import { readStaticPods } from '../../../k8s/kubelet/static-pods.ts';
import { errorLine, haveFilesChanged } from '../error-line.ts';

/** A valid manifest. Times are in ms since 1970. */
export interface StaticPod {
  readonly file: string;
  readonly pod: Pod;
  /** When its sandbox was created. Absent if the kubelet does not run this version of the file. */
  readonly createdAt: number | undefined;
  /** When its latest container was created. */
  readonly attemptedAt: number | undefined;
  readonly isRunning: boolean;
  /** The error with which that container exited by itself. */
  readonly error: string | undefined;
}

export interface StaticManifests {
  /** The kubelet's `staticPodPath`, or empty. */
  readonly directory: string;
  readonly pods: readonly StaticPod[];
  /** The errors of invalid files, by path. */
  readonly problems: ReadonlyMap<string, string>;
  /** The YAML files in the directories to which people move manifests. */
  readonly otherFiles: readonly string[];
  /** The directories in the usual places that hold etcd data. */
  readonly etcdDirectories: readonly string[];
}

const entriesOf = (files: Files, directories: readonly string[]): string[] =>
  directories.flatMap((directory) =>
    (files.list(directory) ?? []).map((name) => normalizePath(`${directory}/${name}`)),
  );

function readSurroundings(files: Files): Pick<StaticManifests, 'otherFiles' | 'etcdDirectories'> {
  const paths = entriesOf(files, [
    '/etc/kubernetes',
    '/root',
    '/tmp',
    '/var/lib',
    '/',
    ...entriesOf(files, ['/home']),
  ]);
  return {
    otherFiles: paths.filter((path) => path.includes('.yaml')),
    etcdDirectories: paths.filter((path) => files.stat(`${path}/member`) !== undefined),
  };
}

export const hostnameOf = ({ files, name }: Machine): string =>
  (files.read('/etc/hostname') ?? name).trim().toLowerCase();

/** Returns undefined if the kubelet's configuration or the manifests cannot be read. */
export function readManifests(
  machine: Machine,
  nodeName = hostnameOf(machine),
): StaticManifests | undefined {
  const { files } = machine;
  const config = files.read('/var/lib/kubelet/config.yaml');
  if (config === undefined) return undefined;
  try {
    const { staticPodPath: directory = '', featureGates } = readYaml(config) as {
      staticPodPath?: string;
      featureGates?: object;
    };
    if (!directory)
      return { directory: '', pods: [], problems: new Map(), ...readSurroundings(files) };
    const values = new Map(
      Object.entries(featureGates ?? {}).map(([name, isOn]) => [`featureGates.${name}`, isOn]),
    );
    const kubelet = { nodeName, version: machine.kubernetesRelease, values };
    const { pods, problems, refused } = readStaticPods(machine, directory, kubelet);
    return {
      directory,
      problems: new Map([...problems, ...refused]),
      ...readSurroundings(files),
      pods: [...pods].map(([file, pod]) => readPod(machine, file, pod)),
    };
  } catch {
    // The learner may have written anything into the files.
    return undefined;
  }
}

function readPod(machine: Machine, file: string, pod: Pod): StaticPod {
  const { sandboxes = [], containers = [] } = runtimeOf(machine)?.recordsOf(pod.metadata.uid) ?? {};
  const createdAt = sandboxes.find(({ isReady }) => isReady)?.createdAt;
  const [latest] = containers
    .filter(({ sandbox }) => sandbox.isReady)
    .sort((a, b) => b.createdAt - a.createdAt);
  const state = {
    file,
    pod,
    createdAt,
    attemptedAt: latest?.createdAt,
    isRunning: latest?.state === 'running',
  };
  if (!latest?.end?.exitCode || latest.process?.endedBy) return { ...state, error: undefined };
  const { log, end, files } = latest;
  const error = errorLine(
    log.lines.length > 0 ? log.lines.map(({ text }) => text.trimEnd()) : [end.message],
  );
  return { ...state, error: haveFilesChanged(files, error, end.finishedAt) ? undefined : error };
}
