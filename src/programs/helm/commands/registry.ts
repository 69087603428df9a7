/** `helm push` and `helm registry`. Follows helm/helm pkg/cmd/push.go and registry_*.go. */
import { basicToken } from '../../../host/runtime/distribution/credentials.ts';
import { objectIn, tryJson } from '../../../host/runtime/distribution/json-fields.ts';
import { isObject } from '../../../lib/json.ts';
import { readAll } from '../../kubectl/manifest/read.ts';
import { loadArchive } from '../chart/load.ts';
import { command, commandGroup } from '../command.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, notSimulatedError, prefixErrors } from '../errors.ts';
import { boolFlag, downloadFlags, stringFlag, verifyFlags } from '../flags.ts';
import { RegistryChart, isOci } from '../registry/charts.ts';
import { RegistryClient } from '../registry/client.ts';

const pushFlags = { ...downloadFlags, 'plain-http': verifyFlags['plain-http'] };
const { 'insecure-skip-tls-verify': insecure, ...loginFlags } = pushFlags;

export const push = command(
  {
    use: 'push [chart] [remote]',
    short: 'upload a packaged chart to an OCI registry',
    args: [2, Infinity],
    flags: pushFlags,
  },
  function* (helm, [path = '', remote = ''], flags) {
    if (!remote.includes(':'))
      throw new HelmError('scheme prefix missing from remote (e.g. "oci://")');
    if (!isOci(remote)) throw new HelmError(`scheme "${remote.split(':')[0]}" not supported`);
    const entry = helm.process.files.stat(helm.absolute(path));
    if (entry === undefined) throw new HelmError(`${path}: no such file`);
    if (entry.type === 'directory')
      throw new HelmError('cannot push directory, must provide chart archive (.tgz)');
    const archive = helm.readFile(path);
    const address = `${remote.replace(/\/$/, '')}/${loadArchive(archive).metadata.name}`;
    yield* new RegistryChart(helm, address, flags).push(archive);
  },
);

/** Stores a registry's login, or removes it. The file's other content stays. */
function storeLogin(helm: HelmContext, host: string, auth?: string): void {
  const path = helm.settings.REGISTRY_CONFIG;
  const config = helm.exists(path) ? tryJson(helm.readFile(path).trim() || '{}') : {};
  if (!isObject(config))
    throw new HelmError(`failed to decode config file at ${path}: invalid config format`);
  const auths = { ...objectIn(config['auths']), [host]: auth && { auth } };
  helm.writeFile(path, JSON.stringify({ ...config, auths }, undefined, '\t'), 0o600);
}

const login = command(
  {
    use: 'login [host]',
    short: 'store your credentials for a registry',
    args: [1, Infinity],
    flags: {
      ...loginFlags,
      insecure,
      password: stringFlag('registry password', { short: 'p' }),
      'password-stdin': boolFlag('read the password from stdin'),
      username: stringFlag('registry username', { short: 'u' }),
    },
  },
  function* (helm, [host = ''], flags) {
    if (host.includes('/')) throw new HelmError(`invalid reference: invalid registry "${host}"`);
    const password = flags['password-stdin']
      ? (yield* readAll(helm.process)).replace(/\r?\n$/, '')
      : flags.password;
    const given = { ...flags, password, 'insecure-skip-tls-verify': flags.insecure };
    const client = new RegistryClient(helm, host, given);
    client.requireLocal('a login');
    if (flags.username === '' || password === '')
      throw notSimulatedError('a login prompt (use -u with -p or --password-stdin)');
    if (!flags['password-stdin'])
      helm.log('WARN', 'using --password via the CLI is insecure. Use --password-stdin');
    yield* prefixErrors(`authenticating to "${host}"`, client.request(''));
    storeLogin(helm, host, basicToken(given));
    helm.warn('Login Succeeded');
  },
);

const logout = command(
  {
    use: 'logout [host]',
    short: 'delete your stored credentials for a registry',
    args: [1, Infinity],
  },
  (helm, [host = '']) => {
    storeLogin(helm, host);
    helm.warn(`Removing login credentials for ${host}`);
  },
);

export const registry = commandGroup(
  { use: 'registry', short: 'manage your credentials for OCI registries' },
  [login, logout],
);
