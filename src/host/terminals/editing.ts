/**
 * Tracks the files that are open in an editor. A simulated terminal sends whole lines, so a
 * full-screen editor cannot run in it. Instead the page shows the file, and sends requests to the process.
 */
import type { Inbox } from '../processes/inbox.ts';
import type { Machine } from '../machine.ts';

/** A request from the page to an editor's process. Without an action, it writes `text`, if any, and exits. */
export interface EditRequest {
  /** `save-as` also renames the open file. `interrupt` ends the command that `run` has started. */
  readonly action?: 'write' | 'save-as' | 'read' | 'open' | 'run' | 'interrupt' | 'quit';
  /** The reply repeats it. */
  readonly id?: number;
  /** The text to write. */
  readonly text?: string;
  /** A file's name, or the command to run. The default is the open file. */
  readonly target?: string;
  /** Refuses a write if another program has changed the open file since it was read. */
  readonly keepsChanges?: true;
  /** The command's standard input. */
  readonly stdin?: string;
  /** The exit code for `quit`. */
  readonly status?: number;
}

export interface EditReply {
  readonly id?: number | undefined;
  /** The file that was read, or the command's output. */
  readonly text?: string;
  readonly error?: string;
  /** Set if `keepsChanges` has refused the write. */
  readonly hasChanged?: true;
  readonly status?: number;
}

/** The state that an editor's process reports to the page. */
export interface EditorState {
  readonly pid: number;
  /** The user's terminal, also behind ssh and `kubectl exec`. Undefined for a real client. */
  readonly terminal: string | undefined;
  /** `default` if the user has chosen no editor. */
  readonly program: 'vim' | 'nano' | 'default';
  readonly args: readonly string[];
  /** The text of ~/.vimrc or ~/.nanorc. */
  readonly rc: string | undefined;
  /** The file arguments. */
  readonly names: readonly string[];
  /** The open file's name, as it was typed. */
  readonly name: string | undefined;
  /** The text that was last read or written. */
  readonly text: string;
  readonly openedAt: number;
  readonly isNew: boolean;
  readonly isViewOnly: boolean;
  /** Why the file cannot be written. */
  readonly problem: 'directory' | 'no-directory' | 'unreadable' | 'unwritable' | undefined;
  /** The reply to the last request. */
  readonly reply?: EditReply;
}

/** A running editor. */
export interface OpenEditor {
  readonly pid: number;
  /** The open file's absolute path. */
  readonly path: string;
  readonly requests: Inbox<EditRequest>;
}

const open = new WeakMap<Machine, Set<OpenEditor>>();

/** The machine's running editors, oldest first. */
export function openEditors(machine: Machine): Set<OpenEditor> {
  const found = open.get(machine) ?? new Set<OpenEditor>();
  open.set(machine, found);
  return found;
}

/** Returns the editor of a file. Among several, it is the one with this PID, or else the newest. */
export function editorOf(machine: Machine, path: string, pid?: number): OpenEditor | undefined {
  const editors = [...openEditors(machine)].filter((each) => each.path === path);
  return editors.find((each) => each.pid === pid) ?? editors.at(-1);
}
