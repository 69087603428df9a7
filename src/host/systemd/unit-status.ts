/** The output of `systemctl status`, in the layout of systemd 255. */
import { journalText } from './journal-format.ts';
import type { Service } from './service.ts';
import type { Systemd } from './systemd-manager.ts';
import { relativeTime, statusTime } from './systemd-text.ts';

/** Returns `enabled`, `disabled` or `masked`. */
export function enabledState(service: Service): string {
  if (service.unit.source?.isMasked) return 'masked';
  return service.isEnabled ? 'enabled' : 'disabled';
}

/** Formats the drop-ins, grouped by folder. */
function dropInLines(paths: readonly string[]): string[] {
  const folders = new Map<string, string[]>();
  for (const path of paths) {
    const slash = path.lastIndexOf('/');
    const folder = path.slice(0, slash);
    folders.set(folder, [...(folders.get(folder) ?? []), path.slice(slash + 1)]);
  }
  return [...folders].flatMap(([folder, names], i) => [
    `${i === 0 ? '    Drop-In: ' : '             '}${folder}`,
    `             └─${names.join(', ')}`,
  ]);
}

/** Returns systemd's result word for a failed last run. */
export function resultOf({ lastExit, result }: Service): string | undefined {
  if (result !== undefined) return result;
  // These signals count as a clean exit.
  if (/signal=(HUP|INT|PIPE|TERM)/.test(lastExit?.text ?? '')) return undefined;
  if (lastExit?.text.includes('killed')) return 'signal';
  return lastExit?.code === 0 ? undefined : 'exit-code';
}

/** Formats the status of a service. */
export function statusText(systemd: Systemd, service: Service, lineCount = 10): string {
  const { unit, state } = service;
  const { machine } = systemd;
  const isRunning = service.process?.isRunning ?? false;
  const dot =
    state === 'active' ? '●' : state === 'failed' ? '×' : state === 'activating' ? '●' : '○';
  const result = resultOf(service);
  const what = {
    active: service.isActiveExited ? 'active (exited)' : 'active (running)',
    inactive: 'inactive (dead)',
    failed: `failed (Result: ${result})`,
    activating: `activating (auto-restart)${result === undefined ? '' : ` (Result: ${result})`}`,
    deactivating: 'deactivating (stop-sigterm)',
  }[state];
  const enabled = enabledState(service);
  const path = unit.source?.path ?? `/usr/lib/systemd/system/${service.fullName}`;
  // Red Hat's presets disable every service except those that the installer adds.
  const isPresetDisabled =
    machine.files.stat('/etc/redhat-release') && !/^(sshd|firewalld)$/.test(unit.name);
  const preset = isPresetDisabled ? 'disabled' : 'enabled';
  const loaded = unit.source?.isMasked
    ? `masked (Reason: Unit ${service.fullName} is masked.)`
    : `loaded (${path}; ${enabled}; preset: ${preset})`;
  const lines = [
    `${dot} ${service.fullName} - ${unit.description}`,
    `     Loaded: ${loaded}`,
    ...dropInLines(unit.source?.dropIns ?? []),
    `     Active: ${what} since ${statusTime(service.changedAt)}; ` +
      `${relativeTime(machine.site.clock - service.changedAt)} ago`,
    ...(unit.documentation ?? []).map(
      (page, i) => `${i === 0 ? '       Docs:' : '            '} ${page}`,
    ),
  ];
  if (!isRunning && service.lastExit !== undefined) {
    lines.push(
      `    Process: ${service.lastPid} ExecStart=${unit.args.join(' ')} ${service.lastExit.text}`,
      `   Main PID: ${service.lastPid} ${service.lastExit.text}`,
    );
  }
  if (isRunning) {
    lines.push(
      `   Main PID: ${service.lastPid} (${service.process?.program.name})`,
      `     CGroup: /system.slice/${service.fullName}`,
      `             └─${service.lastPid} ${service.process?.args.join(' ')}`,
    );
  }
  const journal = service.journal
    .slice(-lineCount || Infinity)
    .map((line) => journalText(machine, line));
  return [...lines, ...(journal.length === 0 ? [] : ['', ...journal])].join('\n') + '\n';
}
