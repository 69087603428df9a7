/** Follows the editors that the learner's commands opened. */
import type { EditorState } from '../../../host/terminals/editing.ts';
import { errnoMessage } from '../../../host/files/errno.ts';
import type { Ms, TraceEntry } from '../../../kernel/index.ts';
import type { TimedInput } from '../../../world/index.ts';
import type { CommandLog, LoggedCommand } from './command-log.ts';

interface Editing {
  readonly at: Ms;
  readonly machine: string;
  readonly path: string;
  readonly command: LoggedCommand | undefined;
  readonly first: EditorState;
  isOpen: boolean;
  hasSaved: boolean;
  wasRefused: boolean;
}

export class EditorLog {
  private readonly editings: Editing[] = [];

  /** The commands whose editor was not allowed to save, and found no other way. */
  get refused(): LoggedCommand[] {
    return this.editings.flatMap(({ wasRefused, hasSaved, command }) =>
      wasRefused && !hasSaved ? (command ?? []) : [],
    );
  }

  /** The command of an open editor whose text has not arrived. `kubectl edit` sends it only on exit. */
  get unsaved(): LoggedCommand | undefined {
    return this.editings.find(
      ({ isOpen, hasSaved, first, path }) =>
        isOpen && !first.isViewOnly && (!hasSaved || path.includes('/kubectl-edit-')),
    )?.command;
  }

  /** Handles an `editing` record. */
  handleEntry({ at, record }: TraceEntry, commands: CommandLog): void {
    const [machine, path] = [String(record['machine']), String(record['path'])];
    const state = record['file'] as EditorState;
    const known = this.editings.find(
      (each) => each.isOpen && each.machine === machine && each.first.pid === state.pid,
    );
    if (known === undefined) {
      const opened = { at, machine, path, command: commands.runningOn(machine), first: state };
      this.editings.push({ ...opened, isOpen: true, hasSaved: false, wasRefused: false });
      return;
    }
    known.isOpen = record['isOpen'] === true;
    known.hasSaved ||= state.text !== known.first.text;
    known.wasRefused ||= state.reply?.error === errnoMessage('EACCES');
  }

  /** Returns the first command whose file the ordinary editor saved. */
  savedWithOrdinaryKeys(inputs: readonly TimedInput[]): LoggedCommand | undefined {
    for (const { at, input } of inputs) {
      if (input.type !== 'edited' || input.keys !== 'ordinary' || input.text === undefined)
        continue;
      return this.editings.findLast(
        (each) => each.at <= at && each.machine === input.machine && each.path === input.path,
      )?.command;
    }
    return undefined;
  }
}
