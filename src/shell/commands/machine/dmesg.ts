/** `dmesg` of util-linux 2.39. */
import { Inbox, type Process, type Program, take } from '../../../host/index.ts';
import type { KernelLine } from '../../../host/kernel-facts/kernel-log.ts';
import { readParameter } from '../../../host/net/parameters.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import { claimRoot, claimRootIfStrict } from '../../../host/permissions/privileges.ts';
import { command, failWith, type ParsedArgs } from '../../command.ts';
import { formatDate } from '../date-format.ts';
import { isGnu } from '../gnu.ts';

const levels = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug'];

/** Whether a process has CAP_SYSLOG. Of the containers, only a privileged one has it by default. */
const hasSyslogCapability = (process: Process): boolean =>
  process.container === undefined ? claimRootIfStrict(process) : claimRoot(process, 'SYSLOG');

function formatLine({ machine }: Process, { has }: ParsedArgs, line: KernelLine): string {
  const stamp = has('T')
    ? formatDate(line.time, '%a %b %e %H:%M:%S %Y')
    : ((line.now - machine.bootedAt) / 1000).toFixed(6).padStart(12);
  const level = has('x') ? `kern  :${levels[line.priority]?.padEnd(6)}: ` : '';
  return `${level}${has('t') ? '' : `[${stamp}] `}${line.text}\n`;
}

export const dmesg: Program = command(
  'dmesg',
  {
    simulated: 'C,clear c,read-clear l,level= T,ctime t,notime W,follow-new w,follow x,decode',
    noEffect: 'k,kernel L,color=? P,nopager',
    noted: 'e,reltime H,human',
  },
  function* (process, words) {
    const { has, value } = words;
    const { machine } = process;
    const { kernelLog } = machine;
    const wanted = value('l')?.split(',') ?? levels;
    const unknown = wanted.find((name) => !levels.includes(name.replace(/\+$/, '')));
    if (unknown !== undefined) return failWith(process, `unknown level '${unknown}'`);
    const clears = has('C') || has('c');
    const isOpen = readParameter({ machine, net: machine.net }, 'kernel.dmesg_restrict') === '0';
    if ((clears || !isOpen) && !hasSyslogCapability(process)) {
      const action = isGnu(process)
        ? `${has('C') ? 'clear' : 'read'} kernel buffer failed`
        : 'klogctl';
      return failWith(process, `${action}: Operation not permitted`);
    }
    showNote(process, 'kernelLog');
    const print = (line: KernelLine): void => {
      // `err+` also selects the more severe levels.
      const isSelected = (name: string): boolean =>
        name.endsWith('+')
          ? line.priority <= levels.indexOf(name.slice(0, -1))
          : name === levels[line.priority];
      if (wanted.some(isSelected)) process.print(formatLine(process, words, line));
    };
    if (!has('C') && !has('W')) for (const line of kernelLog.buffer.slice()) print(line);
    if (clears) kernelLog.clearBuffer();
    if (!has('w') && !has('W')) return 0;
    const added = new Inbox<KernelLine>();
    const follow = (line: KernelLine): void => added.push(line);
    kernelLog.followers.add(follow);
    process.onExit(() => kernelLog.followers.delete(follow));
    for (let line = yield* take(added); line; line = yield* take(added)) print(line);
    return 0;
  },
);
