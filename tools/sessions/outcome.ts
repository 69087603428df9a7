/**
 * A session's outcome: the exit code of each command, and the user's objects and files one
 * simulated minute after its end. The recorder saves it and the tests compare it.
 */
import type { ApiObject } from '../../src/api/object.ts';
import { descriptions } from '../../src/cli/descriptions.ts';
// Installs kubectl, which the replayed commands need.
import '../../src/world/index.ts';
import type { World } from '../../src/world/index.ts';
import { replay } from '../../src/session/replay.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import { ClusterState } from '../../src/trace/cluster-state.ts';
import { CommandLog } from './command-log.ts';

export interface SessionOutcome {
  /** A line for each command: its exit code, then the command. */
  readonly commands: readonly string[];
  /** A line for each of the user's objects: kind, namespace, name, replicas, images, phase. */
  readonly objects: readonly string[];
  /** Names in the user's home directory. */
  readonly files: readonly string[];
  /** The contents of `notes.txt`. */
  readonly notes: string;
}

/** Formats the objects, one per line, then the file names, then the notes. */
export const stateText = ({ objects, files, notes }: SessionOutcome): string =>
  `${[...objects, files.join('  ')].join('\n')}\n${notes}`;

/** Parses the output of `stateText`. Older recordings end with a prompt. */
export function readState(text: string): Omit<SessionOutcome, 'commands'> {
  const lines = text.replace(/learner@laptop:~\$ $/, '').split('\n');
  const objects = lines.filter((line) => /^[A-Z]\w+ \S+ \S+ \S+ \S+ \S+$/.test(line));
  const files = (lines[objects.length] ?? '').split(/\s+/);
  return { objects, files, notes: lines.slice(objects.length + 1).join('\n') };
}

const minute = 60_000;

export function outcomeOf(session: SessionFile): SessionOutcome {
  const cluster = new ClusterState();
  const log = new CommandLog(session);
  const until = session.until + minute;
  const world = replay(session, until, {
    descriptions,
    answer: (client, message) => log.answer(client, message),
    sink: (entry) => {
      cluster.apply(entry);
      log.take(entry);
    },
  });
  if (world === undefined) throw new Error(`there is no world named ${session.world}`);
  if (!log.hasExitCodes) queryExitCodes(session, log);
  const objects = [...cluster.objects.values()].filter(isUserObject).map(lineOf).sort();
  return { commands: log.lines, objects, ...filesOf(world) };
}

/**
 * Gets an older release's exit codes by replaying the session with `echo $?` after each command.
 */
function queryExitCodes(session: SessionFile, log: CommandLog): void {
  const inputs = [...session.inputs, ...log.exitCodeQueries].sort((a, b) => a.at - b.at);
  const asked = { ...session, inputs };
  const answers = new CommandLog(asked);
  replay(asked, session.until + minute, { descriptions, sink: (entry) => answers.take(entry) });
  log.copyExitCodesFrom(answers);
}

/** The kinds and names of objects that belong to the cluster, not the user. */
const kinds = /^(Event|Endpoints|EndpointSlice|Lease|ControllerRevision)$/;
const names = /^kube-|^kubernetes$/;

function isUserObject({ kind, metadata: { name, namespace } }: ApiObject): boolean {
  if (namespace === undefined) return kind === 'Namespace' && !names.test(name);
  return !names.test(namespace) && !names.test(name) && !kinds.test(kind);
}

interface Parts {
  readonly spec?: {
    readonly replicas?: number;
    readonly template?: { readonly spec: { readonly containers: readonly { image: string }[] } };
  };
  readonly status?: { readonly phase?: string };
}

function lineOf(object: ApiObject): string {
  const { metadata, kind } = object;
  const { spec, status } = object as Parts;
  const images = spec?.template?.spec.containers.map(({ image }) => image).join(',');
  const words = [metadata.namespace, metadata.name, spec?.replicas, images, status?.phase];
  return [kind, ...words.map((word) => word ?? '<none>')].join(' ');
}

const home = '/home/learner';

function filesOf({ machines }: World): Pick<SessionOutcome, 'files' | 'notes'> {
  const files = machines.get('laptop')?.files;
  const shown = files?.list(home)?.filter((file) => !file.startsWith('.')) ?? [];
  return { files: [...shown].sort(), notes: files?.read(`${home}/notes.txt`) ?? '' };
}
