/** The output of `systemctl list-units`, `list-unit-files` and `show`. */
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import { refuseNotSimulated } from '../processes/options.ts';
import type { Process } from '../processes/process.ts';
import type { Service } from './service.ts';
import type { Systemd } from './systemd-manager.ts';
import { matchesUnit, statusTime } from './systemd-text.ts';
import { unitFiles } from './unit-file.ts';
import { enabledState, resultOf } from './unit-status.ts';

function subStateOf({ state, isActiveExited }: Service): string {
  if (isActiveExited) return 'exited';
  return {
    active: 'running',
    activating: 'auto-restart',
    deactivating: 'stop-sigterm',
    failed: 'failed',
    inactive: 'dead',
  }[state];
}

/** Whether a unit matches the patterns after the verb, and has one of the states of `--state`. */
function isSelected(
  name: string,
  states: readonly string[],
  { operands, values }: ParsedArgs,
): boolean {
  const patterns = operands.slice(1);
  const wanted = values('state').flatMap((list) => list.split(','));
  return (
    (patterns.length === 0 || patterns.some((pattern) => matchesUnit(name, pattern))) &&
    (wanted.length === 0 || wanted.some((state) => states.includes(state)))
  );
}

export function listUnitFiles(process: Process, systemd: Systemd, words: ParsedArgs): number {
  const rows = unitFiles(process.machine.files)
    .flatMap((name) => systemd.find(name) ?? [])
    .filter((service) => isSelected(service.fullName, [enabledState(service)], words));
  const width = Math.max(9, ...rows.map(({ fullName }) => fullName.length));
  const hasLegend = !words.has('no-legend') && !words.has('q');
  if (hasLegend) process.print(`${'UNIT FILE'.padEnd(width)} STATE    PRESET\n`);
  for (const service of rows)
    process.print(`${service.fullName.padEnd(width)} ${enabledState(service).padEnd(8)} enabled\n`);
  if (hasLegend) process.print(`\n${rows.length} unit files listed.\n`);
  return Number(rows.length === 0);
}

export function listUnits(process: Process, systemd: Systemd, words: ParsedArgs): number {
  const { has } = words;
  const rows = [...systemd.services.values()]
    .filter(({ state }) =>
      has('failed') ? state === 'failed' : has('a') || has('state') || state !== 'inactive',
    )
    .filter((one) => isSelected(one.fullName, ['loaded', one.state, subStateOf(one)], words))
    .sort((a, b) => (a.unit.name < b.unit.name ? -1 : 1));
  const width = Math.max(4, ...rows.map(({ fullName }) => fullName.length));
  const hasLegend = !has('no-legend') && !has('q');
  const mark = (isFailed: boolean) => (has('plain') ? '' : isFailed ? '● ' : '  ');
  if (hasLegend)
    process.print(`${mark(false)}${'UNIT'.padEnd(width)} LOAD   ACTIVE     SUB     DESCRIPTION\n`);
  for (const service of rows) {
    const { fullName, state, unit } = service;
    process.print(
      `${mark(state === 'failed')}${fullName.padEnd(width)} loaded ` +
        `${state.padEnd(10)} ${subStateOf(service).padEnd(7)} ${unit.description}\n`,
    );
  }
  if (hasLegend) process.print(`\n${rows.length} loaded units listed.\n`);
  return 0;
}

/**
 * Prints a service's properties, or those that `-p` names.
 *
 * Simplified (Linux): `systemctl show` has only the most used properties.
 */
export function showProperties(
  process: Process,
  service: Service,
  { has, values }: ParsedArgs,
): number {
  const { unit, fullName, state } = service;
  const properties = {
    Restart: unit.restart,
    MainPID: service.process?.isRunning ? service.lastPid : 0,
    Result: (state !== 'active' && service.lastPid > 0 && resultOf(service)) || 'success',
    NRestarts: service.restarts,
    ExecMainStatus: service.process?.isRunning ? 0 : (service.lastExit?.code ?? 0),
    ExecStart: `{ path=${unit.args[0]} ; argv[]=${unit.args.join(' ')} ; ignore_errors=no }`,
    Environment: Object.entries(unit.env ?? {})
      .map(([name, value]) => (/\s/.test(value) ? `"${name}=${value}"` : `${name}=${value}`))
      .join(' '),
    EnvironmentFiles: (unit.environmentFiles ?? []).map(
      (path) => `${path.replace(/^-/, '')} (ignore_errors=${path.startsWith('-') ? 'yes' : 'no'})`,
    ),
    Id: fullName,
    Description: unit.description,
    LoadState: unit.source?.isMasked ? 'masked' : 'loaded',
    ActiveState: state,
    SubState: subStateOf(service),
    FragmentPath: unit.source?.path ?? '',
    DropInPaths: unit.source?.dropIns.join(' ') ?? '',
    UnitFileState: enabledState(service),
    StateChangeTimestamp: statusTime(service.changedAt),
  };
  const wanted = [...values('p'), ...values('P')].flatMap((list) => list.split(','));
  const other = wanted.find((name) => !Object.hasOwn(properties, name));
  if (other !== undefined) return refuseNotSimulated(process, `the property ${other}`);
  for (const [name, value] of Object.entries(properties)) {
    if (wanted.length > 0 && !wanted.includes(name)) continue;
    for (const one of [value].flat())
      process.print(`${has('value') || has('P') ? '' : `${name}=`}${one}\n`);
  }
  return 0;
}
