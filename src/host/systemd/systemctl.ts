/** `systemctl`, with the messages and layout of systemd 252. */
import type { Coroutine } from '../../kernel/index.ts';
import { Inbox } from '../processes/inbox.ts';
import type { Process } from '../processes/process.ts';
import { select, parseSignal, sleep, take, isUnsimulatedSignal } from '../processes/program.ts';
import type { Service } from './service.ts';
import { type ShutdownMode, type Systemd, systemdOf } from './systemd-manager.ts';
import { enabledState, statusText } from './unit-status.ts';
import { programWithOptions, refuseNotSimulated } from '../processes/options.ts';
import type { OptionSpec, ParsedArgs } from '../../lib/flags/getopt.ts';
import { listUnitFiles, listUnits, showProperties } from './unit-lists.ts';
import { matchesUnit, versionText } from './systemd-text.ts';
import { isUnsimulatedService, unsimulatedMessage } from '../notes/unsimulated.ts';
import { claimRoot, isJournalReader, isRestricted } from '../permissions/privileges.ts';
import { refuseUnauthorized } from './polkit.ts';

/** The verbs that shut the machine down. */
const shutdownVerbs: Readonly<Record<string, ShutdownMode>> = {
  reboot: 'reboot',
  poweroff: 'off',
  halt: 'off',
};

export const notBooted =
  'System has not been booted with systemd as init system (PID 1). ' +
  "Can't operate.\nFailed to connect to bus: Host is down\n";

/** The time to reload all units. `enable`, `mask` and their opposites also reload. */
const reloadMs = 250;

const options: OptionSpec = {
  simulated: `a,all failed n,lines= no-legend now p,property= P= plain q,quiet s,signal= state= t,type=service
    value version`,
  noEffect: 'l,full no-ask-password no-pager no-wall system',
  noted: 'f,force kill-whom,kill-who= no-block no-reload o,output=',
};

/** The verbs of the real systemctl that are not simulated. */
const otherVerbs: readonly string[] =
  `add-requires add-wants bind cancel clean default edit emergency exit freeze get-default help hibernate
  hybrid-sleep import-environment isolate kexec link list-automounts list-dependencies list-jobs list-machines
  list-paths list-sockets list-timers log-level log-target mount-image preset preset-all rescue revert
  service-log-level service-log-target service-watchdogs set-default set-environment set-property
  show-environment soft-reboot suspend suspend-then-hibernate switch-root thaw unset-environment whoami`.split(
    /\s+/,
  );

/** Starts, stops and shows units. */
export const systemctl = programWithOptions('systemctl', options, function* (process, words) {
  const systemd = systemdOf(process.machine);
  if (words.has('version')) {
    process.print(versionText(process.files));
    return 0;
  }
  if (!/^\d+$/.test(words.value('n') ?? '0')) {
    process.printError(`Failed to parse lines '${words.value('n')}'\n`);
    return 1;
  }
  if (systemd === undefined) {
    process.printError(notBooted);
    return 1;
  }
  const [verb = 'list-units', ...patterns] = words.operands;
  if (verb === 'list-units') return listUnits(process, systemd, words);
  if (verb === 'list-unit-files') return listUnitFiles(process, systemd, words);
  if (otherVerbs.includes(verb)) return refuseNotSimulated(process, verb);
  if (
    /(start|^stop|^kill|able|mask|reload|reexec|^reset-failed|^reboot|^poweroff|^halt)$/.test(
      verb,
    ) &&
    !claimRoot(process)
  ) {
    return refuseUnauthorized(process, verb, patterns);
  }
  if (verb === 'daemon-reload' || verb === 'daemon-reexec') {
    yield* sleep(reloadMs);
    systemd.reload();
    return 0;
  }
  const services = [...systemd.services.values()];
  if (verb === 'is-system-running') {
    const isDegraded = services.some(({ state }) => state === 'failed');
    if (!words.has('q')) process.print(isDegraded ? 'degraded\n' : 'running\n');
    return Number(isDegraded);
  }
  const mode = shutdownVerbs[verb];
  if (mode !== undefined) {
    systemd.shutDown(mode);
    return 0;
  }
  if (!verbs.includes(verb)) {
    process.printError(`Unknown command verb ${verb}.\n`);
    return 1;
  }
  if (patterns.length === 0 && verb !== 'reset-failed') {
    if (verb === 'status' || verb === 'show')
      return refuseNotSimulated(process, `${verb} without a unit`);
    process.printError('Too few arguments.\n');
    return 1;
  }
  const names = (patterns.length === 0 ? ['*'] : patterns).flatMap((pattern) =>
    pattern.includes('*')
      ? services.map(({ fullName }) => fullName).filter((name) => matchesUnit(name, pattern))
      : pattern,
  );
  if (/(able|mask)$/.test(verb)) yield* sleep(reloadMs);
  let code = 0;
  for (const name of names) code = (yield* runVerb(process, systemd, words, name)) || code;
  return code;
});

/** The legacy `service NAME VERB` command. */
export const serviceCommand = programWithOptions(
  'service',
  { simulated: '', stopsAtOperand: true },
  function* (process, { operands: [name, verb] }) {
    if (name === undefined || verb === undefined) {
      process.printError(
        'Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]\n',
      );
      return 1;
    }
    const { machine, stdout, stderr } = process;
    const { exit } = machine.spawn({
      program: systemctl,
      args: ['systemctl', verb, name],
      parent: process,
      stdout,
      stderr,
    });
    return (yield* take(exit)) ?? 1;
  },
);

/** The verbs that take units. */
export const verbs = [
  'start',
  'stop',
  'restart',
  'status',
  'enable',
  'disable',
  'is-active',
  'is-enabled',
  'is-failed',
  'reload',
  'kill',
  'cat',
  'mask',
  'unmask',
  'reset-failed',
  'reenable',
  'show',
  'try-restart',
  'reload-or-restart',
  'try-reload-or-restart',
];

/** The verbs that warn if a unit's files have changed since they were loaded. */
const verbsThatWarn: ReadonlySet<string> = new Set(['start', 'stop', 'restart', 'status', 'cat']);

function* runVerb(
  process: Process,
  systemd: Systemd,
  words: ParsedArgs,
  name: string,
): Coroutine<number> {
  const [verb = ''] = words.operands;
  const report = (text: string) => process.print(words.has('q') ? '' : `${text}\n`);
  const service = systemd.find(name);
  const full = /\.(service|target|swap|socket|timer)$/.test(name) ? name : `${name}.service`;
  if (verb === 'mask' && words.has('now') && service !== undefined)
    yield* stopService(systemd, service);
  if (verb.endsWith('mask')) return mask(process, systemd, full, verb === 'mask');
  if (service === undefined) return unknownUnit(process, verb, full, report);
  if (verbsThatWarn.has(verb) && systemd.isChanged(service)) {
    process.printError(
      `Warning: The unit file, source configuration file or drop-ins of ${full} changed on disk. ` +
        "Run 'systemctl daemon-reload' to reload units.\n",
    );
  }
  if (/^(re)?start$/.test(verb) && service.unit.source?.isMasked === true) {
    process.printError(`Failed to ${verb} ${full}: Unit ${full} is masked.\n`);
    return 1;
  }
  switch (verb) {
    case 'start':
      return yield* startService(process, systemd, service);
    case 'cat':
      return printFiles(process, service);
    case 'reset-failed':
      systemd.resetFailed(service);
      return 0;
    case 'stop':
      yield* stopService(systemd, service);
      return 0;
    case 'restart':
    case 'try-restart':
    case 'reload-or-restart':
    case 'try-reload-or-restart':
      if (verb.startsWith('try') && service.state !== 'active') return 0;
      if (verb.includes('reload') && service.unit.canReload && service.state === 'active')
        return yield* reloadService(process, systemd, service);
      yield* stopService(systemd, service);
      return yield* startService(process, systemd, service);
    case 'reload':
      return yield* reloadService(process, systemd, service);
    case 'kill':
      return killService(process, service, words.value('s') ?? 'TERM');
    case 'show':
      return showProperties(process, service, words);
    case 'reenable':
      enable(process, service, false, systemd);
      return enable(process, service, true, systemd);
    case 'enable':
    case 'disable':
      if (!words.has('q')) enable(process, service, verb === 'enable', systemd);
      else systemd.enable(service, verb === 'enable');
      if (words.has('now') && verb === 'enable' && service.unit.isOneshot)
        return yield* startService(process, systemd, service);
      if (words.has('now') && verb === 'enable') systemd.start(service);
      else if (words.has('now')) systemd.stop(service, () => undefined);
      return 0;
    case 'is-active':
      report(service.state);
      return service.state === 'active' ? 0 : 3;
    case 'is-failed':
      report(service.state);
      return service.state === 'failed' ? 0 : 1;
    case 'is-enabled':
      report(enabledState(service));
      return service.isEnabled ? 0 : 1;
    case 'status':
      const isJournalHidden = isRestricted(process) && !isJournalReader(process);
      process.print(
        statusText(systemd, service, isJournalHidden ? 0 : Number(words.value('n') ?? 10)),
      );
      if (isJournalHidden)
        process.print(
          '\nWarning: some journal files were not opened due to insufficient permissions.\n',
        );
      return service.state === 'active' ? 0 : 3;
    default:
      return 0;
  }
}

function* reloadService(process: Process, systemd: Systemd, service: Service): Coroutine<number> {
  const { unit, fullName, process: own } = service;
  if (!unit.canReload) {
    process.printError(
      `Failed to reload ${fullName}: Job type reload is not applicable for unit ${fullName}.\n`,
    );
    return 3;
  }
  const reloading = service.isActiveExited ? systemd.runReload(service) : undefined;
  if (reloading !== undefined) {
    yield* take(reloading.exit);
    return 0;
  }
  if (!own?.isRunning) {
    process.printError(`${fullName} is not active, cannot reload.\n`);
    return 1;
  }
  own.kill('SIGHUP');
  return 0;
}

function killService(process: Process, service: Service, name: string): number {
  if (isUnsimulatedSignal(name)) return refuseNotSimulated(process, `the signal ${name}`);
  const signal = parseSignal(name);
  if (signal === undefined) process.printError(`Failed to parse signal string '${name}'.\n`);
  else service.process?.kill(signal);
  return Number(signal === undefined);
}

function unknownUnit(
  process: Process,
  verb: string,
  full: string,
  report: (text: string) => void,
): number {
  const activated = /^((?:cri-)?docker)\.socket/.exec(full)?.[1];
  if (activated && process.files.stat(`/usr/lib/systemd/system/${activated}.service`)) {
    process.printError(
      `kubarium: socket units are not simulated. Use ${activated}.service, which opens its socket itself.\n`,
    );
    return 1;
  }
  if (isUnsimulatedService(process.files, full)) {
    process.printError(`${unsimulatedMessage(full)}\n`);
    return 1;
  }
  switch (verb) {
    case 'status':
      process.printError(`Unit ${full} could not be found.\n`);
      return 4;
    case 'is-active':
    case 'is-failed':
      report('inactive');
      return verb === 'is-active' ? 3 : 1;
    case 'is-enabled':
      process.printError(`Failed to get unit file state for ${full}: No such file or directory\n`);
      return 1;
    case 'enable':
    case 'disable':
      process.printError(`Failed to ${verb} unit: Unit file ${full} does not exist.\n`);
      return 1;
    case 'stop':
      process.printError(`Failed to stop ${full}: Unit ${full} not loaded.\n`);
      return 5;
    default:
      process.printError(`Failed to ${verb} ${full}: Unit ${full} not found.\n`);
      return 5;
  }
}

function* stopService(systemd: Systemd, service: Service): Coroutine {
  const inbox = new Inbox<true>();
  systemd.stop(service, () => inbox.push(true));
  yield* select([inbox]);
}

/** Starts a service, and prints an error if that fails. */
function* startService(process: Process, systemd: Systemd, service: Service): Coroutine<number> {
  systemd.start(service);
  const own = service.process;
  const isAwaited = service.unit.isOneshot && own?.isRunning;
  if (isAwaited) yield* select([own.exit]);
  const isStarting = service.unit.isNotifying && own?.isRunning;
  // A daemon that refuses its configuration exits in its second event, before any time passes.
  for (let events = 0; isStarting && own.isRunning && events < 2; events++) yield* sleep(0);
  if (isAwaited ? own.exitCode === 0 : service.isActiveExited || own?.isRunning) return 0;
  const why =
    isAwaited || isStarting
      ? 'the control process exited with error code'
      : 'of unavailable resources or another system error';
  const { fullName } = service;
  process.printError(
    `Job for ${fullName} failed because ${why}.\n` +
      `See "systemctl status ${fullName}" and "journalctl -xeu ${fullName}" for details.\n`,
  );
  return 1;
}

function enable(process: Process, service: Service, isEnabled: boolean, systemd: Systemd): number {
  const { unit, fullName } = service;
  const link = systemd.enable(service, isEnabled);
  if (link !== undefined) {
    process.printError(
      isEnabled
        ? `Created symlink ${link} → ${unit.source?.path ?? `/usr/lib/systemd/system/${fullName}`}.\n`
        : `Removed "${link}".\n`,
    );
  }
  return 0;
}

/** Masks or unmasks a unit. A masked unit is linked to /dev/null and cannot be started. */
function mask(process: Process, systemd: Systemd, fullName: string, isMasked: boolean): number {
  const path = `/etc/systemd/system/${fullName}`;
  if (fullName.endsWith('.service') && !systemd.find(fullName))
    process.printError(`Unit ${fullName} does not exist, proceeding anyway.\n`);
  if ((process.machine.files.follow(path) === '/dev/null') === isMasked) return 0;
  if (isMasked && process.machine.files.entry(path) !== undefined) {
    process.printError(`Failed to mask unit: File '${path}' already exists.\n`);
    return 1;
  }
  if (isMasked) process.machine.files.link(path, '/dev/null');
  else process.machine.files.remove(path);
  process.printError(isMasked ? `Created symlink ${path} → /dev/null.\n` : `Removed "${path}".\n`);
  systemd.reload();
  return 0;
}

/** Prints the unit's files, each headed by its path. */
function printFiles(process: Process, { unit: { source }, fullName }: Service): number {
  if (source === undefined) {
    process.printError(`No files found for ${fullName}.\n`);
    return 1;
  }
  const files = [source.path, ...source.dropIns].map(
    (path) => `# ${path}\n${process.machine.files.read(path) ?? ''}`,
  );
  process.print(files.join('\n'));
  return 0;
}
