/** Runs the files in /docker-entrypoint-initdb.d against a temporary server. */
import { defaultPath, Inbox, type OutputSink, type Process, take } from '../../host/index.ts';
import { findExecutable } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { StartError } from '../entry-point.ts';

const folder = '/docker-entrypoint-initdb.d';

export interface InitScriptOptions {
  readonly env: Readonly<Record<string, string>>;
  /** Returns the client's command line for an SQL file, which is also its standard input. */
  client(path: string): readonly string[];
  log(text: string): void;
}

/** Throws a `StartError` with the exit code of the first file that fails. */
export function* runInitScripts(process: Process, options: InitScriptOptions): Coroutine {
  const { files } = process;
  for (const name of files.list(folder) ?? []) {
    if (name.startsWith('.')) continue;
    const path = `${folder}/${name}`;
    const log = (verb: string) =>
      options.log(`/usr/local/bin/docker-entrypoint.sh: ${verb} ${path}`);
    if (/\.sql\.(gz|xz|zst|bz2)$/.test(name))
      throw new StartError(`${path}: compressed SQL files are not simulated in Kubarium`);
    if (!/\.(sh|sql)$/.test(name)) {
      log('ignoring');
      continue;
    }
    const isSourced = name.endsWith('.sh') && !files.mayExecute(path);
    log(isSourced ? 'sourcing' : 'running');
    if (files.isUnreadable(path)) throw new StartError(`${path}: Permission denied`);
    const stdin = new Inbox<string>();
    if (name.endsWith('.sql')) stdin.push(files.read(path) ?? '');
    stdin.close();
    const script = isSourced ? ['sh', '-e', path] : [path];
    const args = name.endsWith('.sql') ? options.client(path) : script;
    const code = yield* runChild(process, args, options.env, stdin);
    if (code !== 0) throw new StartError('', code);
  }
}

function* runChild(
  parent: Process,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  stdin: Inbox<string>,
): Coroutine<number> {
  const { machine, programs = {}, files, cwd } = parent;
  const found = findExecutable(
    programs,
    machine.programs,
    files,
    args,
    env['PATH'] ?? defaultPath,
    cwd,
  );
  if (typeof found === 'string') throw new StartError(found, 127);
  const [stdout, stderr] = [keepOpen(parent.stdout), keepOpen(parent.stderr)];
  return (yield* take(machine.spawn({ ...found, parent, env, stdin, stdout, stderr }).exit)) ?? 1;
}

const keepOpen = (sink: OutputSink): OutputSink => ({
  write: (text) => sink.write(text),
  end: () => undefined,
});
