/** Serves a world's API for `kubarium serve`, with certificates, users and a kubeconfig. */
import type { Server, Socket } from 'node:net';
import type { WorldDefinition } from '../../world/definition.ts';
import type { ApiLink } from './api-link.ts';
import { clusterLinks } from './cluster-links.ts';
import { createBridge, type ExtraPathHandler } from './bridge.ts';
import type { Authority, KeyPair, Subject } from './certificates.ts';
import { Authenticator, loopbackNames } from './authenticator.ts';
import { addressFor, saveKubeconfig, type ServedCluster } from './kubeconfig.ts';
import { listen } from './listen.ts';
import { ApiPortMirror } from './api-port-mirror.ts';
import { hostInUrl, isLoopback, certificateNames } from './host-names.ts';
import { makeUsers } from './users.ts';
import { UsageError } from '../command.ts';

export interface ApiOptions {
  readonly host: string;
  /** The first cluster's port. Further clusters get the following ones. */
  readonly port: number;
  /** The flag that sets the port, for the error if it is in use. */
  readonly portFlag?: string;
  /** The administrator's token. */
  readonly token: string;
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
  /** The first cluster's address. Over plain HTTP, it ends with the token. */
  readonly url: string;
  readonly clusters: readonly ServedCluster[];
  readonly kubeconfig: string;
  /** The server's own certificate. */
  readonly tls: KeyPair | undefined;
  /** Closes the ports and all connections. */
  stop(): void;
}

/** Throws if the options are invalid. Call it before starting anything. */
export function validateApiOptions({ host, isHttp }: ApiOptions): void {
  if (!isHttp || isLoopback(host)) return;
  throw new UsageError(`--http only works on loopback addresses: ${host} requires TLS`);
}

/**
 * Starts listening, and writes the kubeconfig.
 *
 * Simplified (Certificates and TLS): The ports of `kubarium serve` share one CA, so a real client's
 * certificate is valid in each of a world's clusters.
 */
export async function serveApi(
  options: ApiOptions,
  whole: ApiLink,
  others: ExtraPathHandler,
  world?: WorldDefinition,
): Promise<ServedApi> {
  const { host, isHttp, token } = options;
  const authority = isHttp ? undefined : await authorityOf(options.certs);
  const users = await makeUsers([adminSubject, ...options.users], authority, token);
  const authenticator = new Authenticator({
    tokens: users.tokens,
    ...(isLoopback(host) && { names: [...loopbackNames, ...certificateNames(host)] }),
  });
  const tls = await authority?.server(certificateNames(host));
  const trust = authority === undefined ? {} : { ca: authority.cert };
  const bridgeOptions = {
    authenticator,
    ...(authority === undefined || tls === undefined
      ? {}
      : { tls: { ...tls, ca: authority.cert } }),
  };
  const stops: (() => void)[] = [];
  const stop = (): void => {
    for (const each of stops.splice(0)) each();
  };
  const stopAndThrow = (problem: unknown): never => {
    stop();
    throw problem;
  };
  const served = [];
  for (const [i, { name, link }] of clusterLinks(world, whole).entries()) {
    const bridge = createBridge(link, others, bridgeOptions);
    stops.push(closerOf(bridge));
    const wanted = options.port === 0 ? 0 : options.port + i;
    const address = { host, port: wanted, flag: options.portFlag };
    const port = await listen(bridge, address).catch(stopAndThrow);
    const server = `${isHttp ? 'http' : 'https'}://${hostInUrl(host)}:${port}`;
    served.push({ name, link, bridge, port, server });
  }
  const clusters = served.map(({ name, server }) => ({ name, server }));
  const config = { clusters, ...trust, users: users.config };
  const kubeconfig = await saveKubeconfig(options.kubeconfig, config).catch(stopAndThrow);
  for (const { bridge, link, port } of served) {
    const mirror = new ApiPortMirror(bridge, link, { host, port });
    stops.push(() => mirror.stop());
  }
  const forAdmin = clusters.map((one) => ({ ...one, server: addressFor(one, users.config[0]) }));
  return { url: forAdmin[0]?.server ?? '', clusters: forAdmin, kubeconfig, tls, stop };
}

/** Returns a function that closes a server. Node's `closeAllConnections` leaves upgraded ones open. */
function closerOf(server: Server): () => void {
  const sockets = new Set<Socket>();
  server.on('connection', (socket) => {
    if (!sockets.has(socket)) socket.once('close', () => sockets.delete(socket));
    sockets.add(socket);
  });
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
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
