/** The log of what the user did, with the outcome of each action. */
import type { RunawayOrigin } from '../../host/notes/note-record.ts';
import type { ScreenRecord } from '../../host/terminals/screen-report.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { visitOf } from '../../programs/browser/record.ts';
import { recordOf } from '../../trace/records.ts';
import { changeOf, CommandHistory, commandReportOf } from '../../trace/command-history.ts';

export interface UserAction {
  readonly at: Ms;
  readonly type: 'line' | 'visit' | 'save' | 'fault';
  /** The line, the address, the file's path, or the fault. */
  readonly text: string;
  readonly terminal?: string;
  /** The exit status of a line in an inner shell is not recorded, so such a line is always `done`. */
  state: 'running' | 'done' | 'failed';
  /** The uids of the objects that it wrote. A write without a command belongs to the latest action. */
  readonly written: string[];
  /** Set once a line has changed an object, a machine or a file. */
  hasChanged?: true;
}

const maxActions = 200;
/** Enough for `minikube start`, or an add-on's manifest. */
const maxWritten = 500;

export class UserActions {
  readonly commands = new CommandHistory();
  private actions: UserAction[] = [];
  /** The line of each typed command. Pasted commands share one. */
  private readonly lines = new Map<number, UserAction | undefined>();

  since(start: Ms): readonly UserAction[] {
    return this.actions.filter(({ at }) => at >= start);
  }

  /** Returns the action that started a workload's work: its own command, or the last change before it. */
  causeOf({ since, command }: RunawayOrigin): UserAction | undefined {
    const isChange = ({ type, hasChanged }: UserAction): boolean =>
      type === 'line' ? hasChanged === true : type !== 'visit';
    return (
      this.lines.get(command) ?? this.actions.findLast((one) => one.at <= since && isChange(one))
    );
  }

  take(entry: TraceEntry): void {
    const { at } = entry;
    const record = recordOf(entry);
    const visit = visitOf(entry);
    this.commands.handleEntry(entry);
    const report = commandReportOf(entry);
    if (report?.step === 'begin')
      this.lines.set(
        report.command,
        this.actions.findLast(({ type }) => type === 'line'),
      );
    const change = changeOf(entry);
    const line = change && this.lines.get(change.command);
    if (line !== undefined) line.hasChanged = true;
    if (record?.type === 'write') {
      const written = (line ?? this.actions.at(-1))?.written;
      if (written && written.length < maxWritten && !record.user.startsWith('system:'))
        written.push(record.object.metadata.uid);
    } else if (record?.type === 'input') this.startLine(at, record.what, record.on.terminal);
    else if (record?.type === 'prompt' && record.isAtPrompt)
      this.end(record.terminal, ![0, 130].includes(record.last.status));
    else if (record?.type === 'fault')
      this.add({ at, type: 'fault', text: record.what, state: 'done' });
    else if (entry.record.type === 'saved')
      this.add({ at, type: 'save', text: String(entry.record['path']), state: 'done' });
    else if (entry.record.type === 'screen') this.takeScreen(at, entry.record as ScreenRecord);
    else if (visit?.state === 'begun')
      this.add({ at, type: 'visit', text: visit.url, state: 'running' });
    else if (visit?.state === 'failed' || visit?.state === 'loaded')
      this.end(undefined, visit.state === 'failed' || visit.status >= 400);
  }

  private takeScreen(at: Ms, { terminal, event }: ScreenRecord): void {
    if (event.is === 'remote-line') this.startLine(at, event.text, terminal);
    else if (event.is === 'remote-prompt') this.end(terminal, false);
  }

  private startLine(at: Ms, text: string, terminal: string): void {
    this.add({ at, type: 'line', text: text.trim(), terminal, state: 'running' });
  }

  private add(action: Omit<UserAction, 'written'>): void {
    this.actions = [...this.actions.slice(1 - maxActions), { ...action, written: [] }];
  }

  /** Ends what runs in a terminal, or without one, in the browser. */
  private end(terminal: string | undefined, hasFailed: boolean): void {
    for (const action of this.actions) {
      if (action.state === 'running' && action.terminal === terminal)
        action.state = hasFailed ? 'failed' : 'done';
    }
  }
}
