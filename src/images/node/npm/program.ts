/** The `npm` command. */
import type { Process, Program } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { catchStartError, StartError } from '../../entry-point.ts';
import { limitError } from './errors.ts';
import { cleanInstall, install, prune, uninstall } from './install.ts';
import { findRoot, Project } from './project.ts';
import { run } from './scripts.ts';
import { Settings } from './settings.ts';
import { cache, config, init, list } from './small-commands.ts';

type Action = (project: Project, operands: readonly string[]) => Coroutine;

const withFirst =
  (action: Action, first: string): Action =>
  (project, operands) =>
    action(project, [first, ...operands]);

const commands: readonly (readonly [names: readonly string[], action: Action, help: string])[] = [
  [['init', 'create'], init, 'create a package.json, with -y'],
  [['install', 'i', 'add'], install, "install the project's dependencies, or add one"],
  [['ci', 'clean-install'], cleanInstall, 'install anew, if the lock file is up to date'],
  [['uninstall', 'remove', 'rm', 'un', 'r'], uninstall, 'remove a dependency'],
  [['prune'], prune, 'remove the packages that are not needed'],
  [['ls', 'list'], list, 'list the dependencies'],
  [['run', 'run-script'], run, 'run a script of package.json, or list them'],
  [['start'], withFirst(run, 'start'), 'run the script "start"'],
  [['stop'], withFirst(run, 'stop'), 'run the script "stop"'],
  [['test', 't'], withFirst(run, 'test'), 'run the script "test"'],
  [['config'], config, 'get or set a setting'],
  [['set'], withFirst(config, 'set'), 'set a setting'],
  [['cache'], cache, 'clean the cache'],
];

export const npmCommandNames: readonly string[] = commands.map(([[name = '']]) => name);

const otherCommands =
  `access adduser audit bugs completion dedupe deprecate diff dist-tag docs doctor
  edit exec explain explore fund get info link login logout org outdated owner pack ping pkg prefix
  profile publish query rebuild repo restart root sbom search show shrinkwrap star stars team token
  unpublish unstar up update upgrade version view whoami why x`.split(/\s+/);

/** The release of npm, by the first major version of Node.js that gets it here. */
const releases = [
  [24, '11.13.0'],
  [22, '10.9.2'],
  [18, '10.8.2'],
  [15, '8.19.4'],
  [0, '6.14.18'],
] as const;

function* main(process: Process, nodeMajor: number): Coroutine<number> {
  const settings = new Settings(process);
  const [name, ...operands] = settings.operands;
  if (settings.isOn('version')) {
    process.print(`${releases.find(([major]) => nodeMajor >= major)?.[1]}\n`);
    return 0;
  }
  const [flag] = settings.otherFlags;
  if (name === undefined && flag !== undefined)
    throw limitError('notSimulated', { what: `"npm ${flag}"` });
  if (name === undefined || name === 'help' || settings.isOn('help')) {
    const lines = commands.map(([[first = ''], , help]) => `npm ${first.padEnd(11)}${help}\n`);
    process.print(`npm <command>\n\nUsage:\n\n${lines.join('')}`);
    return name === undefined ? 1 : 0;
  }
  const [, action] = commands.find(([names]) => names.includes(name)) ?? [];
  if (otherCommands.includes(name)) throw limitError('notSimulated', { what: `"npm ${name}"` });
  if (action === undefined)
    throw new StartError(
      `Unknown command: "${name}"\n\nTo see a list of supported npm commands, run:\n  npm help`,
    );
  if (flag !== undefined) throw limitError('notSimulated', { what: `"npm ${name} ${flag}"` });
  if (settings.isOn('force') && !settings.isSilent)
    process.printError('npm warn using --force Recommended protections disabled.\n');
  const root = action === init ? process.cwd : findRoot(process, settings);
  yield* action(new Project(process, settings, root), operands);
  return 0;
}

export const npmProgram = (nodeVersion: string): Program => ({
  name: 'npm',
  startMs: 150,
  onSigterm: 'default',
  main: (process) => catchStartError(process, main(process, parseInt(nodeVersion, 10))),
});
