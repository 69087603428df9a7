/** The `containerd` program. The machine's runtime is available while it runs. */
import type { GivenSetting } from '../../../lib/settings.ts';
import { printToml } from '../../../lib/toml/print.ts';
import {
  type UrfaveArgs,
  describeUrfaveFlags,
  parseUrfaveFlags,
} from '../../../lib/flags/urfave-flags.ts';
import { normalizePath } from '../../files/files.ts';
import { reportNotSimulated } from '../../notes/not-simulated.ts';
import type { Process } from '../../processes/process.ts';
import type { Daemon, Program } from '../../processes/program.ts';
import { runtimeOf } from '../runtime.ts';
import type { ContainerdConfig } from './config.ts';
import { defaultConfig } from './defaults.ts';
import { logRecord } from './log.ts';
import { containerdConfigPath, readContainerdConfig } from './read-config.ts';
import { containerdRelease, earlierContainerd, revisionOf } from './releases.ts';
import {
  containerdEnvironment,
  containerdFlags,
  containerdSettings,
  earlierContainerdSettings,
} from './settings.ts';

const spec = { flags: 'config,c= log-level,l= address,a= root= state= version,v' };

export const containerd: Program = {
  name: 'containerd',
  start: (process) => (process.args.length > 1 ? runCommand(process) : serve(process)),
};

const releaseOf = ({ program }: Process): string => program.release ?? containerdRelease;

/** Prints a text, or an error, and exits. */
function finish(process: Process, text: string, code = 0): Daemon {
  if (code === 0) process.print(text);
  else process.printError(`containerd: ${text}\n`);
  process.after(0, {});
  return { receive: () => process.end(code) };
}

function serve(process: Process, path = containerdConfigPath): Daemon {
  const config = readContainerdConfig(process.files, releaseOf(process), path);
  if (typeof config === 'string') return finish(process, config, 1);
  const runtime = runtimeOf(process.machine);
  if (runtime === undefined) return finish(process, 'this machine is not a node in Kubarium', 1);
  if (runtime.isUp) {
    // The running containerd holds the lock of the database.
    logRecord(process, 'level=warning msg="waiting for response from boltdb open" plugin=bolt');
    return {};
  }
  if (config.given.length + config.warnings.length > 0) logConfig(process, config);
  const variables = Object.entries(process.env);
  if (variables.length > 0) reportNotSimulated(process, containerdEnvironment, variables);
  return runtime.start(process, config);
}

function logConfig(process: Process, { warnings, pluginErrors, given }: ContainerdConfig): void {
  const isEarlier = releaseOf(process) === earlierContainerd;
  for (const warning of warnings) logRecord(process, warning);
  for (const [id, message] of pluginErrors) {
    const error = `error=${JSON.stringify(message)}`;
    const type = id.slice(0, id.lastIndexOf('.'));
    logRecord(
      process,
      isEarlier
        ? `level=warning msg="failed to load plugin ${id}" ${error}`
        : `level=warning msg="failed to load plugin" ${error} id=${id} type=${type}`,
    );
  }
  reportNotSimulated(process, isEarlier ? earlierContainerdSettings : containerdSettings, given);
}

function runCommand(process: Process): Daemon {
  const flags = parseUrfaveFlags(process.args.slice(1), spec);
  if (typeof flags === 'string') return finish(process, flags, 1);
  const release = releaseOf(process);
  if (flags.has('version'))
    return finish(process, `containerd containerd.io v${release} ${revisionOf(release)}\n`);
  const [verb] = flags.operands;
  if (flags.has('help') || verb === 'help') {
    const usage = 'containerd [global options] [config default|dump|migrate]';
    return finish(process, `USAGE:\n   ${usage}\n\nGLOBAL ${describeUrfaveFlags(spec)}`);
  }
  const path = normalizePath(flags.value('config') ?? containerdConfigPath, process.cwd);
  if (verb === 'config') return printConfig(process, flags, path);
  if (verb === 'publish' || verb === 'oci-hook')
    return finish(process, `${verb} is not simulated in Kubarium`, 1);
  if (flags.has('config') && process.files.read(path) === undefined)
    return finish(process, `open ${path}: no such file or directory`, 1);
  const level = flags.value('log-level') ?? 'info';
  if (!/^(trace|debug|info|warn(ing)?|error|fatal|panic)$/i.test(level))
    return finish(process, `not a valid logrus Level: "${level}"`, 1);
  const given = ['log-level', 'address', 'root', 'state'].flatMap((name) =>
    flags.values(name).map((value): GivenSetting => [name, value]),
  );
  reportNotSimulated(process, containerdFlags, given);
  return serve(process, path);
}

/** `containerd config default`, `dump` and `migrate`. */
function printConfig(process: Process, { operands }: UrfaveArgs, path: string): Daemon {
  const release = releaseOf(process);
  const library = release === earlierContainerd ? 1 : 2;
  const verbs = library === 1 ? ['default', 'dump'] : ['default', 'dump', 'migrate'];
  const [, verb = '--help'] = operands;
  if (/^(-h|--help|help)$/.test(verb))
    return finish(process, `USAGE:\n   containerd config ${verbs.join('|')}\n`);
  if (!verbs.includes(verb)) return finish(process, `No help topic for '${verb}'`, 3);
  if (verb === 'default') return finish(process, printToml(defaultConfig(release), library));
  const config = readContainerdConfig(process.files, release, path);
  if (typeof config === 'string') return finish(process, config, 1);
  for (const warning of config.warnings) logRecord(process, warning);
  return finish(process, printToml(config.dump(), library));
}
