/** The packages on the simulated internet. build/node/collect-packages.mjs collects them. */
import { readNodeAsset } from '#node-assets';
import { exchange } from '../../../host/net/exchange.ts';
import { httpRequest } from '../../../host/net/http.ts';
import { resolve } from '../../../host/net/resolver.ts';
import { textOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { npmError } from './errors.ts';
import type { Project } from './project.ts';

export interface Package {
  /** Its place in a project, such as `node_modules/express`. */
  readonly folder: string;
  /** The folders of its dependencies. */
  readonly needs: readonly string[];
  /** Its entry in a lock file. */
  readonly lock: JsonObject & { readonly version: string };
  readonly files: Readonly<Record<string, string>>;
}

let cached: ReadonlyMap<string, Package> | undefined;

/** Returns the packages by folder. They are immutable, so all worlds share them. */
export const allPackages = (): ReadonlyMap<string, Package> =>
  (cached ??= new Map(
    (JSON.parse(textOf(readNodeAsset('packages'))) as Package[]).map((one) => [one.folder, one]),
  ));

export const findPackage = (name: string): Package | undefined =>
  allPackages().get(`node_modules/${name}`);

/** Returns those of the wanted packages that exist, and all that they need. */
export function withDependencies(wanted: readonly { readonly name: string }[]): readonly Package[] {
  const found = new Set(wanted.flatMap(({ name }) => findPackage(name) ?? []));
  for (const { needs } of found)
    for (const folder of needs) found.add(allPackages().get(folder) as Package);
  return [...found].toSorted((a, b) => (a.folder < b.folder ? -1 : 1));
}

const timeoutMs = 30_000;

/** Fails unless the process can connect to its registry. Every mirror has the same packages. */
export function* reachRegistry({ process, settings }: Project): Coroutine {
  const { registry } = settings;
  const [, scheme, host, given] = /^(https?):\/\/([\w.-]+)(?::(\d+))?/.exec(registry) ?? [];
  if (host === undefined) throw npmError(['code ERR_INVALID_URL', `Invalid URL: ${registry}`]);
  const failure = (call: string, code: string, target: string): Error =>
    npmError([
      `code ${code}`,
      `network request to ${registry} failed, reason: ${call} ${code} ${target}`,
    ]);
  const ip = yield* resolve(process, host);
  if (ip === undefined) throw failure('getaddrinfo', 'EAI_AGAIN', host);
  const port = Number(given ?? (scheme === 'https' ? 443 : 80));
  const request = httpRequest('GET', '/-/ping', { Host: host });
  const result = yield* exchange(process, { ip, port }, request, { note: 'npm', timeoutMs });
  if (result.type === 'answer' || result.phase === 'answer') return;
  const code = result.reason === 'refused' ? 'ECONNREFUSED' : 'ETIMEDOUT';
  throw failure('connect', code, `${ip}:${port}`);
}
