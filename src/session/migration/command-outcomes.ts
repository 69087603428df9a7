/** Tracks how typed lines and scripts end and what they print, from the trace. */
import type { ScreenRecord } from '../../host/terminals/screen-report.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { recordOf } from '../../trace/records.ts';
import type { TimedInput } from '../../world/inputs/input.ts';
import { inputsOf, type TimelineEntry } from '../timeline-entry.ts';
import { OutputDigest } from '../../lib/output-digest.ts';

export interface CommandOutcome extends TimedInput {
  /** Always false for a line in `ssh` or in another program, whose exit code is not known. */
  readonly hasFailed: boolean;
  /** A remote shell that waits at its prompt is not running anything. */
  readonly isRunning: boolean;
  /** Whether it is a line that an earlier command, which still runs, has kept from the shell. */
  readonly isUnread?: boolean;
  /** Its digest. Empty if it is running or was interrupted, and for a hidden script such as a setup. */
  readonly output: string;
}

/** A terminal's output from the echo of a line to that of the next. */
interface Section {
  readonly at: Ms;
  readonly output: OutputDigest;
  isInterrupted: boolean;
}

class TerminalLog {
  readonly sections: Section[] = [];
  /** When the running command of its own shell was typed. */
  typedAt: Ms | undefined;
  isAtPrompt = true;
  remotePrompt: string | undefined;
  /** Whether the running command has shown a prompt of its own. */
  hasBeenRemote = false;

  get isWaiting(): boolean {
    const { isAtPrompt, remotePrompt, sections } = this;
    const lastLine = sections.at(-1)?.output.lastLine ?? '';
    return isAtPrompt || (remotePrompt !== undefined && lastLine.endsWith(remotePrompt));
  }

  show(at: Ms, text: string, isEcho: boolean): void {
    if (isEcho) this.sections.push({ at, output: new OutputDigest(), isInterrupted: false });
    else if (text === '^C\n') this.interrupt();
    else this.sections.at(-1)?.output.write(text);
  }

  interrupt(): void {
    const section = this.sections.at(-1);
    if (section !== undefined) section.isInterrupted = true;
  }
}

interface ScriptLog {
  readonly output: OutputDigest;
  /** A lesson's setups share a run number, so it may end several times. */
  endedAt: Ms;
  hasFailed: boolean;
}

export class CommandOutcomes {
  /** The times at which the failed commands were typed. */
  readonly failed = new Set<Ms>();
  private readonly terminals = new Map<string, TerminalLog>();
  private readonly scripts = new Map<number, ScriptLog>();

  handleEntry(entry: TraceEntry): void {
    const { at, record: fields } = entry;
    const record = recordOf(entry);
    if (record?.type === 'input') this.terminal(record.on.terminal).typedAt = at;
    else if (record?.type === 'prompt') {
      const log = this.terminal(record.terminal);
      log.isAtPrompt = record.isAtPrompt;
      if (!record.isAtPrompt) return;
      if (record.isClosed) log.interrupt();
      if (log.typedAt !== undefined && record.last.status !== 0) this.failed.add(log.typedAt);
      log.typedAt = undefined;
      log.hasBeenRemote = false;
    } else if (fields.type === 'terminal') {
      const { isEcho = false } = (fields['source'] ?? {}) as { readonly isEcho?: boolean };
      this.terminal(String(fields['terminal'])).show(at, String(fields['text']), isEcho);
    } else if (fields.type === 'screen') {
      const { terminal, event } = fields as ScreenRecord;
      const log = this.terminal(terminal);
      if (event.is === 'remote-prompt') [log.remotePrompt, log.hasBeenRemote] = [event.text, true];
      if (event.is === 'remote-line') log.remotePrompt = undefined;
    } else if (fields.type === 'output') {
      this.script(Number(fields['run'])).output.write(String(fields['text']));
    } else if (fields.type === 'ran') {
      const log = this.script(Number(fields['run']));
      log.endedAt = at;
      log.hasFailed ||= fields['code'] !== 0;
    }
  }

  /** Returns the outcome of each line and script of a history that has been played up to `now`. */
  of(entries: readonly TimelineEntry[], now: Ms): CommandOutcome[] {
    const outcomes: CommandOutcome[] = [];
    // From the end, each line takes the sections since it was typed. Pasted lines have several.
    const untaken = new Map<string, Section[]>();
    for (const { at, input } of inputsOf(entries).toReversed()) {
      if (at > now) continue;
      if (input.type === 'script') {
        const { output, endedAt, hasFailed } = this.script(input.run);
        const isRunning = endedAt < at;
        const isCompared = !isRunning && input.run > 0;
        outcomes.push({
          at,
          input,
          hasFailed,
          isRunning,
          output: isCompared ? OutputDigest.of([output]) : '',
        });
      } else if (input.type === 'line') {
        const log = this.terminal(input.terminal);
        const isRunning = !untaken.has(input.terminal) && !log.isWaiting;
        const isUnread = isRunning && !log.hasBeenRemote && at > (log.typedAt ?? at);
        const sections = untaken.get(input.terminal) ?? [...log.sections];
        untaken.set(input.terminal, sections);
        const own = sections.splice(sections.findLastIndex((each) => each.at < at) + 1);
        const isCompared = !isRunning && !own.some(({ isInterrupted }) => isInterrupted);
        const output = isCompared ? OutputDigest.of(own.map((each) => each.output)) : '';
        outcomes.push({ at, input, hasFailed: this.failed.has(at), isRunning, isUnread, output });
      }
    }
    return outcomes.toReversed();
  }

  private terminal(name: string): TerminalLog {
    const log = this.terminals.get(name) ?? new TerminalLog();
    this.terminals.set(name, log);
    return log;
  }

  private script(run: number): ScriptLog {
    const log = this.scripts.get(run) ?? {
      output: new OutputDigest(),
      endedAt: -1,
      hasFailed: false,
    };
    this.scripts.set(run, log);
    return log;
  }
}
