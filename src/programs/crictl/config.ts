/**
 * `crictl config`, and the settings in crictl.yaml.
 *
 * Simplified (Other commands): Of the settings in `crictl.yaml`, only the endpoints have an effect.
 * Without them, crictl uses containerd's socket and prints no warning.
 */
import { type Process, normalizePath } from '../../host/index.ts';
import type { UrfaveArgs } from '../../lib/flags/urfave-flags.ts';
import { CrictlError } from './errors.ts';

const defaults =
  'runtime-endpoint: ""\nimage-endpoint: ""\ntimeout: 0\ndebug: false\npull-image-on-create: false\ndisable-pull-on-run: false\n';

const pathOf = ({ env, cwd }: Process, global: UrfaveArgs): string =>
  normalizePath(global.value('config') ?? env['CRI_CONFIG_FILE'] ?? '/etc/crictl.yaml', cwd);

function readSettings(process: Process, global: UrfaveArgs): Map<string, string> {
  const text = `${defaults}${process.files.read(pathOf(process, global)) ?? ''}`;
  const lines = text.matchAll(/^ *([a-z-]+): *["']?([^"'\s]*)/gm);
  return new Map([...lines].map(([, name = '', value = '']) => [name, value]));
}

/** Returns the endpoint from the flags, the environment or the file, in this order. */
export function runtimeEndpoint(
  process: Process,
  global: UrfaveArgs,
  isForImages: boolean,
): string {
  const path = pathOf(process, global);
  if (global.has('config') && process.files.read(path) === undefined)
    throw new CrictlError(`load config file: stat ${path}: no such file or directory`);
  const settings = readSettings(process, global);
  if (settings.get('debug') === 'true')
    process.printError(`kubarium: the setting debug in ${path} is not simulated\n`);
  const lookUp = (name: string, variable: string) =>
    global.value(name) || process.env[variable] || settings.get(name);
  return (
    (isForImages && lookUp('image-endpoint', 'IMAGE_SERVICE_ENDPOINT')) ||
    lookUp('runtime-endpoint', 'CONTAINER_RUNTIME_ENDPOINT') ||
    'unix:///run/containerd/containerd.sock'
  );
}

/** `--set NAME=VALUE`, `NAME VALUE`, `--get NAME`, or `--list`. */
export function configure(process: Process, global: UrfaveArgs, words: UrfaveArgs): number {
  const settings = readSettings(process, global);
  const wanted = words.value('get');
  const sets = words.values('set').flatMap((word) => word.split(','));
  const pairs = sets.length > 0 ? sets.map((pair) => pair.split('=')) : [words.operands];
  if (words.has('list') || words.has('help')) {
    for (const [name, value] of [['KEY', 'VALUE'] as const, ...settings])
      process.print(`${name.padEnd(23)}${value}\n`);
    return 0;
  }
  for (const [name = '', value = ''] of wanted === undefined ? pairs : [[wanted]]) {
    if (!settings.has(name)) throw new CrictlError(`no configuration option named ${name}`);
    if (wanted !== undefined) {
      process.print(`${settings.get(name)}\n`);
      return 0;
    }
    settings.set(name, value);
  }
  const text = [...settings].map(
    ([name, value]) => `${name}: ${name.endsWith('endpoint') ? `"${value}"` : value}\n`,
  );
  const path = pathOf(process, global);
  if (process.files.write(path, text.join('')) === undefined) return 0;
  throw new CrictlError(`open ${path}: permission denied`);
}
