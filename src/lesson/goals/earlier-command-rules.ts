/** Guesses from a command's text whether it changes something. Stored marks of releases up to 1.0.0 depend on it. */
import type { TraceEntry } from '../../kernel/index.ts';
import { isLearnerUser } from '../../lib/learner-user.ts';
import { recordOf } from '../../trace/records.ts';

const readOnlyCommand =
  /^(kubectl (--context[= ]\S+ )?(config get-contexts|get|describe|logs|events|explain|top|wait|rollout (status|history))|minikube (status|ip|service list)|git (status|log|diff|show)|ls|cat|curl|sleep|watch)\b/;

/** Read-only commands over ssh. Pipes and redirections are excluded, since they could write. */
const readOnlySshCommand =
  /^ssh \S+ (ls|cat|grep|free|lsmod|hostname$|journalctl|systemctl status|crictl (ps|logs)|kubeadm token list)\b[^>|;&]*$/;

/** Also selects the lines that `lesson check` mutates, so that a lesson that passed still does. */
export const startsReadOnly = (command: string): boolean =>
  readOnlyCommand.test(command) || readOnlySshCommand.test(command);

const lineStartsReadOnly = (line: string): boolean =>
  startsReadOnly(line.replace(/^k /, 'kubectl '));

export const outdatesRequests = (line: string): boolean =>
  /[>|;&]/.test(line) || !lineStartsReadOnly(line);

/** Matches commands that act on another machine or inside a container. */
const remoteCommand =
  /\b(ssh|exec|attach|debug|ipmitool|cell (restart|power)|minikube (start|stop|delete))\b/;
const remoteChange = /^(power|cable|unit|daemon|container|inventory)$/;

/** Counts the actions for `history.max`. */
export class EarlierActionCount {
  actions = 0;
  private commands: { readonly terminal: string; readonly line: string; isCounted?: true }[] = [];

  handleEntry(entry: TraceEntry): void {
    const record = recordOf(entry);
    if (record === undefined) return;
    if (record.type === 'input') this.commands.push({ ...record.on, line: record.what });
    else if (record.type === 'prompt' && record.isAtPrompt)
      this.commands = this.commands.filter(({ terminal }) => terminal !== record.terminal);
    else if (record.type === 'fault') this.actions += 1;
    const running =
      this.commands.findLast(({ line }) => !lineStartsReadOnly(line)) ?? this.commands.at(-1);
    const isChange =
      record.type === 'write'
        ? isLearnerUser(record.user)
        : remoteChange.test(record.type) && remoteCommand.test(running?.line ?? '');
    if (!isChange || running?.isCounted) return;
    if (running !== undefined) running.isCounted = true;
    this.actions += 1;
  }
}
