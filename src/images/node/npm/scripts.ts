/** Runs the scripts of a package.json. */
import { defaultPath, type OutputSink, type Process, take } from '../../../host/index.ts';
import { findExecutable } from '../../../host/runtime/executables.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { StartError } from '../../entry-point.ts';
import { limitError, npmError } from './errors.ts';
import { packageIdOf, type Project, stringsOf } from './project.ts';

/** Ends a script that starts itself, such as `"start": "npm start"`. */
const maxNesting = 16;

const quote = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

/** `npm run NAME ARGUMENTS`, with the scripts before and after that one. */
export function* run(project: Project, [name, ...args]: readonly string[]): Coroutine {
  const { settings } = project;
  const manifest = project.requireManifest();
  const scripts = stringsOf(manifest['scripts']);
  if (name === undefined) return listScripts(project, manifest);
  const isDefault = name === 'start' && project.has('server.js');
  const line = scripts.get(name) ?? (isDefault ? 'node server.js' : undefined);
  if (line === undefined) {
    if (settings.isOn('if-present')) return;
    throw npmError([
      `Missing script: "${name}"`,
      '',
      'To see a list of scripts, run:',
      '  npm run',
    ]);
  }
  scripts.set(name, [line, ...args.map(quote)].join(' '));
  const names = settings.isOn('ignore-scripts') ? [name] : [`pre${name}`, name, `post${name}`];
  yield* runScripts(project, { ...manifest, scripts: Object.fromEntries(scripts) }, names);
}

function listScripts(project: Project, manifest: JsonObject): void {
  const id = packageIdOf(manifest) ?? project.folderName;
  const entries = [...stringsOf(manifest['scripts'])].map(
    ([name, line]) => `  ${name}\n    ${line}\n`,
  );
  if (entries.length > 0)
    project.log(`Scripts available in ${id} via \`npm run\`:\n${entries.join('')}`);
}

/** Runs those of the named scripts that exist. The first that fails ends npm. */
export function* runScripts(
  project: Project,
  manifest: JsonObject,
  names: readonly string[],
): Coroutine {
  const { process } = project;
  const [id, fields] = [packageIdOf(manifest), stringsOf(manifest)];
  for (const name of names) {
    const line = stringsOf(manifest['scripts']).get(name);
    if (!line) continue;
    project.log(`\n> ${id === undefined ? '' : `${id} `}${name}\n> ${line}\n\n`);
    const child = startShell(project, line, {
      INIT_CWD: process.cwd,
      npm_lifecycle_event: name,
      npm_lifecycle_script: line,
      npm_package_json: project.pathOf('package.json'),
      npm_package_name: fields.get('name') ?? '',
      npm_package_version: fields.get('version') ?? '',
    });
    yield* waitForScript(project, child, line);
  }
}

const nestingOf = (process: Process | undefined): number =>
  process === undefined ? 0 : Number(process.program.name === 'npm') + nestingOf(process.parent);

/** Returns a sink that stays open when the child exits. */
const forChild = (sink: OutputSink): OutputSink => ({
  write: (text) => sink.write(text),
  isFull: () => sink.isFull?.() ?? false,
  isPipe: sink.isPipe,
  end: () => undefined,
});

function startShell(project: Project, line: string, variables: Process['env']): Process {
  const { process, root } = project;
  const { programs = {}, machine, files, env, stdin, tty } = process;
  if (nestingOf(process) > maxNesting)
    throw limitError('limitExceeded', { what: 'npm', limit: `${maxNesting} nested scripts` });
  const path = `${project.pathOf('node_modules/.bin')}:${env['PATH'] ?? defaultPath}`;
  const args = ['sh', '-c', line];
  // Debian's shell stays between npm and the program, and passes no signal on. BusyBox's does not stay.
  const stays = files.stat('/etc/debian_version') !== undefined;
  const found = findExecutable(
    programs,
    machine.programs,
    files,
    stays ? ['sh'] : args,
    path,
    root,
  );
  if (typeof found === 'string') throw npmError(['code ENOENT', 'syscall spawn sh'], 254);
  return machine.spawn({
    program: found.program,
    args: stays ? args : found.args,
    parent: process,
    cwd: root,
    env: { ...env, ...variables, PATH: path, PWD: root },
    stdin,
    stdout: forChild(process.stdout),
    stderr: forChild(process.stderr),
    ...(tty && { tty }),
  });
}

function* waitForScript({ process, root }: Project, child: Process, line: string): Coroutine {
  process.trap = (signal) => {
    const isForwarded = signal === 'SIGTERM' || signal === 'SIGINT';
    if (isForwarded) child.kill(signal, process);
    return isForwarded;
  };
  const code = (yield* take(child.exit)) ?? 1;
  process.trap = undefined;
  const signal = child.endedBy;
  // npm sends itself the signal that has ended the script. PID 1 survives that.
  if (signal !== undefined && process.isInit)
    throw npmError([`path ${root}`, 'command failed', `signal ${signal}`, `command sh -c ${line}`]);
  if (code !== 0) throw new StartError('', code);
}
