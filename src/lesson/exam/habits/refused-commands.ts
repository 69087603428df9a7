/** Finds a change that was refused for lack of `sudo`, and never repeated with it. */
import { ordinaryUser } from '../ordinary-user.ts';
import { type CommandLog, type LoggedCommand, targetOf } from './command-log.ts';

const needsRoot =
  /permission denied(?! \(publickey)|operation not permitted|are you root|authentication required|not running as root|must be (run as )?root|superuser/i;
/** Commands that change a machine. Others only read, or may print the errors of another program. */
const changesMachine =
  /(^(ssh \S+ ['"]?)?|[;&|] *)(cp|mv|rm|ln|mkdir|touch|chmod|chown|(sed|yq) -i|apt(-get|-mark)?|dpkg -i|systemctl (start|stop|restart|enable|disable|daemon-reload)|kubeadm (init|join|reset|upgrade (apply|node)|certs renew)|(\w+=\S+ )?etcd[cu]tl .*(save|restore|remove)|swapoff|modprobe|sysctl|reboot)\b/;
const refusedRedirection = /^(-?bash|tee): (line \d+: )?\/\S+: Permission denied/m;

const isAsRoot = ({ user, text }: LoggedCommand): boolean => user === 'root' || /\bsudo/.test(text);

function isRefused(command: LoggedCommand): boolean {
  const { user, host, text, output } = command;
  if (user !== ordinaryUser && targetOf(command) === host) return false;
  if (/>|\btee\b/.test(text) && refusedRedirection.test(output)) return true;
  return !isAsRoot(command) && changesMachine.test(text) && needsRoot.test(output);
}

/** Returns a command's words without options, and of a path only its last part. */
const wordsOf = (text: string): string[] =>
  (text.match(/[\w./-]+/g) ?? [])
    .map((word) => word.slice(word.lastIndexOf('/') + 1))
    .filter((word) => !/^(-.*|sudo|.?)$/.test(word));

/** In doubt, a line counts as a repetition: one word in common is enough, and so is `sudo !!`. */
const repeats = (line: string, refused: LoggedCommand): boolean =>
  /[!$*]/.test(line) || wordsOf(line).some((word) => wordsOf(refused.text).includes(word));

/** @param refusedEditors the commands whose editor was not allowed to save. */
export const unrepeatedRefusal = (
  { commands, otherLines }: CommandLog,
  refusedEditors: readonly LoggedCommand[],
): LoggedCommand | undefined =>
  commands.find((command, i) => {
    if (!refusedEditors.includes(command) && !isRefused(command)) return false;
    const asRoot = commands.slice(i + 1).filter((later) => isAsRoot(later) && !isRefused(later));
    return ![...asRoot.map(({ text }) => text), ...otherLines].some((line) =>
      repeats(line, command),
    );
  });
