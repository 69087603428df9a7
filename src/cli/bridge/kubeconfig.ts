/** The kubeconfig that `serve` writes and `exec` reads: a context for each user and cluster. */
import { chmod, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { cleanPastedText } from '../../api/pasted-text.ts';
import { readYaml } from '../../lib/yaml/index.ts';
import { UsageError } from '../command.ts';
import { readText, describeSystemError } from '../files.ts';
import { ownerOnly } from '../replace-file.ts';
import type { KeyPair } from './certificates.ts';

/** A user and its credentials. */
export interface ConfigUser {
  readonly name: string;
  readonly pair?: KeyPair;
  readonly token?: string;
}

/** The address of one cluster's API. */
export interface ServedCluster {
  /** Undefined in a world with one cluster. */
  readonly name?: string | undefined;
  /** `https://127.0.0.1:6443` */
  readonly server: string;
}

export interface ServedKubeconfig {
  /** The first cluster is that of the current context. */
  readonly clusters: readonly ServedCluster[];
  /** The CA certificate, as PEM. */
  readonly ca?: string;
  /** The first user is that of the current context. */
  readonly users: readonly ConfigUser[];
}

/** Returns a cluster's address for a user. Over plain HTTP it has their token, which kubectl would not send. */
export const addressFor = ({ server }: ServedCluster, user: ConfigUser | undefined): string =>
  server.startsWith('http:') && user?.token ? `${server}/${user.token}` : server;

/** The first line, which marks the file as safe to overwrite. */
const firstLine = '# Written by kubarium serve.';

/** Writes the kubeconfig, to a temporary file if none is given. Returns its path. */
export async function saveKubeconfig(
  file: string | undefined,
  config: ServedKubeconfig,
): Promise<string> {
  const at = file ?? path.join(await mkdtemp(path.join(tmpdir(), 'kubarium-')), 'kubeconfig');
  const existing = await readFile(at, 'utf8').catch(() => undefined);
  if (existing !== undefined && existing !== '' && !existing.startsWith(firstLine)) {
    throw new UsageError(
      `${at} was not written by kubarium: choose another file with --kubeconfig`,
      1,
    );
  }
  try {
    await writeFile(at, textOf(config), { mode: ownerOnly });
    // The mode above applies only to a new file.
    await chmod(at, ownerOnly);
  } catch (problem) {
    throw new UsageError(`cannot write ${at}: ${describeSystemError(problem)}`, 1);
  }
  return at;
}

function textOf({ clusters, ca, users }: ServedKubeconfig): string {
  // The administrator's contexts are named as on the laptop.
  const contexts = clusters.flatMap((served) =>
    users.map((user, i) => {
      const base = served.name ?? 'kubarium';
      const name = served.name !== undefined && i === 0 ? base : `${user.name}@${base}`;
      const server = addressFor(served, user);
      const cluster = server === addressFor(served, users[0]) ? base : name;
      return { name, cluster, server, user: user.name };
    }),
  );
  const servers = new Map(contexts.map(({ cluster, server }) => [cluster, server]));
  const lines = [
    firstLine,
    'apiVersion: v1',
    'kind: Config',
    'clusters:',
    ...[...servers].flatMap(([name, server]) => [
      `- name: ${JSON.stringify(name)}`,
      '  cluster:',
      ...(ca === undefined ? [] : [`    certificate-authority-data: ${base64(ca)}`]),
      // The official JavaScript client uses plain HTTP only with this setting.
      ...(server.startsWith('http:') ? ['    insecure-skip-tls-verify: true'] : []),
      `    server: ${server}`,
    ]),
    'contexts:',
    ...contexts.flatMap(({ name, cluster, user }) => [
      `- name: ${JSON.stringify(name)}`,
      '  context:',
      `    cluster: ${JSON.stringify(cluster)}`,
      `    user: ${JSON.stringify(user)}`,
    ]),
    `current-context: ${JSON.stringify(contexts[0]?.name ?? '')}`,
    'preferences: {}',
    'users:',
    ...users.flatMap((user) => [`- name: ${JSON.stringify(user.name)}`, ...userLines(user)]),
  ];
  return `${lines.join('\n')}\n`;
}

function userLines({ pair }: ConfigUser): string[] {
  if (pair === undefined) return ['  user: {}'];
  return [
    '  user:',
    `    client-certificate-data: ${base64(pair.cert)}`,
    `    client-key-data: ${base64(pair.key)}`,
  ];
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** The server and credentials of a kubeconfig's current context, as `exec` needs them. */
export interface ServerAccess {
  readonly server: string;
  readonly ca?: string;
  readonly pair?: KeyPair;
  readonly token?: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** Reads a kubeconfig with embedded certificates, as `serve` writes it. */
export async function readAccess(file: string): Promise<ServerAccess> {
  const config = await readConfig(file);
  const context = named(config, 'contexts', 'context', config['current-context']);
  const cluster = named(config, 'clusters', 'cluster', context['cluster']);
  const user = named(config, 'users', 'user', context['user']);
  const server = cluster['server'];
  if (typeof server !== 'string') throw new UsageError(`${file} does not specify a server`, 1);
  const ca = decoded(cluster['certificate-authority-data']);
  const cert = decoded(user['client-certificate-data']);
  const key = decoded(user['client-key-data']);
  const { token } = user;
  return {
    server,
    ...(ca === undefined ? {} : { ca }),
    ...(cert === undefined || key === undefined ? {} : { pair: { cert, key } }),
    ...(typeof token === 'string' ? { token } : {}),
  };
}

async function readConfig(file: string): Promise<Fields> {
  const text = await readText(file);
  try {
    return fieldsOf(readYaml(cleanPastedText(text)));
  } catch (problem) {
    throw new UsageError(`cannot read ${file}: ${describeSystemError(problem)}`, 1);
  }
}

function named(config: Fields, list: string, field: string, name: unknown): Fields {
  const all = config[list];
  const found = Array.isArray(all)
    ? all.find((each) => fieldsOf(each)['name'] === name)
    : undefined;
  return fieldsOf(fieldsOf(found)[field]);
}

const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {};

const decoded = (data: unknown): string | undefined =>
  typeof data === 'string' ? Buffer.from(data, 'base64').toString('utf8') : undefined;
