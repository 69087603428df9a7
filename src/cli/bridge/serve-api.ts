/** Serves a world's API for `kubarium serve`, with certificates, users and a kubeconfig. */
import type { ApiLink } from './api-link.ts';
import { createBridge, type ExtraPathHandler } from './bridge.ts';
import type { Authority, KeyPair, Subject } from './certificates.ts';
import { adminCredential, Authenticator, loopbackNames } from './authenticator.ts';
import { saveKubeconfig } from './kubeconfig.ts';
import { listen } from './listen.ts';
import { ApiPortMirror } from './api-port-mirror.ts';
import { hostInUrl, isLoopback, certificateNames } from './host-names.ts';
import { makeUsers, newToken } from './users.ts';
import { UsageError } from '../command.ts';

export interface ApiOptions {
  readonly host: string;
  readonly port: number;
  /** Plain HTTP: on loopback only. */
  readonly isHttp: boolean;
  /** The folder for the CA. Without it, a new CA is created each time. */
  readonly certs: string | undefined;
  /** The path of the kubeconfig. Defaults to a temporary file. */
  readonly kubeconfig: string | undefined;
  /** Users in addition to the administrator. */
  readonly users: readonly Subject[];
}

export interface ServedApi {
  readonly url: string;
  readonly kubeconfig: string;
  /** The token for the API and the page beyond loopback. */
  readonly token: string | undefined;
  /** The server's own certificate. */
  readonly tls: KeyPair | undefined;
  stop(): void;
}

/** Throws if the options are invalid. Call it before starting anything. */
export function validateApiOptions({ host, isHttp }: ApiOptions): void {
  if (!isHttp || isLoopback(host)) return;
  throw new UsageError(`--http only works on loopback addresses: ${host} requires TLS`);
}

/** Starts listening, and writes the kubeconfig. */
export async function serveApi(
  options: ApiOptions,
  link: ApiLink,
  others: ExtraPathHandler,
): Promise<ServedApi> {
  const { host, isHttp } = options;
  const isGuarded = !isLoopback(host);
  const authority = isHttp ? undefined : await authorityOf(options.certs);
  const users = await makeUsers([adminSubject, ...options.users], authority);
  const token = isGuarded ? newToken() : undefined;
  const authenticator = new Authenticator({
    otherwise: isHttp ? adminCredential : undefined,
    isGuarded,
    tokens:
      token === undefined ? users.tokens : new Map([...users.tokens, [token, adminCredential]]),
    ...(isGuarded ? {} : { names: [...loopbackNames, ...certificateNames(host)] }),
  });
  const tls = await authority?.server(certificateNames(host));
  const trust = authority === undefined ? {} : { ca: authority.cert };
  const bridge = createBridge(link, others, {
    authenticator,
    ...(authority === undefined || tls === undefined
      ? {}
      : { tls: { ...tls, ca: authority.cert } }),
  });
  const port = await listen(bridge, { host, port: options.port, flag: 'api-port' });
  const url = `${isHttp ? 'http' : 'https'}://${hostInUrl(host)}:${port}`;
  const kubeconfig = await saveKubeconfig(options.kubeconfig, {
    server: url,
    ...trust,
    users: users.config,
  });
  const open = new ApiPortMirror(bridge, link, { host, port });
  const stop = (): void => {
    open.stop();
    bridge.closeAllConnections();
  };
  return { url, kubeconfig, token, tls, stop };
}

const adminSubject: Subject = {
  commonName: 'kubernetes-admin',
  organizations: ['kubeadm:cluster-admins'],
};

/** Imports the certificate code lazily, since other commands do not need it. */
async function authorityOf(folder: string | undefined): Promise<Authority> {
  const { openAuthority } = await import('./certificates.ts');
  return await openAuthority(folder);
}
