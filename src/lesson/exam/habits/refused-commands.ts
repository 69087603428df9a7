/** Finds a change that was refused for lack of `sudo`, and never repeated with it. */
import { ordinaryUser } from '../ordinary-user.ts';
import { type LoggedCommand, targetOf } from './command-log.ts';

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
const wordsOf = ({ text }: LoggedCommand): string[] =>
  (text.match(/[\w./-]+/g) ?? [])
    .map((word) => word.slice(word.lastIndexOf('/') + 1))
    .filter((word) => !/^(-.*|sudo|.?)$/.test(word));

/** In doubt, a command counts as a repetition: one word in common is enough, and so is `sudo !!`. */
function repeats(later: LoggedCommand, refused: LoggedCommand): boolean {
  if (!isAsRoot(later) || isRefused(later)) return false;
  const words = wordsOf(refused);
  return /[!$*]/.test(later.text) || wordsOf(later).some((word) => words.includes(word));
}

/** @param refusedEditors the commands whose editor was not allowed to save. */
export const unrepeatedRefusal = (
  commands: readonly LoggedCommand[],
  refusedEditors: readonly LoggedCommand[],
): LoggedCommand | undefined =>
  commands.find(
    (command, i) =>
      (refusedEditors.includes(command) || isRefused(command)) &&
      !commands.slice(i + 1).some((later) => repeats(later, command)),
  );
