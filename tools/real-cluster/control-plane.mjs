/** Runs a real etcd, API server and controller manager on 127.0.0.1, until this process exits. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const host = '127.0.0.1';
const patienceMs = 60_000;

/** Waits until `isTrue` returns true without throwing, and prints the claim. */
export async function eventually(claim, isTrue) {
  const deadline = Date.now() + patienceMs;
  let cause;
  while (Date.now() < deadline) {
    try {
      if (isTrue()) return console.log(`ok  ${claim}`);
    } catch (error) {
      cause = error;
    }
    await sleep(1000);
  }
  throw new Error(`Timed out: ${claim}`, { cause });
}

/** Kills a process, and waits for its end. */
export async function kill(child) {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}

async function findFreePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, host));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

export class ControlPlane {
  folder = mkdtempSync(join(tmpdir(), 'kubarium-real-'));
  #children = [];
  #binaries;
  #port;
  #etcdUrl;
  #apiServer;

  constructor(binaries) {
    this.#binaries = binaries;
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
    process.on('exit', (code) => {
      for (const child of this.#children) child.kill('SIGKILL');
      if (code === 0) rmSync(this.folder, { recursive: true, maxRetries: 3 });
      else console.error(`The logs are in ${this.folder}`);
    });
  }

  async start() {
    const [port, clientPort, peerPort] = await findFreePorts(3);
    const peerUrl = `http://${host}:${peerPort}`;
    this.#port = port;
    this.#etcdUrl = `http://${host}:${clientPort}`;
    this.#writeCredentials();
    this.#spawn(join(this.#binaries, 'etcd'), [
      `--listen-client-urls=${this.#etcdUrl}`,
      `--advertise-client-urls=${this.#etcdUrl}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
    ]);
    await this.restartApiServer();
  }

  async restartApiServer() {
    if (this.#apiServer) await kill(this.#apiServer);
    this.#apiServer = this.#spawn(join(this.#binaries, 'kube-apiserver'), [
      `--bind-address=${host}`,
      `--advertise-address=${host}`,
      `--secure-port=${this.#port}`,
      `--etcd-servers=${this.#etcdUrl}`,
      '--endpoint-reconciler-type=none',
      '--cert-dir=.',
      '--token-auth-file=tokens.csv',
      '--authorization-mode=RBAC',
      `--service-account-issuer=https://${host}`,
      '--service-account-key-file=accounts.key',
      '--service-account-signing-key-file=accounts.key',
      '--service-cluster-ip-range=10.96.0.0/16',
      // Without kubelets, the nodes would keep the taint not-ready.
      '--disable-admission-plugins=TaintNodesByCondition',
    ]);
    await eventually('the API server is ready', () => this.kubectl('get --raw /readyz') === 'ok');
  }

  startControllerManager(controllers = 'garbagecollector,deployment,replicaset,serviceaccount') {
    this.#spawn(join(this.#binaries, 'kube-controller-manager'), [
      '--kubeconfig=kubeconfig',
      '--secure-port=0',
      '--leader-elect=false',
      `--controllers=${controllers}`,
    ]);
  }

  /** Runs a file with this Node, and with the environment of a Pod that has the ServiceAccount. */
  startProgram(file, account) {
    const tokenFile = join(this.folder, `${account}.token`);
    writeFileSync(tokenFile, this.kubectl(`create token ${account}`));
    return this.#spawn(process.execPath, [file], {
      KUBERNETES_SERVICE_HOST: host,
      KUBERNETES_SERVICE_PORT: String(this.#port),
      NODE_EXTRA_CA_CERTS: join(this.folder, 'apiserver.crt'),
      TOKEN_FILE: tokenFile,
    });
  }

  /** Runs kubectl as an administrator, and returns its output. Spaces separate the arguments. */
  kubectl(line, input) {
    const env = { HOME: this.folder, KUBECONFIG: join(this.folder, 'kubeconfig') };
    const options = { env, input, encoding: 'utf8', stdio: 'pipe', timeout: patienceMs };
    return execFileSync(join(this.#binaries, 'kubectl'), line.split(' '), options).trim();
  }

  /** Runs a script that may call kubectl, and resolves to all that it prints. */
  bash(script) {
    const PATH = `${this.#binaries}:${process.env.PATH}`;
    const env = { PATH, HOME: this.folder, KUBECONFIG: join(this.folder, 'kubeconfig') };
    return new Promise((resolve) => {
      const options = { env, maxBuffer: Infinity };
      execFile('bash', ['-c', `exec 2>&1\n${script}`], options, (_, output) => resolve(output));
    });
  }

  #spawn(program, args, env = {}) {
    const log = openSync(join(this.folder, `${basename(program)}.log`), 'a');
    const child = spawn(program, args, { cwd: this.folder, env, stdio: ['ignore', log, log] });
    this.#children.push(child);
    return child;
  }

  #writeCredentials() {
    const token = randomUUID();
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const server = `https://${host}:${this.#port}`;
    const files = {
      'accounts.key': privateKey.export({ type: 'pkcs1', format: 'pem' }),
      'tokens.csv': `${token},admin,admin,system:masters\n`,
      kubeconfig: JSON.stringify({
        clusters: [{ name: 'real', cluster: { server, 'certificate-authority': 'apiserver.crt' } }],
        users: [{ name: 'admin', user: { token } }],
        contexts: [{ name: 'real', context: { cluster: 'real', user: 'admin' } }],
        'current-context': 'real',
      }),
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(this.folder, name), text);
  }
}
