/**
 * `ufw` (0.36), which Ubuntu comes with and leaves off; when it is on, what it does not allow gets no
 * answer. Simplified: a rule names a port or a source of what comes in, and `iptables` does not list it.
 */
import type { Files, Machine, Program } from '../../../host/index.ts';
import { type Firewall, isInCidr, stackOf } from '../../../host/net/index.ts';
import { coversPort, services } from './firewalld.ts';

const settingsPath = '/etc/ufw/ufw.conf';
const rulesPath = '/etc/ufw/user.rules';
const any = 'Anywhere';

const isEnabled = (files: Files): boolean => /^ENABLED=yes/m.test(files.read(settingsPath) ?? '');

/** Each as `status` shows it: `6443/tcp ALLOW Anywhere`. */
const rulesOf = (files: Files): readonly string[] =>
  (files.read(rulesPath) ?? '').split('\n').filter(Boolean);

const firewallOf =
  (rules: readonly string[]): Firewall =>
  (hook, { src, dport, protocol }) => {
    // flannel's and kube-proxy's own rules let through what is forwarded.
    if (hook === 'FORWARD' || protocol === 'icmp') return 'ACCEPT';
    const first = rules.find((rule) => {
      const [to = '', , from = any] = rule.split(' ');
      return (
        (to === any || coversPort(to, dport, protocol)) && (from === any || isInCidr(src, from))
      );
    });
    return first?.includes(' ALLOW ') ? 'ACCEPT' : 'DROP';
  };

/** By the boot in which its rules were put in force. */
const inForce = new WeakMap<Machine, number>();
const isInForce = (machine: Machine): boolean => inForce.get(machine) === machine.bootedAt;

/** Puts the rules in force where it is enabled: at each boot, too. */
export function startUfw(machine: Machine): void {
  if (!isEnabled(machine.files)) return;
  stackOf({ machine }).filter.setFirewall(firewallOf(rulesOf(machine.files)));
  inForce.set(machine, machine.bootedAt);
}

function stopUfw(machine: Machine): void {
  stackOf({ machine }).filter.setFirewall(undefined);
  inForce.delete(machine);
}

/** What its unit runs: `stop` takes the rules out of force, and leaves it enabled. */
export const ufwInit: Program = {
  name: 'ufw-init',
  *main({ machine, args }) {
    if (args[1] === 'stop') stopUfw(machine);
    else startUfw(machine);
    return 0;
  },
};

/** `allow 6443/tcp`, `deny ssh`, `allow from 10.244.0.0/16 to any port 53`. */
function ruleOf(line: string): string | undefined {
  const [, action, from = any, port, named] =
    /^(allow|deny) (?:from (\d+(?:\.\d+){3}(?:\/\d+)?)(?: to any port (\d+))?|(\S+))$/.exec(line) ??
    [];
  const to = services().get(named?.replace('OpenSSH', 'ssh') ?? '') ?? named ?? port ?? any;
  const isPort = to === any || /^\d+([:,-]\d+)*(\/(tcp|udp))?$/.test(to);
  return action !== undefined && isPort ? `${to} ${action.toUpperCase()} ${from}` : undefined;
}

/** A rule that names no address is kept for IPv6, too. */
const isOfBoth = (rule: string): boolean => rule.endsWith(any);

function status(machine: Machine): string {
  const rules = rulesOf(machine.files);
  if (!isInForce(machine)) return 'Status: inactive';
  const row = (rule: string, mark = '') => {
    const [to = '', action = '', from] = rule.split(' ');
    return `${(to + mark).padEnd(26)} ${action.padEnd(12)}${from}${mark}`;
  };
  const rows = [
    ...['To Action From', '-- ------ ----', ...rules].map((rule) => row(rule)),
    ...rules.filter(isOfBoth).map((rule) => row(rule, ' (v6)')),
  ];
  return `Status: active${rows.length > 2 ? `\n\n${rows.join('\n')}\n` : ''}`;
}

/** Does it, and gives what is said; undefined for what it cannot do. */
function obey(machine: Machine, line: string): string | undefined {
  const { files } = machine;
  if (line.startsWith('status')) return status(machine);
  // What guides ask for, and what is so already.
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
  const rule = ruleOf(line.replace(/^delete /, ''));
  if (rule === undefined) return undefined;
  const twice = (text: string) => (isOfBoth(rule) ? `${text}\n${text} (v6)` : text);
  const rules = rulesOf(files);
  if (rules.includes(rule) !== isDeleted) {
    return twice(
      isDeleted ? 'Could not delete non-existent rule' : 'Skipping adding existing rule',
    );
  }
  // A rule takes the place of one that says the opposite.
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
    if (process.identity.uid !== 0) {
      process.printError('ERROR: You need to be root to run this script\n');
      return 1;
    }
    const said = obey(process.machine, line);
    if (said === undefined) {
      process.printError(
        'kubarium: ufw knows status, enable, disable, reload, and [delete] allow|deny PORT or from RANGE\n',
      );
      return 1;
    }
    if (isInForce(process.machine) || /^(enable|reload)$/.test(line)) startUfw(process.machine);
    process.print(`${said}\n`);
    return 0;
  },
};
