/** `apt update`: fetches the package lists of all sources, and reports those that fail. */
import { type Process, sleep } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { formatAptSize, isOffered } from '../archive.ts';
import { installedPackages } from './database.ts';
import { isArmoured } from './keys.ts';
import { readPackageList, toolOffers } from './lists.ts';
import { type PackageCatalogue, availableUpgrades } from './resolver.ts';
import { keyringOf, legacyKeys, type AptSource, readAptSources } from './sources.ts';
import { claimRoot } from '../../../../host/permissions/privileges.ts';
import { noteMissingRepository } from '../../../../host/notes/missing-files.ts';

const lists = '/var/lib/apt/lists';

/** A source's URLs and local list file. `shown` is the name that apt prints, after any redirect. */
interface SourceUrls {
  readonly shown: string;
  readonly release: string;
  readonly list: string;
  readonly base: string;
  readonly listPath: string;
}

function sourceUrls({ address, suite, components }: AptSource): SourceUrls {
  const isFlat = suite.endsWith('/');
  const redirected = address
    .replace(
      /^https:\/\/pkgs\.k8s\.io\//,
      'https://prod-cdn.packages.k8s.io/repositories/isv:/kubernetes:/',
    )
    .replace(/^https?:\/\/apt\.kubernetes\.io$/, 'https://packages.cloud.google.com/apt');
  const root = isFlat ? `${address}/` : `${address}/dists/${suite}/`;
  const file = address.replace(/^\w+:\/\//, '').replace(/[^\w.-]/g, '_');
  return {
    shown: isFlat ? `${redirected} ` : `${redirected} ${suite}`,
    release: `${root}InRelease`,
    list: isFlat ? `${root}Packages` : `${root}${components[0]}/binary-amd64/Packages`,
    base: isFlat ? `${address}/` : `${address}/pool/`,
    listPath: `${lists}/${file}_${suite.replaceAll('/', '')}_Packages`,
  };
}

const isUbuntu = ({ address }: AptSource): boolean => /\/\/[^/]+\/ubuntu$/.test(address);

const unsafe =
  'N: apt cannot verify this repository, so it does not use it.\n' +
  'N: Check its address and its signing key. See apt-secure(8).\n';

/** A failed fetch: the progress lines, and the message printed at the end. */
interface FetchFailure {
  readonly lines: string;
  readonly last: string;
  readonly isError: boolean;
}

function checkSource(
  process: Process,
  source: AptSource,
  urls: SourceUrls,
  count: number,
): FetchFailure | undefined {
  const { machine, files } = process;
  const { address, suite } = source;
  const shown = suite.endsWith('/') ? `${address} ` : `${address} ${suite}`;
  const text = machine.web(urls.release);
  const host = /\/\/([^/:]+)/.exec(address)?.[1] ?? '';
  const { ip, problem } = machine.reach(host);
  const port = address.startsWith('https') ? 443 : 80;
  if (ip === undefined || problem !== undefined) {
    const how =
      problem === 'timeout' ? ', connection timed out' : '. - connect (111: Connection refused)';
    const why =
      ip === undefined
        ? `Could not resolve '${host}'`
        : `Could not connect to ${host}:${port} (${ip})${how}`;
    return {
      lines: `Ign:${count} ${urls.shown} InRelease\nErr:${count} ${urls.shown} InRelease\n  ${why}\n`,
      last:
        `W: Failed to fetch ${urls.release}  ${why}\n` +
        'W: Some index files failed to download. They have been ignored, or old ones used instead.\n',
      isError: false,
    };
  }
  if (text === undefined && host === 'pkgs.k8s.io') {
    const why = `403  Forbidden [IP: ${ip} ${port}]`;
    return {
      lines: `Err:${count} ${urls.shown} InRelease\n  ${why}\n`,
      last: `E: Failed to fetch ${urls.release}  ${why}\nE: The repository '${shown} InRelease' is not signed.\n${unsafe}`,
      isError: true,
    };
  }
  if (text === undefined) {
    return {
      lines: `Ign:${count} ${urls.shown} InRelease\nErr:${count + 1} ${urls.shown} Release\n  404  Not Found [IP: ${ip} ${port}]\n`,
      last: `E: The repository '${shown} Release' does not have a Release file.\n${unsafe}`,
      isError: true,
    };
  }
  const key = /^Signed-By: (\S+)/m.exec(text)?.[1] ?? '';
  const ring = keyringOf(files, source, key);
  if (source.isTrusted || isUbuntu(source)) return undefined;
  if (ring === undefined) {
    const why =
      "The following signatures couldn't be verified because the public key is not available: " +
      `NO_PUBKEY ${key}`;
    const { signedBy = '' } = source;
    const isIgnored = isArmoured(files.read(signedBy) ?? '') && !signedBy.endsWith('.asc');
    return {
      lines: `Get:${count} ${urls.shown} InRelease\nErr:${count} ${urls.shown} InRelease\n  ${why}\n`,
      last:
        (isIgnored
          ? `W: ${urls.release}: The key(s) in the keyring ${signedBy} are ignored as the file has an unsupported filetype.\n`
          : '') +
        `W: GPG error: ${urls.shown} InRelease: ${why}\n` +
        `E: The repository '${shown} InRelease' is not signed.\n${unsafe}`,
      isError: true,
    };
  }
  return undefined;
}

/** Fetches all lists. Returns 100 if a source cannot be used at all. */
export function* aptUpdate(process: Process, isApt: boolean): Coroutine<number> {
  const { machine, files } = process;
  if (!claimRoot(process)) {
    process.print('Reading package lists... Done\n');
    process.printError(
      `E: Could not open lock file ${lists}/lock - open (13: Permission denied)\n` +
        `E: Unable to lock directory ${lists}/\n`,
    );
    return 100;
  }
  const sources = readAptSources(files);
  if (typeof sources === 'string') {
    process.printError(sources);
    return 100;
  }
  machine.files.makeDirectory(`${lists}/partial`);
  let [count, fetched] = [0, 0];
  const last: string[] = [];
  const fresh: (readonly [AptSource, SourceUrls, number])[] = [];
  let code = 0;
  for (const source of sources) {
    const urls = sourceUrls(source);
    yield* sleep(120);
    count += 1;
    const failure = checkSource(process, source, urls, count);
    if (failure !== undefined) {
      process.print(failure.lines);
      if (failure.lines.includes(`Err:${count + 1}`)) count += 1;
      last.push(failure.last);
      if (failure.isError) code = 100;
      continue;
    }
    const text = machine.web(urls.release) ?? '';
    const key = /^Signed-By: (\S+)/m.exec(text)?.[1] ?? '';
    if (!isUbuntu(source) && keyringOf(files, source, key) === legacyKeys) {
      last.push(
        `W: ${urls.release}: Key is stored in legacy trusted.gpg keyring (${legacyKeys}), ` +
          'see the DEPRECATION section in apt-key(8) for details.\n',
      );
    }
    const [release = 0, list = 0] = (/^Sizes: (.*)$/m.exec(text)?.[1] ?? '').split(' ').map(Number);
    if (files.read(urls.listPath) !== undefined) {
      process.print(`Hit:${count} ${urls.shown} InRelease\n`);
      continue;
    }
    fetched += release + list;
    process.print(`Get:${count} ${urls.shown} InRelease [${formatAptSize(release)}]\n`);
    fresh.push([source, urls, list]);
  }
  for (const [{ suite, components }, urls, kilobytes] of fresh) {
    yield* sleep(kilobytes / 8);
    count += 1;
    const part = suite.endsWith('/') ? ' Packages' : `/${components[0]} amd64 Packages`;
    process.print(`Get:${count} ${urls.shown}${part} [${formatAptSize(kilobytes)}]\n`);
    machine.files.write(urls.listPath, machine.web(urls.list) ?? '');
  }
  if (fetched > 0)
    process.print(`Fetched ${formatAptSize(fetched)} in 2s (${formatAptSize(fetched / 2)}/s)\n`);
  process.print('Reading package lists... Done\n');
  if (isApt && code === 0) {
    const { length } = availableUpgrades(catalogueOf(process, sources));
    const [noun, pronoun] = length === 1 ? ['package', 'it'] : ['packages', 'them'];
    process.print(
      'Building dependency tree... Done\nReading state information... Done\n' +
        (length === 0
          ? 'All packages are up to date.\n'
          : `${length} ${noun} can be upgraded. Run 'apt list --upgradable' to see ${pronoun}.\n`),
    );
  }
  process.printError(last.join(''));
  for (const source of sources) noteMissingRepository(process, sourceUrls(source).release);
  return code;
}

/** Returns the installed and available packages, or an error message for malformed sources. */
export function readCatalogue(process: Process): PackageCatalogue | string {
  const sources = readAptSources(process.machine.files);
  return typeof sources === 'string' ? sources : catalogueOf(process, sources);
}

/**
 * Builds the catalogue from the fetched lists. Before any update, it uses the installer's Ubuntu
 * lists.
 */
function catalogueOf(process: Process, sources: readonly AptSource[]): PackageCatalogue {
  const { machine } = process;
  const { files } = machine;
  const isFresh = files.list(lists) === undefined;
  const listed = sources.flatMap((source) => {
    const urls = sourceUrls(source);
    const text =
      files.read(urls.listPath) ?? (isFresh && isUbuntu(source) ? machine.web(urls.list) : '');
    const { suite, components } = source;
    const from = suite.endsWith('/') ? `${urls.shown}` : `${urls.shown}/${components[0]} amd64`;
    return readPackageList(text ?? '', from, urls.base);
  });
  const tools = toolOffers('http://archive.ubuntu.com/ubuntu noble/universe amd64');
  const more = tools.filter(
    ({ name }) => isOffered(process, name) && !listed.some((one) => one.name === name),
  );
  return { installed: installedPackages(files), offers: [...listed, ...more] };
}
