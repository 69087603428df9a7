/**
 * `crictl config`.
 *
 * Simplified (Other commands): `crictl config` stores and shows settings, but they have no effect,
 * because there is only one runtime socket.
 */
import type { Process } from '../../host/index.ts';
import { CrictlError } from './errors.ts';

const path = '/etc/crictl.yaml';

/** `--set NAME=VALUE`, `NAME VALUE`, or `--get NAME`. */
export function configure(process: Process, args: readonly string[]): number {
  const defaults =
    'runtime-endpoint: ""\nimage-endpoint: ""\ntimeout: 0\ndebug: false\npull-image-on-create: false\ndisable-pull-on-run: false\n';
  const lines = `${defaults}${process.files.read(path) ?? ''}`.matchAll(
    /^([a-z-]+): *"?([^"\n]*)/gm,
  );
  const settings = new Map([...lines].map(([, name = '', value = '']) => [name, value]));
  const words = args.map((word) => word.replace(/^--(set|get)=?/, '')).filter(Boolean);
  const pairs = args[0]?.startsWith('--set')
    ? words.flatMap((word) => word.split(',')).map((pair) => pair.split('='))
    : [words];
  for (const [name = '', value = ''] of pairs) {
    if (!settings.has(name)) throw new CrictlError(`no configuration option named ${name}`);
    if (args[0] === '--get') {
      process.print(`${settings.get(name)}\n`);
      return 0;
    }
    settings.set(name, value);
  }
  const text = [...settings].map(
    ([name, value]) => `${name}: ${name.endsWith('endpoint') ? `"${value}"` : value}\n`,
  );
  if (process.files.write(path, text.join('')) === undefined) return 0;
  throw new CrictlError(`open ${path}: permission denied`);
}
