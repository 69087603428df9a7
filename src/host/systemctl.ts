/** `systemctl`, with the messages and layout of systemd 252. */
import type { Coroutine } from '../kernel/index.ts';
import { Inbox } from './inbox.ts';
import type { Process } from './process.ts';
import { type Program, select, type Signal, parseSignal, sleep, take } from './program.ts';
import type { Service } from './service.ts';
import { type ShutdownMode, type Systemd, systemdOf } from './systemd-manager.ts';
import { enabledState, statusText } from './unit-status.ts';
import { unitFiles } from './unit-file.ts';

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

/** The options that take a separate value. */
const optionsWithValue: ReadonlySet<string> = new Set([
  '-s',
  '--signal',
  '-t',
  '--type',
  '-n',
  '--lines',
]);

/** Starts, stops and shows units. */
export const systemctl: Program = {
  name: 'systemctl',
  *main(process) {
    const systemd = systemdOf(process.machine);
    if (systemd === undefined) {
      process.printError(notBooted);
      return 1;
    }
    const argv = process.args
      .slice(1)
      .filter((word, i) => !word.startsWith('-') && !optionsWithValue.has(process.args[i] ?? ''));
    const [verb = 'list-units', ...names] = argv;
    if (verb === 'list-units')
      return listUnits(process, systemd, process.args.includes('--failed'));
    if (
      process.identity.uid !== 0 &&
      /^((re)?start|stop|kill|(en|dis)able|(un)?mask|daemon-.*|reboot|poweroff)$/.test(verb)
    ) {
      const what = names.map((name) => ` ${name.replace(/(\.service)?$/, '.service')}`).join('');
      process.printError(`Failed to ${verb}${what}: Interactive authentication required.\n`);
      return 1;
    }
    if (verb === 'daemon-reload' || verb === 'daemon-reexec') {
      yield* sleep(reloadMs);
      systemd.reload();
      return 0;
    }
    if (verb === 'list-unit-files') return listUnitFiles(process, systemd);
    const mode = shutdownVerbs[verb];
    if (mode !== undefined) {
      systemd.shutDown(mode);
      return 0;
    }
    if (!verbs.includes(verb)) {
      process.printError(`Unknown command verb ${verb}.\n`);
      return 1;
    }
    if (names.length === 0) {
      process.printError('Too few arguments.\n');
      return 1;
    }
    if (/^((en|dis)able|(un)?mask)$/.test(verb)) yield* sleep(reloadMs);
    let code = 0;
    for (const name of names) code = (yield* runVerb(process, systemd, verb, name)) || code;
    return code;
  },
};

/** The legacy `service NAME VERB` command. */
export const serviceCommand: Program = {
  name: 'service',
  *main(process) {
    const [, name, verb] = process.args;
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
};

const verbs = [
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
];

/** The verbs that warn if a unit's files have changed since they were loaded. */
const verbsThatWarn: ReadonlySet<string> = new Set(['start', 'stop', 'restart', 'status', 'cat']);

function* runVerb(
  process: Process,
  systemd: Systemd,
  verb: string,
  name: string,
): Coroutine<number> {
  const service = systemd.find(name);
  const full = /\.(service|target|swap|socket|timer)$/.test(name) ? name : `${name}.service`;
  if (verb.endsWith('mask')) return mask(process, systemd, full, verb === 'mask');
  if (service === undefined) return unknownUnit(process, verb, full);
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
      yield* stopService(systemd, service);
      return yield* startService(process, systemd, service);
    case 'reload':
      if (service.unit.canReload) service.process?.kill('SIGHUP');
      return 0;
    case 'kill':
      service.process?.kill(signalOf(process.args));
      return 0;
    case 'enable':
    case 'disable':
      return enable(process, service, verb === 'enable', systemd);
    case 'is-active':
      process.print(`${service.state}\n`);
      return service.state === 'active' ? 0 : 3;
    case 'is-failed':
      process.print(`${service.state}\n`);
      return service.state === 'failed' ? 0 : 1;
    case 'is-enabled':
      process.print(`${enabledState(service)}\n`);
      return service.isEnabled ? 0 : 1;
    case 'status':
      process.print(statusText(systemd, service));
      return service.state === 'active' ? 0 : 3;
    default:
      return 0;
  }
}

/** Parses the signal from `-s KILL`, `--signal=SIGKILL` or `-9`. */
function signalOf(args: readonly string[]): Signal {
  const at = args.findIndex((word) => /^(-s|--signal)$/.test(word));
  const joined = args.find((word) => /^(--signal=|-s[A-Z\d]|-\d)/.test(word));
  const name = at >= 0 ? args[at + 1] : joined?.replace(/^(--signal=|-s?)/, '');
  return parseSignal(name) ?? 'SIGTERM';
}

function unknownUnit(process: Process, verb: string, full: string): number {
  switch (verb) {
    case 'status':
      process.printError(`Unit ${full} could not be found.\n`);
      return 4;
    case 'is-active':
    case 'is-failed':
      process.print('inactive\n');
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
  if (isAwaited ? own.exitCode === 0 : service.isActiveExited || own?.isRunning) return 0;
  const why = isAwaited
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
  if (process.args.includes('--now')) {
    if (isEnabled) systemd.start(service);
    else systemd.stop(service, () => undefined);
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

function listUnitFiles(process: Process, systemd: Systemd): number {
  const names = unitFiles(process.machine.files);
  const width = Math.max(9, ...names.map((name) => name.length));
  process.print(`${'UNIT FILE'.padEnd(width)} STATE    PRESET\n`);
  for (const name of names) {
    const service = systemd.find(name);
    if (service === undefined) continue;
    process.print(`${name.padEnd(width)} ${enabledState(service).padEnd(8)} enabled\n`);
  }
  process.print(`\n${names.length} unit files listed.\n`);
  return 0;
}

function listUnits(process: Process, systemd: Systemd, isOfFailed: boolean): number {
  const rows = [...systemd.services.values()]
    .filter(({ state }) => (isOfFailed ? state === 'failed' : state !== 'inactive'))
    .sort((a, b) => (a.unit.name < b.unit.name ? -1 : 1));
  const width = Math.max(4, ...rows.map(({ fullName }) => fullName.length));
  process.print(`  ${'UNIT'.padEnd(width)} LOAD   ACTIVE     SUB     DESCRIPTION\n`);
  for (const { fullName, state, unit, isActiveExited: remains } of rows) {
    const sub = remains
      ? 'exited'
      : state === 'active'
        ? 'running'
        : state === 'failed'
          ? 'failed'
          : 'auto-restart';
    process.print(
      `${state === 'failed' ? '●' : ' '} ${fullName.padEnd(width)} loaded ` +
        `${state.padEnd(10)} ${sub.padEnd(7)} ${unit.description}\n`,
    );
  }
  process.print(`\n${rows.length} loaded units listed.\n`);
  return 0;
}
