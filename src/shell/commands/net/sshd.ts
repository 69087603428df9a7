/**
 * `sshd`: runs a login shell or one command for a client whose key the account authorizes.
 *
 * Simplified (SSH): Connections are not encrypted. The client names its public key, and does not
 * have to prove that it has the private key.
 */
import { BackgroundWriters } from '../../../host/processes/background-writers.ts';
import {
  type Connection,
  Inbox,
  type Process,
  type OutputSink,
  type Tty,
  interrupt,
  take,
  loginEnvironment,
} from '../../../host/index.ts';
import { lookupAccount } from '../accounts.ts';
import { command } from '../../command.ts';
import { hangUp } from '../../processes/hang-up.ts';
import { type ChannelMessage, RemoteChannels } from './ssh-forwarding.ts';
import { startParameters } from '../../../host/kernel-facts/index.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import { currentCommand, withoutCommand } from '../../../host/processes/command-tracer.ts';

/** A message between client and server. `code` is an exit code. */
export type SshMessage =
  | {
      readonly type: 'open';
      readonly user: string;
      readonly key: string;
      readonly command?: string;
      /** Whether the client only forwards ports (`-N`). */
      readonly runsNothing?: true;
      /** Whether a program such as minikube logs in, so that the files it writes are not the user's. */
      readonly isAutomatic?: true;
      /** The width of the client's terminal. Absent if it has none. */
      readonly columns?: number;
      readonly screen?: string | undefined;
    }
  | ChannelMessage
  | { readonly type: 'denied' }
  | { readonly type: 'input'; readonly text: string }
  | { readonly type: 'end-of-input' }
  | { readonly type: 'interrupt' }
  /** The client's terminal was closed. Unlike a lost connection, this also ends the shell's jobs. */
  | { readonly type: 'hang-up' }
  | { readonly type: 'stdout' | 'stderr'; readonly text: string }
  | { readonly type: 'exit'; readonly code: number };

export const sshPort = 22;

/** The time for the key exchange and the PAM session. */
const loginMs = 150;

export const sshd = command('sshd', { simulated: '', noEffect: 'D' }, function* (process) {
  const listener = process.net.listen(process, sshPort, (connection) => {
    const session = new Session(process, connection);
    return {
      received: (message) => session.receive(message as SshMessage),
      closed: () => session.disconnect(),
    };
  });
  if (listener === undefined) {
    process.printError('error: Bind to port 22 on 0.0.0.0 failed: Address already in use.\n');
    return 255;
  }
  process.print('Server listening on 0.0.0.0 port 22.\n');
  yield* take(new Inbox());
  return 0;
});

/** The server's side of one connection. */
class Session {
  private readonly server: Process;
  private readonly connection: Connection;
  private readonly writers = new BackgroundWriters();
  private readonly stdin = new Inbox<string>();
  /** Set once the client has logged in. */
  private channels: RemoteChannels | undefined;
  private tty: Tty | undefined;
  private shell: Process | undefined;

  constructor(server: Process, connection: Connection) {
    this.server = server;
    this.connection = connection;
  }

  receive(message: SshMessage): void {
    if (message.type === 'open') this.open(message);
    else if ('channel' in message) this.channels?.receive(message);
    else if (message.type === 'input') this.stdin.push(message.text);
    else if (message.type === 'end-of-input') this.stdin.close();
    else if (message.type === 'interrupt' && this.tty !== undefined) interrupt(this.tty);
    else if (message.type === 'hang-up' && this.shell?.isRunning) hangUp(this.shell);
  }

  disconnect(): void {
    this.channels?.closeAll();
    this.shell?.kill('SIGHUP');
  }

  private open({
    user,
    key,
    command,
    columns,
    screen,
    runsNothing,
    isAutomatic,
  }: SshMessage & { type: 'open' }): void {
    const { server } = this;
    const account = lookupAccount(server.files, user);
    const keys = account && server.files.read(`${account.home}/.ssh/authorized_keys`);
    const program = server.machine.programs.get('bash');
    const isKnown = key !== '' && keys?.split('\n').includes(key) === true;
    if (!isKnown || account === undefined || program === undefined)
      return this.send({ type: 'denied' });
    const { home, identity } = account;
    const isAudited = identity.uid === 0 && server.machine.rootUseListener !== undefined;
    const { ip, port } = this.connection.remote;
    server.print(`Accepted publickey for ${user} from ${ip} port ${port} ssh2\n`);
    this.channels = new RemoteChannels(server, (message) => this.send(message));
    if (runsNothing) return;
    if (columns !== undefined) this.tty = { columns, screen, foreground: [], isAtPrompt: false };
    withoutCommand(() => startParameters(server.machine.files));
    if (server.machine.files.read('/etc/environment')) showNote(server, 'etcEnvironment');
    this.shell = server.machine.spawn({
      program,
      args: command === undefined ? ['-bash'] : ['bash', '-c', command],
      setUpMs: loginMs,
      cwd: home,
      user,
      identity: isAudited ? { ...identity, checks: 'audited' } : identity,
      parent: server,
      command: currentCommand(),
      isUsers: !isAutomatic && server.container === undefined,
      env: loginEnvironment(user, home),
      stdin: this.stdin,
      stdout: this.sink('stdout'),
      stderr: this.sink(this.tty === undefined ? 'stderr' : 'stdout'),
      ...(this.tty === undefined ? {} : { tty: this.tty }),
    });
    if (this.tty !== undefined) this.tty.foreground = [this.shell];
    const { shell } = this;
    this.writers.endSession(shell, () => this.send({ type: 'exit', code: shell.exitCode ?? 255 }));
  }

  private sink(type: 'stdout' | 'stderr'): OutputSink {
    return {
      writers: this.tty === undefined ? this.writers : undefined,
      write: (text) => {
        if (this.connection.isOpen) this.send({ type, text });
        return this.connection.isOpen;
      },
      end: () => undefined,
    };
  }

  private send(message: SshMessage): void {
    if (this.connection.isOpen) this.connection.send(message, 'ssh');
  }
}
