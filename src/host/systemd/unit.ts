/** The definition of a systemd service, read from its files or provided by the world. */
import { type GivenSetting, withoutSimulated } from '../../lib/settings.ts';
import type { Files } from '../files/files.ts';
import { defaultPath } from '../processes/login.ts';
import type { Machine } from '../machine.ts';
import type { Program } from '../processes/program.ts';
import { findExecutable } from '../runtime/executables.ts';
import {
  expandWords,
  findUnit,
  readEnvironmentFile,
  readSettings,
  readVariables,
  timeSpan,
  type UnitSource,
  unitWords,
} from './unit-file.ts';
import { unitSettings } from './unit-settings.ts';

/** The `Restart=` policy. */
export type RestartPolicy = 'always' | 'on-failure' | 'on-success' | 'on-abnormal' | 'no';

/** A service unit's settings. Times are in seconds. */
export interface Unit {
  /** The name without `.service`. */
  readonly name: string;
  readonly description: string;
  readonly documentation?: readonly string[];
  /** The program to run. By default, `args[0]` is looked up on the disk. */
  readonly program?: Program;
  /** The words of ExecStart, before expansion. */
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The EnvironmentFile paths. A leading `-` means that the file may be missing. */
  readonly environmentFiles?: readonly string[];
  /** Units that are started before it. */
  readonly wants?: readonly string[];
  /** Whether it has an ExecReload, which is assumed to send SIGHUP. */
  readonly canReload?: boolean;
  /** `Type=oneshot`: `systemctl start` waits until the process exits. */
  readonly isOneshot?: boolean;
  /** `Type=notify`: `systemctl start` fails if the process exits before it is ready. */
  readonly isNotifying?: boolean;
  /** Whether it stays active after a clean exit. Stopping it then runs its ExecStop. */
  readonly remainsAfterExit?: boolean;
  readonly stopArgs?: readonly string[];
  /** The words of ExecReload, which is run only after such an exit. */
  readonly reloadArgs?: readonly string[];
  readonly restart: RestartPolicy;
  readonly restartSec: number;
  /** After `burst` automatic restarts within this time, it is not restarted again. */
  readonly startLimit?: { readonly burst: number; readonly withinMs: number };
  /** For a unit without files, whether it starts at boot. */
  readonly isEnabled?: boolean;
  readonly source?: UnitSource;
  /** The settings in its files that have no effect. */
  readonly ignored?: readonly GivenSetting[];
}

/** Upstream's DefaultRestartUSec, DefaultStartLimitIntervalSec and DefaultStartLimitBurst. */
const restartMs = 100;
const startLimit = { burst: 5, withinMs: 10_000 };

/** Whether this is containerd's preparation, whose module is always available. */
const loadsOverlay = ([name, value]: GivenSetting): boolean =>
  name === 'ExecStartPre' && value.endsWith('modprobe overlay');

/** Reads a unit's files. Returns undefined if there are none. */
export function loadUnit(files: Files, name: string): Unit | undefined {
  const source = findUnit(files, `${name}.service`);
  if (source === undefined) return undefined;
  const settings = readSettings(files, source);
  const all = (key: string) => settings.get(key) ?? [];
  const last = (...keys: string[]) => keys.map((key) => all(key).at(-1)).find(Boolean);
  const limited = last('Unit.StartLimitIntervalSec', 'Service.StartLimitInterval');
  const burst = last('Unit.StartLimitBurst', 'Service.StartLimitBurst');
  const given = [...settings].flatMap(([key, values]) =>
    values.map((value): GivenSetting => [key.slice(key.indexOf('.') + 1), value]),
  );
  return {
    name,
    source,
    ignored: withoutSimulated(
      unitSettings,
      given.filter((one) => !loadsOverlay(one)),
    ),
    description: last('Unit.Description') ?? `${name}.service`,
    documentation: all('Unit.Documentation').flatMap(unitWords),
    args: unitWords((last('Service.ExecStart') ?? '').replace(/^[-@:+!]+/, '')),
    env: Object.fromEntries(readVariables(all('Service.Environment').flatMap(unitWords))),
    wants: [...all('Unit.Wants'), ...all('Unit.Requires')]
      .flatMap(unitWords)
      .filter((other) => other.endsWith('.service')),
    environmentFiles: all('Service.EnvironmentFile'),
    canReload: last('Service.ExecReload') !== undefined,
    isOneshot: last('Service.Type') === 'oneshot',
    isNotifying: last('Service.Type') === 'notify',
    remainsAfterExit: /^(yes|true|on|1)$/.test(last('Service.RemainAfterExit') ?? ''),
    stopArgs: unitWords(last('Service.ExecStop') ?? ''),
    reloadArgs: unitWords((last('Service.ExecReload') ?? '').replace(/^-/, '')),
    restart: (last('Service.Restart') ?? 'no') as RestartPolicy,
    restartSec: timeSpan(last('Service.RestartSec'), restartMs) / 1_000,
    startLimit: {
      burst: Number(burst ?? startLimit.burst),
      withinMs: timeSpan(limited, startLimit.withinMs),
    },
  };
}

/** The resolved command that starts a unit. */
export interface StartCommand {
  readonly program: Program;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>> | undefined;
  /** A warning that systemd's child logs before it executes the program. */
  readonly warning?: string;
}

/**
 * Resolves a unit's command. Returns the path of a missing environment file instead, if there is
 * one.
 */
export function resolveStartCommand(machine: Machine, unit: Unit): StartCommand | string {
  const { args, env, program } = unit;
  if (program !== undefined) return { program, args, env };
  const { files } = machine;
  const variables = new Map(Object.entries(env ?? {}));
  for (const line of unit.environmentFiles ?? []) {
    const path = line.replace(/^-/, '');
    const text = files.read(path);
    if (text === undefined && path === line) return path;
    for (const [name, value] of readEnvironmentFile(text ?? '')) variables.set(name, value);
  }
  const { words, unset } = expandWords(args, variables);
  const found = findExecutable({}, machine.programs, files, words, defaultPath, '/');
  const warning =
    unset.length === 0
      ? ''
      : `${unit.name}.service: Referenced but unset environment variable evaluates to an empty ` +
        `string: ${unset.join(', ')}`;
  const start = typeof found === 'string' ? failedExec(unit, words[0] ?? '', found) : found;
  return {
    ...start,
    env: Object.fromEntries(variables),
    ...(warning === '' ? {} : { warning }),
  };
}

/** Returns a stand-in for systemd's child when exec fails: it logs the error and exits with 203. */
function failedExec(
  { name }: Unit,
  path: string,
  problem: string,
): Pick<StartCommand, 'program' | 'args'> {
  const why = problem.endsWith('permission denied')
    ? 'Permission denied'
    : 'No such file or directory';
  const short = path.slice(path.lastIndexOf('/') + 1);
  return {
    args: [path],
    program: {
      name: `(${short})`,
      *main(process) {
        process.printError(
          `${name}.service: Unable to locate executable '${path}': ${why}\n` +
            `${name}.service: Failed at step EXEC spawning ${path}: ${why}\n`,
        );
        return 203;
      },
    },
  };
}
