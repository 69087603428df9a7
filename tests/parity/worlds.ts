/**
 * Two clusters with the same setup. The real kubectl uses one through the bridge, and our kubectl
 * uses the other. Their output must be the same.
 */
import { spawn } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { ApiConnection, ApiLink } from '../../src/cli/bridge/api-link.ts';
import { createBridge } from '../../src/cli/bridge/bridge.ts';
import { selectWorld } from '../../src/cli/open-world.ts';
import { PacedWorld } from '../../src/cli/paced-world.ts';
import { ScriptRunner } from '../../src/cli/script-runner.ts';
import { ScriptWorld } from '../../src/cli/script-world.ts';
import type { ServerMessage } from '../../src/k8s/client/wire.ts';
import { kubectl } from '../../src/programs/kubectl/kubectl.ts';
import type { RunResult } from '../../src/library/kubarium.d.ts';
import { sharedStreamBook } from '../../src/lib/shared-stream.ts';

export type CommandOutput = RunResult;

/** The exit code of a command that timed out. */
const timedOut = 124;

/**
 * A world for tests that reach into its machines, or must keep a recording's exact times. Other
 * tests use the library's `createCluster`.
 */
export class ConsoleWorld extends ScriptWorld {
  /** This runner adds no notes of background programs, which a real kubectl cannot print. */
  override readonly scripts = new ScriptRunner((input) => this.enter(input));

  constructor(name = 'three-nodes@1.33') {
    // The real kubectl's recordings list Pods in the order of the names that this stream gave.
    super({ ...selectWorld(name), book: sharedStreamBook });
  }

  file(name: string, text: string): void {
    this.enter({ type: 'file', path: name, text });
    this.run(1);
  }

  run(ms: number): void {
    this.world.runUntil(this.world.now + ms);
  }

  /** Runs a script until it exits, for at most `mostMs`. */
  script(text: string, mostMs = 300_000): CommandOutput {
    let stdout = '';
    let stderr = '';
    let code: number | undefined;
    const running = this.scripts.start(text, undefined, {
      printed: (stream, more) => {
        if (stream === 'stdout') stdout += more;
        else stderr += more;
      },
      ended: (result) => (code = result),
    });
    const until = this.world.now + mostMs;
    while (code === undefined && this.world.now < until) this.run(5);
    if (code === undefined) {
      running.interrupt();
      this.run(1_000);
      code = timedOut;
    }
    return { stdout, stderr, code };
  }
}

/** An ApiLink that detects when its clients are idle. */
class IdleDetector implements ApiLink {
  private readonly link: ApiLink;
  private readonly streams = new Set<string>();
  private lastLine = 0;
  private saidAt = 0;

  constructor(link: ApiLink) {
    this.link = link;
  }

  /** Whether a stream is open, or no message has been sent for a while. */
  get isWaiting(): boolean {
    return this.streams.size > 0 || performance.now() - this.saidAt > 800;
  }

  /** Marks the start of a command. It does not count as waiting before its first message. */
  begin(): void {
    this.saidAt = Infinity;
  }

  private recordActivity(): void {
    this.saidAt = performance.now();
  }

  open(onMessage: (message: ServerMessage) => void): ApiConnection {
    const name = (this.lastLine += 1);
    const ended = (id: number) => this.streams.delete(`${name}/${id}`);
    const line = this.link.open((message) => {
      this.recordActivity();
      if (message.type === 'response' && message.isStream === true) {
        this.streams.add(`${name}/${message.id}`);
      } else if (message.type === 'end') ended(message.id);
      onMessage(message);
    });
    return {
      send: (message) => {
        this.recordActivity();
        if (message.type === 'cancel') ended(message.id);
        line.send(message);
      },
      close: () => {
        for (const key of this.streams) if (key.startsWith(`${name}/`)) this.streams.delete(key);
        line.close();
      },
    };
  }
}

/** A ConsoleWorld with a bridge, and a real kubectl in the PATH of its commands. */
export class BridgedWorld extends ConsoleWorld {
  private readonly paced: PacedWorld;
  private readonly listening: IdleDetector;
  private readonly bridge: Server;
  readonly folder = mkdtempSync(path.join(tmpdir(), 'parity-'));
  /** A file with one byte for each kubectl start that has not been given simulated time yet. */
  private readonly starts = path.join(this.folder, '.starts');

  private constructor(binary: string, name?: string) {
    super(name);
    this.answer = (client, message) => this.paced.answer(client, message);
    this.paced = new PacedWorld(this.world, 0);
    this.listening = new IdleDetector(this.paced);
    this.bridge = createBridge(this.listening);
    this.bridge.on('connection', () => this.passStarts());
    writeFileSync(this.starts, '');
    const wrapper = path.join(this.folder, 'kubectl');
    // kubectl prints its own name in some messages.
    writeFileSync(wrapper, `#!/bin/bash\necho >>${this.starts}\nexec -a kubectl ${binary} "$@"\n`);
    chmodSync(wrapper, 0o755);
  }

  static async start(binary: string, name?: string): Promise<BridgedWorld> {
    const made = new BridgedWorld(binary, name);
    const { bridge, folder } = made;
    await new Promise<void>((resolve) => bridge.listen(0, '127.0.0.1', resolve));
    const { port } = bridge.address() as AddressInfo;
    writeFileSync(path.join(folder, 'config'), kubeconfig(`http://127.0.0.1:${port}`));
    made.paced.start();
    return made;
  }

  /**
   * Advances the clock by our kubectl's start-up time, since it is stopped while the real one
   * starts.
   */
  private passStarts(): void {
    this.run(statSync(this.starts).size * (kubectl.startMs ?? 0));
    writeFileSync(this.starts, '');
  }

  override file(name: string, text: string): void {
    super.file(name, text);
    writeFileSync(path.join(this.folder, name), text);
  }

  /**
   * Runs a command line on the real machine. Simulated time passes only while it waits.
   * @param speed simulated ms per real ms.
   * @param mostMs simulated ms after which it is interrupted.
   */
  async real(line: string, speed: number, mostMs: number): Promise<CommandOutput> {
    this.listening.begin();
    let wasWaiting = false;
    const until = this.world.now + mostMs;
    const watch = setInterval(() => {
      const { isWaiting } = this.listening;
      if (isWaiting !== wasWaiting) this.paced.speed = isWaiting ? speed : 0;
      wasWaiting = isWaiting;
      if (this.world.now > until) stop();
    }, 2);
    const { folder } = this;
    const child = spawn('bash', ['-c', line], {
      cwd: folder,
      env: {
        PATH: `${folder}:/usr/bin:/bin`,
        HOME: folder,
        // kubectl starts faster without the garbage collector.
        GOGC: 'off',
        GOMAXPROCS: '1',
        KUBECONFIG: path.join(folder, 'config'),
      },
      stdio: ['ignore', 'pipe', 'pipe'],
      // Use a process group, so that child processes are stopped too.
      detached: true,
    });
    let isLate = false;
    const stop = () => {
      if (isLate || child.pid === undefined) return;
      isLate = true;
      process.kill(-child.pid, 'SIGINT');
    };
    const alarm = setTimeout(stop, 60_000);
    let stdout = '';
    let stderr = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    const code = await new Promise<number>((resolve) =>
      child.on('close', (result) => resolve(isLate ? timedOut : (result ?? timedOut))),
    );
    clearTimeout(alarm);
    clearInterval(watch);
    this.paced.speed = 0;
    this.passStarts();
    return { stdout, stderr, code };
  }

  async stop(): Promise<void> {
    this.paced.stop();
    this.bridge.closeAllConnections();
    await new Promise((resolve) => this.bridge.close(resolve));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

const kubeconfig = (server: string): string => `apiVersion: v1
kind: Config
clusters:
- name: kubernetes
  cluster:
    server: ${server}
users:
- name: kubernetes-admin
  user: {}
contexts:
- name: kubernetes-admin@kubernetes
  context:
    cluster: kubernetes
    user: kubernetes-admin
current-context: kubernetes-admin@kubernetes
`;

/** Returns the path of `kubectl.VERSION` next to the installed kubectl, if it exists. */
export function findKubectl(version: string): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(':');
  const plain = folders
    .map((folder) => path.join(folder, 'kubectl'))
    .find((file) => existsSync(file));
  if (plain === undefined) return undefined;
  const exact = path.join(path.dirname(realpathSync(plain)), `kubectl.${version}`);
  return existsSync(exact) ? exact : undefined;
}
