/** Reads a machine's shells for the explanation of a command. Runs in the machine's thread. */
import { defaultPath, type Machine, normalizePath, type Process } from '../../host/index.ts';
import { runtimeOf } from '../../host/runtime/runtime.ts';
import { systemdOf } from '../../host/systemd/index.ts';
import { parseKubeconfig } from '../../k8s/client/kubeconfig.ts';
import { nearMiss } from '../../lib/near-miss.ts';
import { completeDocker } from '../../programs/docker/complete.ts';
import { builtins } from '../../shell/builtins/builtins.ts';
import { type LastPrompt, lastPrompts } from '../../shell/last-prompt.ts';
import { adviceForMissing } from '../../shell/processes/missing-programs.ts';
import { releaseOfProgram } from '../program-release.ts';
import { only } from './only.ts';

/** The place of a command: an interactive shell, a Pod's container, or else a login over ssh. */
export interface ShellAddress {
  readonly machine: string;
  readonly pid?: number;
  readonly containerId?: string;
}

export type ShellQuery =
  | { readonly type: 'prompts' }
  | { readonly type: 'shell'; readonly address: ShellAddress; readonly program: string }
  | { readonly type: 'path'; readonly address: ShellAddress; readonly path: string };

export interface WaitingShell extends LastPrompt {
  readonly address: ShellAddress;
  readonly isContainer: boolean;
  /** The user's terminal that shows the shell, if it is known. */
  readonly terminal: string | undefined;
  /** The exit status of the last command. */
  readonly status: number;
}

export interface ShellFacts {
  /** The program that was asked for, or the one for which it is an alias. */
  readonly program: string;
  /** The program's release of Kubernetes. */
  readonly release: string;
  /** Whether that is a real program which is missing, so that the shell prints advice. */
  readonly hasAdvice: boolean;
  /** All programs, builtins, functions and aliases. */
  readonly programs: readonly string[];
  /** The variables that have a value. Undefined if the shell is not interactive. */
  readonly variables: readonly string[] | undefined;
  readonly isRoot: boolean;
  readonly isContainer: boolean;
  readonly pod: { readonly name: string; readonly namespace: string } | undefined;
  readonly units: readonly string[];
  /** The kubeconfig's contexts, with their namespaces. */
  readonly contexts: ReadonlyMap<string, string>;
  readonly currentContext: string;
  /** The only kubeconfig in `~/.kube`, if the shell needs `~/.kube/config` and that is missing. */
  readonly misnamedKubeconfig: string | undefined;
  /** The names that Docker or Podman knows, if that is the program. */
  readonly containers: readonly string[];
  readonly images: readonly string[];
}

export interface PathFacts {
  readonly exists: boolean;
  readonly cwd: string;
  readonly text: string | undefined;
  readonly writtenAt: number;
  /** An existing path with nearly this spelling. */
  readonly similar: string | undefined;
  /** The only file with this name in the home directory, below the current one, or in a usual place. */
  readonly elsewhere: string | undefined;
}

export interface ShellDetails {
  readonly prompts?: readonly WaitingShell[];
  readonly shell?: ShellFacts;
  readonly path?: PathFacts;
}

interface Surroundings extends Pick<Process, 'files' | 'cwd' | 'container'> {
  readonly process: Process | undefined;
  readonly home: string;
  readonly variable: (name: string) => string | undefined;
}

export function readShell(machine: Machine, query: ShellQuery): ShellDetails {
  if (query.type === 'prompts') return { prompts: waitingShells(machine) };
  const around = surroundingsOf(machine, query.address);
  if (around === undefined) return {};
  return query.type === 'path'
    ? { path: pathFacts(around, query.path) }
    : { shell: shellFacts(machine, around, query.program) };
}

const waitingShells = (machine: Machine): WaitingShell[] =>
  [...machine.processes.values()].flatMap((process) => {
    const last = lastPrompts.get(process);
    if (last === undefined || process.tty?.isAtPrompt !== true) return [];
    const address = { machine: machine.name, pid: process.pid };
    return [
      {
        ...last.prompt,
        status: last.state.status,
        address,
        isContainer: process.container !== undefined,
        terminal: process.tty.screen,
      },
    ];
  });

function surroundingsOf(
  machine: Machine,
  { pid, containerId }: ShellAddress,
): Surroundings | undefined {
  const process = [...machine.processes.values()].find((each) =>
    containerId === undefined ? each.pid === pid : each.container === containerId,
  );
  if (!machine.isOn || (process === undefined && (pid ?? containerId) !== undefined))
    return undefined;
  const state = process && lastPrompts.get(process)?.state;
  const variable = (name: string) => (state ? state.variables.get(name) : process?.env[name]);
  const home = variable('HOME') ?? '/root';
  const { files = machine.files, cwd = home, container } = process ?? {};
  return { process, files, cwd, container, home, variable };
}

function shellFacts(machine: Machine, around: Surroundings, typed: string): ShellFacts {
  const { process, files, container, variable } = around;
  const state = process && lastPrompts.get(process)?.state;
  const alias = state?.aliases.get(typed);
  // An alias with arguments stays a program of its own, of which nothing is known.
  const program = alias === undefined ? typed : alias.trim();
  const sandbox = runtimeOf(machine)?.containers.get(container ?? '')?.sandbox.config;
  const engineNames = (verb: string): readonly string[] =>
    process && (program === 'docker' || program === 'podman')
      ? (completeDocker(process, program, [verb, '']) ?? [])
      : [];
  return {
    program,
    release: process ? releaseOfProgram(process, program) : machine.kubernetesRelease,
    hasAdvice: adviceForMissing(around, program) !== undefined,
    programs: [
      ...Object.keys(builtins),
      ...(state ? [...state.aliases.keys(), ...state.functions.keys()] : []),
      ...Object.keys(process?.programs ?? {}).map(baseName),
      ...(variable('PATH') ?? defaultPath).split(':').flatMap((place) => files.list(place) ?? []),
    ],
    variables: state && [...state.variables.keys()].filter((name) => variable(name)),
    isRoot: process?.user === 'root',
    isContainer: container !== undefined,
    pod: sandbox && { name: sandbox.name, namespace: sandbox.namespace },
    units: [...(systemdOf(machine)?.services.keys() ?? [])].map((name) =>
      name.replace(/\.service$/, ''),
    ),
    ...readContexts(around),
    misnamedKubeconfig: findMisnamedKubeconfig(around),
    containers: engineNames('rm'),
    images: engineNames('rmi'),
  };
}

function readContexts({
  files,
  cwd,
  home,
  variable,
}: Surroundings): Pick<ShellFacts, 'contexts' | 'currentContext'> {
  const contexts = new Map<string, string>();
  let currentContext = '';
  for (const path of (variable('KUBECONFIG') || `${home}/.kube/config`).split(':').toReversed()) {
    try {
      const config = parseKubeconfig(files.read(normalizePath(path, cwd)) ?? '');
      for (const [name, { namespace }] of config.contexts)
        contexts.set(name, namespace || 'default');
      currentContext = config.currentContext || currentContext;
    } catch {
      // The learner may have written anything into the file.
    }
  }
  return { contexts, currentContext };
}

function findMisnamedKubeconfig({ files, home, variable }: Surroundings): string | undefined {
  const names = files.list(`${home}/.kube`) ?? [];
  if (variable('KUBECONFIG') || names.includes('config')) return undefined;
  const name = only(
    names.filter((each) => /^current-context: \w/m.test(files.read(`${home}/.kube/${each}`) ?? '')),
  );
  return name !== undefined && /^[\w.-]+$/.test(name) ? `~/.kube/${name}` : undefined;
}

/** Where a file often ends up when it is moved. The empty name is the root directory. */
const usualFolders = ['', '/root', '/tmp', '/etc', '/etc/kubernetes', '/etc/kubernetes/manifests'];

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

function pathFacts({ files, cwd, home }: Surroundings, path: string): PathFacts {
  const resolve = (typed: string): string => normalizePath(typed.replace(/^~(?=\/|$)/, home), cwd);
  const exists = (typed: string): boolean => files.stat(resolve(typed)) !== undefined;
  const parts: string[] = [];
  for (const part of path.split('/')) {
    const names = exists([...parts, part].join('/') || '/')
      ? []
      : (files.list(resolve([...parts, '.'].join('/'))) ?? []);
    const [stem = '', extension] = part.split(/\.(?=\w+$)/);
    // An extension that two names share does not make them similar.
    const stems = names
      .filter((name) => name.endsWith(`.${extension}`))
      .map((name) => name.replace(/\.\w+$/, ''));
    const nearStem = nearMiss(stem, stems);
    const others = names.filter((name) => !name.endsWith(`.${extension}`));
    const completed = only(names.filter((name) => name.startsWith(`${part}.`)));
    parts.push(
      nearStem ? `${nearStem}.${extension}` : (nearMiss(part, others) ?? completed ?? part),
    );
  }
  const similar = parts.join('/');
  const folders = [
    '.',
    ...(cwd === home ? [] : ['~']),
    ...(files.list(cwd) ?? []).filter((name) => !name.startsWith('.')),
  ];
  const findIn = (places: readonly string[]): string | undefined =>
    only([...new Set(places)].map((folder) => `${folder}/${baseName(path)}`).filter(exists));
  return {
    exists: exists(path),
    cwd,
    text: files.read(resolve(path)),
    writtenAt: files.writtenAt(resolve(path)),
    similar: similar !== path && exists(similar) ? similar : undefined,
    elsewhere:
      (/^\/|\/$/.test(path) ? undefined : findIn(folders)) ??
      (/\w\.\w+$/.test(path) ? findIn([home, ...usualFolders]) : undefined),
  };
}
