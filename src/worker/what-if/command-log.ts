/** Follows the commands in an engine's terminals: how they end, and the last line that they print. */
import type { ScreenRecord } from '../../host/terminals/screen-report.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { recordOf } from '../../trace/records.ts';
import type { FieldDifference } from './comparison.ts';
import { diffObjects, type ObjectSnapshot, snapshotObjects } from './object-fields.ts';

export interface LoggedCommand {
  readonly at: Ms;
  /** The end of its output. */
  output: string;
  isInterrupted: boolean;
  /** Whether it has opened a shell on another machine or in a container. */
  isRemote: boolean;
  /** `changes` are the fields that changed while it ran. */
  end?:
    | { readonly at: Ms; readonly status: number; readonly changes: FieldDifference[] }
    | undefined;
}

const keptOutputLength = 2_000;

export class CommandLog {
  /** The commands by the time at which they were typed. */
  readonly byTime = new Map<Ms, LoggedCommand>();
  private readonly latest = new Map<string, { command: LoggedCommand; before: ObjectSnapshot }>();
  private readonly cluster: ClusterState;

  constructor(cluster: ClusterState) {
    this.cluster = cluster;
  }

  latestIn(terminal: string): LoggedCommand | undefined {
    return this.latest.get(terminal)?.command;
  }

  handleEntry(entry: TraceEntry): void {
    const { at, record: fields } = entry;
    const record = recordOf(entry);
    if (record?.type === 'input') {
      const command = { at, output: '', isInterrupted: false, isRemote: false };
      this.byTime.set(at, command);
      this.latest.set(record.on.terminal, { command, before: snapshotObjects(this.cluster) });
      return;
    }
    const latest = this.latest.get(fields['terminal'] as string);
    if (latest === undefined) return;
    const { command, before } = latest;
    // Pasted lines leave the prompt again at once, and count as one command.
    if (record?.type === 'prompt' && !record.isAtPrompt && command.end?.at === at)
      command.end = undefined;
    if (command.end !== undefined) return;
    if (record?.type === 'prompt' && record.isAtPrompt) {
      const changes = diffObjects(before, snapshotObjects(this.cluster));
      command.end = { at, status: record.last.status, changes };
      command.isInterrupted ||= record.isClosed === true;
    } else if (fields.type === 'screen')
      command.isRemote ||= (fields as ScreenRecord).event.is === 'remote-prompt';
    else if (fields.type === 'terminal') {
      const { text, source } = fields as { text?: string; source?: { isEcho?: boolean } };
      if (text === '^C\n') command.isInterrupted = true;
      else if (!source?.isEcho) command.output = (command.output + text).slice(-keptOutputLength);
    }
  }
}

/** Returns a command's last error message, or else its last complete line. */
export function lastMessageOf({ output }: LoggedCommand): string {
  const plain = output.replace(/\x1b\[[\d;?]*[a-z]|\r/gi, '');
  const lines = plain.split('\n').slice(0, -1).filter(Boolean);
  return (lines.findLast((line) => /^error/i.test(line)) ?? lines.at(-1) ?? '').slice(0, 400);
}
