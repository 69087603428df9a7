/** Runs the files in /docker-entrypoint-initdb.d against a temporary server. */
import { defaultPath, Inbox, type OutputSink, type Process, take } from '../../host/index.ts';
import { findExecutable } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { StartError } from '../entry-point.ts';

export const initFolder = '/docker-entrypoint-initdb.d';

export interface InitScriptOptions {
  readonly env: Readonly<Record<string, string>>;
  /** The ending of the files that the client runs. The default is `.sql`. */
  readonly extension?: string;
  /** Returns the client's command line for such a file, which is also its standard input. */
  client(path: string): readonly string[];
  log(text: string): void;
}

/** Throws a `StartError` with the exit code of the first file that fails. */
export function* runInitScripts(process: Process, options: InitScriptOptions): Coroutine {
  const { files } = process;
  const { extension = '.sql' } = options;
  for (const name of files.list(initFolder) ?? []) {
    if (name.startsWith('.')) continue;
    const path = `${initFolder}/${name}`;
    const log = (verb: string) =>
      options.log(`/usr/local/bin/docker-entrypoint.sh: ${verb} ${path}`);
    if (extension === '.sql' && /\.sql\.(gz|xz|zst|bz2)$/.test(name))
      throw new StartError(`${path}: compressed SQL files are not simulated in Kubarium`);
    if (!name.endsWith('.sh') && !name.endsWith(extension)) {
      log('ignoring');
      continue;
    }
    const isSourced = name.endsWith('.sh') && !files.mayExecute(path);
    log(isSourced ? 'sourcing' : 'running');
    if (files.isUnreadable(path)) throw new StartError(`${path}: Permission denied`);
    const stdin = new Inbox<string>();
    if (name.endsWith(extension)) stdin.push(files.read(path) ?? '');
    stdin.close();
    const script = isSourced ? ['sh', '-e', path] : [path];
    const args = name.endsWith(extension) ? options.client(path) : script;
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

/** Returns a sink for a child, whose exit must not close its parent's output. */
export const keepOpen = (sink: OutputSink): OutputSink => ({
  write: (text) => sink.write(text),
  end: () => undefined,
});
