/** Decides which writes to files are changes by a command. */
import { beforeWrite, type ChangeScope, isServingCommand } from '../processes/command-tracer.ts';

/** The use of a file system. A `scratch` one exists only inside a program. */
export type TreeUse = 'laptop' | 'machine' | 'container' | 'scratch';

/** The parts of a directory entry that a command can change. */
interface EntryState {
  readonly type: string;
  readonly text?: string;
  readonly target?: string;
  readonly mode?: number;
  readonly owner?: number;
  readonly group?: number;
  readonly isGenerated?: true;
}

/** Matches the files that programs keep for themselves, also when they only read. */
const bookkeeping =
  /\/(\.cache|\.kube\/cache|\.ssh\/known_hosts)(\/|$)|^\/(dev\/(?!shm)|tmp\/kubectl-edit-|etc\/kubernetes\/tmp)/;
const logFile = /\/logs?(\/|$)|[._]log$/;

/** Remembers a path before the current command writes it. */
export function beforeFileWrite(
  tree: object,
  use: TreeUse,
  path: string,
  read: () => EntryState | undefined,
): void {
  if (use === 'scratch' || bookkeeping.test(path)) return;
  if (isServingCommand() && logFile.test(path)) return;
  const isTemporary = path.startsWith('/tmp/');
  const scope: ChangeScope =
    use === 'laptop' || (use === 'machine' && isTemporary) ? 'workspace' : 'system';
  beforeWrite(tree, path, {
    scope,
    snapshot: () => formatEntry(read()),
    isInterim: (before, now) => (before === '' ? isTemporary : before.startsWith(now)),
  });
}

function formatEntry(entry: EntryState | undefined): string {
  if (entry === undefined) return '';
  const { type, mode, owner = 0, group = 0, target = '' } = entry;
  return `${type} ${mode} ${owner}:${group} ${entry.isGenerated ? '' : (entry.text ?? target)}`;
}
