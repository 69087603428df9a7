/**
 * `ufw` (0.36), which Ubuntu installs disabled. When enabled, it drops traffic that it does not
 * allow.
 *
 * Simplified (Firewalls and SELinux): A `ufw` rule can match only the port or source of incoming
 * traffic. `iptables` does not list these rules.
 */
import type { Files, Machine, Program } from '../../../host/index.ts';
import { type Firewall, isInCidr, stackOf } from '../../../host/net/index.ts';
import { coversPort, firewalldServices } from './firewalld.ts';
import { command } from '../../command.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';

const settingsPath = '/etc/ufw/ufw.conf';
const rulesPath = '/etc/ufw/user.rules';
const any = 'Anywhere';

const isEnabled = (files: Files): boolean => /^ENABLED=yes/m.test(files.read(settingsPath) ?? '');

/** Returns the rules as `status` shows them: `6443/tcp ALLOW Anywhere`. */
const rulesOf = (files: Files): readonly string[] =>
  (files.read(rulesPath) ?? '').split('\n').filter(Boolean);

const firewallOf =
  (rules: readonly string[]): Firewall =>
  (hook, { src, dport, protocol }) => {
    // The rules of flannel and kube-proxy accept forwarded packets.
    if (hook === 'FORWARD' || protocol === 'icmp') return 'ACCEPT';
    const first = rules.find((rule) => {
      const [to = '', , from = any] = rule.split(' ');
      return (
        (to === any || coversPort(to, dport, protocol)) && (from === any || isInCidr(src, from))
      );
    });
    return first?.includes(' ALLOW ') ? 'ACCEPT' : 'DROP';
  };

/** For each machine, the boot time at which its rules were activated. */
const activatedAt = new WeakMap<Machine, number>();
const isActive = (machine: Machine): boolean => activatedAt.get(machine) === machine.bootedAt;

/** Activates the rules if ufw is enabled. Also runs at each boot. */
export function startUfw(machine: Machine): void {
  if (!isEnabled(machine.files)) return;
  stackOf({ machine }).filter.setFirewall(firewallOf(rulesOf(machine.files)));
  activatedAt.set(machine, machine.bootedAt);
}

function stopUfw(machine: Machine): void {
  stackOf({ machine }).filter.setFirewall(undefined);
  activatedAt.delete(machine);
}

/** The program of ufw's unit. `stop` deactivates the rules but leaves ufw enabled. */
export const ufwInit = command(
  'ufw-init',
  { simulated: '' },
  function* ({ machine }, { operands }) {
    if (operands[0] === 'stop') stopUfw(machine);
    else startUfw(machine);
    return 0;
  },
);

/** Parses `allow 6443/tcp`, `deny ssh` or `allow from 10.244.0.0/16 to any port 53`. */
function parseRule(line: string): string | undefined {
  const [, action, from = any, port, named] =
    /^(allow|deny) (?:from (\d+(?:\.\d+){3}(?:\/\d+)?)(?: to any port (\d+))?|(\S+))$/.exec(line) ??
    [];
  const to = firewalldServices.get(named?.replace('OpenSSH', 'ssh') ?? '') ?? named ?? port ?? any;
  const isPort = to === any || /^\d+([:,-]\d+)*(\/(tcp|udp))?$/.test(to);
  return action !== undefined && isPort ? `${to} ${action.toUpperCase()} ${from}` : undefined;
}

/** Whether a rule also applies to IPv6, which it does if it has no address. */
const isDualStack = (rule: string): boolean => rule.endsWith(any);

function status(machine: Machine, style = ''): string {
  const rules = rulesOf(machine.files);
  if (!isActive(machine)) return 'Status: inactive';
  const row = (rule: string, mark = '') => {
    const [to = '', action = '', from] = rule.split(' ');
    const direction = style !== '' && /^(ALLOW|DENY)$/.test(action) ? ' IN' : '';
    return `${(to + mark).padEnd(26)} ${(action + direction).padEnd(12)}${from}${mark}`;
  };
  const rows = [
    ...['To Action From', '-- ------ ----', ...rules].map((rule) => row(rule)),
    ...rules.filter(isDualStack).map((rule) => row(rule, ' (v6)')),
  ].map((line, at) =>
    style !== 'numbered' ? line : `${at < 2 ? '    ' : `[${String(at - 1).padStart(2)}]`} ${line}`,
  );
  const details =
    style === 'verbose'
      ? '\nLogging: on (low)\nDefault: deny (incoming), allow (outgoing), deny (routed)\nNew profiles: skip'
      : '';
  return `Status: active${details}${rows.length > 2 ? `\n\n${rows.join('\n')}\n` : ''}`;
}

const ufwVerbs =
  /^-|^(allow|app|default|delete|deny|disable|enable|help|insert|limit|logging|prepend|reject|reload|reset|route|rule|show|status|version)\b/;

/** Runs a ufw command and returns its output, or undefined if the command is not supported. */
function runUfw(machine: Machine, line: string): string | undefined {
  const { files } = machine;
  if (/^status( verbose| numbered)?$/.test(line)) return status(machine, line.split(' ')[1]);
  // Guides set these policies, which are already in effect.
  const [, policy, direction] =
    /^default (deny(?= in)|allow(?= out| rou)) (incoming|outgoing|routed)$/.exec(line) ?? [];
  if (policy)
    return `Default ${direction} policy changed to '${policy}'\n(be sure to update your rules accordingly)`;
  if (line === 'reload')
    return isEnabled(files) ? 'Firewall reloaded' : 'Firewall not enabled (skipping reload)';
  files.makeDirectory('/etc/ufw');
  if (line === 'enable' || line === 'disable') {
    files.write(settingsPath, `ENABLED=${line === 'enable' ? 'yes' : 'no'}\n`);
    stopUfw(machine);
    return `Firewall ${line === 'enable' ? 'is active' : 'stopped'} and ${line}d on system startup`;
  }
  const isDeleted = line.startsWith('delete ');
  const rule = parseRule(line.replace(/^delete /, ''));
  if (rule === undefined) return undefined;
  const twice = (text: string) => (isDualStack(rule) ? `${text}\n${text} (v6)` : text);
  const rules = rulesOf(files);
  if (rules.includes(rule) !== isDeleted) {
    return twice(
      isDeleted ? 'Could not delete non-existent rule' : 'Skipping adding existing rule',
    );
  }
  // A rule replaces one that differs only in its action.
  const subject = (one: string) => one.replace(/ \w+ /, ' ');
  const others = rules.filter((one) => subject(one) !== subject(rule));
  files.write(rulesPath, `${[...others, ...(isDeleted ? [] : [rule])].join('\n')}\n`);
  return twice(isEnabled(files) ? `Rule ${isDeleted ? 'deleted' : 'added'}` : 'Rules updated');
}

export const ufw: Program = {
  name: 'ufw',
  *main(process) {
    const line = process.args
      .slice(1)
      .filter((word) => word !== '--force')
      .join(' ');
    if (!claimRoot(process)) {
      process.printError('ERROR: You need to be root to run this script\n');
      return 1;
    }
    const output = runUfw(process.machine, line);
    if (output === undefined) {
      process.printError(
        !ufwVerbs.test(line)
          ? 'ERROR: Invalid syntax\n'
          : 'kubarium: this is invalid or not simulated. ufw simulates status, enable, disable, reload, and [delete] allow|deny with a PORT or from RANGE.\n',
      );
      return 1;
    }
    if (isActive(process.machine) || /^(enable|reload)$/.test(line)) startUfw(process.machine);
    process.print(`${output}\n`);
    return 0;
  },
};
