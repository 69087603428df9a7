/** Reads the shop's settings from its configuration file and its environment. */
import type { Process } from '../../host/index.ts';

export interface Upstream {
  /** The start of the paths for which it is called. */
  readonly prefix: string;
  readonly url: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

const numbers = {
  PORT: 8080,
  START_SECONDS: 0,
  WORK_MS: 2,
  WAIT_MS: 0,
  MAX_QUEUE: 20,
  UPSTREAM_TIMEOUT_MS: 1_000,
  MEMORY_MB: 0,
  HANG_AFTER_SECONDS: Infinity,
};
const texts = {
  NAME: 'shop',
  BIND: '',
  UPSTREAMS: '',
  TOKEN: '',
  UPSTREAM_TOKEN: '',
  DATA_DIR: '',
  GRACEFUL: 'true',
};

export type ShopSettings = Readonly<
  typeof numbers & typeof texts & { upstreams: readonly Upstream[] }
>;

/** Returns the settings, or an error message. The environment overrides the file. */
export function readSettings(process: Process): ShopSettings | string {
  const file = readConfigFile(process);
  if (typeof file === 'string') return file;
  const given = { ...file, ...process.env };
  const settings = { ...numbers, ...texts };
  for (const name of Object.keys(texts) as (keyof typeof texts)[])
    settings[name] = given[name] ?? texts[name];
  for (const name of Object.keys(numbers) as (keyof typeof numbers)[]) {
    const text = given[name]?.trim();
    if (!text) continue;
    if (!/^\d{1,7}(\.\d+)?$/.test(text)) return `${name} must be a number, not "${text}"`;
    settings[name] = Number(text);
  }
  if (!/^(true|false)$/.test(settings.GRACEFUL))
    return `GRACEFUL must be true or false, not "${settings.GRACEFUL}"`;
  const upstreams = parseUpstreams(settings.UPSTREAMS);
  return typeof upstreams === 'string' ? upstreams : { ...settings, upstreams };
}

function readConfigFile({ env, files }: Process): Record<string, string> | string {
  const path = env['CONFIG_FILE'];
  if (!path) return {};
  const text = files.read(path);
  if (text === undefined) return `open ${path}: no such file or directory`;
  const values: Record<string, string> = {};
  for (const [index, line] of text.split('\n').entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const [, name, value = ''] = /^(\w+)\s*=(.*)$/.exec(line.trim()) ?? [];
    if (name === undefined) return `${path}:${index + 1}: expected KEY=value`;
    if (!Object.hasOwn({ ...numbers, ...texts }, name))
      return `${path}:${index + 1}: unknown setting ${name}`;
    values[name] = value.trim();
  }
  return values;
}

function parseUpstreams(list: string): Upstream[] | string {
  const upstreams: Upstream[] = [];
  for (const item of list.split(/[\s,]+/).filter(Boolean)) {
    const [, prefix = '/', url, host = '', port = '80', path = '/'] =
      /^(?:(\/[^=]*)=)?(http:\/\/([\w.-]+)(?::(\d+))?(\/.*)?)$/.exec(item) ?? [];
    if (url === undefined || Number(port) > 65_535)
      return `UPSTREAMS: "${item}" is not a URL such as http://cart:80`;
    upstreams.push({ prefix, url, host, port: Number(port), path });
  }
  return upstreams;
}
