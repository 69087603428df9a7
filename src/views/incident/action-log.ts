/** Lists the learner's actions, and tells changes from commands that only look. */
import type { TraceEntry } from '../../kernel/index.ts';
import { isReadOnlyCommand } from '../../lesson/goals/read-only-commands.ts';
import { isLearnerUser } from '../../lib/learner-user.ts';
import { recordOf } from '../../trace/records.ts';
import { tickOf } from '../observer/ticks.ts';
import type { IncidentAction } from './report.ts';

/** Matches commands that change a machine. Unlike a write to the API, their effects name no user. */
const machineChange =
  /\b(systemctl (--\S+ )*((re)?start|stop|enable|disable)|power (on|off|cycle|reset)|iptables\b.* -[ADFIP]|sysctl -w|ip \w+ (set|add|del)|tc qdisc (add|del)|crictl (stop|rm)p?|reboot|swapoff|modprobe)\b|\b(ssh|exec|sudo)\b.*\b(sed -i|rm|mv|cp|tee|p?kill|chmod|chown)\s/;

interface LoggedAction extends IncidentAction {
  isChange: boolean;
}

export class ActionLog {
  readonly actions: LoggedAction[] = [];
  /** The running command of each terminal, oldest first. */
  private readonly running = new Map<string, LoggedAction>();

  take(entry: TraceEntry): void {
    const record = recordOf(entry);
    if (record?.type === 'write') {
      if (isLearnerUser(record.user)) this.markChange();
      return;
    }
    if (record?.type === 'prompt' && record.isAtPrompt) this.running.delete(record.terminal);
    const tick = tickOf(entry, 0, undefined);
    if (tick === undefined || tick.what.trim() === '') return;
    const { at, what: text, kind } = tick;
    // A command such as ipmitool also causes a fault.
    if (
      kind === 'fault' &&
      [...this.running.values()].some((each) => /\bipmitool\b/.test(each.text))
    )
      return;
    const action = { at, text, isChange: kind === 'fault' || machineChange.test(text) };
    this.actions.push(action);
    if (record?.type === 'input') this.running.set(record.on.terminal, action);
  }

  /** Attributes a write to the newest running command that does more than watch. */
  private markChange(): void {
    const commands = [...this.running.values()];
    const writer =
      commands.findLast(({ text }) => !isReadOnlyCommand(text.replace(/^k /, 'kubectl '))) ??
      commands.at(-1);
    if (writer !== undefined) writer.isChange = true;
  }
}
