/** The `containerd` program. The machine's runtime is available while it runs. */
import type { Process } from '../process.ts';
import type { Daemon, Program } from '../program.ts';
import { containerdConfigPath, readContainerdConfig } from './containerd-config.ts';
import { containerdRelease, defaultConfig } from './containerd-default.ts';
import { runtimeOf } from './runtime.ts';

export const containerd: Program = {
  name: 'containerd',
  start: (process) => {
    if (/^(config|-v|--version)$/.test(process.args[1] ?? '')) return printInfo(process);
    const config = readContainerdConfig(process.files.read(containerdConfigPath));
    const runtime = runtimeOf(process.machine);
    if (typeof config !== 'string' && runtime !== undefined) return runtime.start(process, config);
    const problem = `failed to load TOML: ${containerdConfigPath}: ${String(config)}`;
    process.printError(`containerd: ${problem}\n`);
    process.after(0, {});
    return { receive: () => process.end(1) };
  },
};

/** Prints the version, or the output of `containerd config default`. */
function printInfo(process: Process): Daemon {
  const { release = containerdRelease } = process.program;
  const [, verb, what] = process.args;
  const isKnown = verb !== 'config' || what === 'default';
  if (isKnown)
    process.print(
      verb === 'config' ? defaultConfig(release) : `containerd containerd.io v${release}\n`,
    );
  else process.printError('kubarium: containerd prints its default configuration only\n');
  process.after(0, {});
  return { receive: () => process.end(isKnown ? 0 : 1) };
}
