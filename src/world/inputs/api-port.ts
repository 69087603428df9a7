/**
 * The bridge's end inside the world. Messages of real clients arrive as inputs and go to the API
 * server, whose responses are passed out. It runs on the control plane or the load balancer, so
 * real clients still work when the laptop is off.
 */
import type { Connection, Machine, Process, Program } from '../../host/index.ts';
import type { ClientMessage, ServerMessage } from '../../k8s/client/wire.ts';

/** Passes a response out of the world. Responses are not part of history; only inputs are. */
export type ApiResponder = (client: number, message: ServerMessage) => void;

const program: Program = { name: 'bridge', start: () => ({}) };

export class ApiPort {
  private readonly machine: Machine;
  private readonly server: { readonly ip: string; readonly port: number };
  private readonly answer: ApiResponder;
  private readonly connections = new Map<number, Connection>();
  private process: Process | undefined;

  constructor(machine: Machine, server: { ip: string; port: number }, answer: ApiResponder) {
    this.machine = machine;
    this.server = server;
    this.answer = answer;
    machine.onHalt(() => this.halted());
  }

  /** Handles a client's message. `null` means that it has disconnected. */
  receive(client: number, message: unknown): void {
    const known = this.connections.get(client);
    if (message === null) {
      this.connections.delete(client);
      known?.close();
      return;
    }
    if (known !== undefined) return known.send(message as ClientMessage);
    // Other messages belong to a request whose connection is gone.
    if ((message as ClientMessage).type !== 'request') return;
    if (!this.machine.isOn) return this.answer(client, connectionLost('unreachable'));
    this.connect(client).send(message as ClientMessage);
  }

  private connect(client: number): Connection {
    const connection = this.machine.net.connect(
      this.owner(),
      this.server,
      {
        received: (payload) => this.answer(client, payload as ServerMessage),
        closed: (reason) => {
          if (this.connections.get(client) === connection) this.connections.delete(client);
          this.answer(client, connectionLost(reason));
        },
      },
      { detail: 'brief' },
    );
    this.connections.set(client, connection);
    return connection;
  }

  /** Returns the process that owns all connections, and restarts it if it was killed. */
  private owner(): Process {
    if (this.process?.isRunning === true) return this.process;
    const process = this.machine.spawn({ program, args: ['bridge'] });
    process.onExit(() => this.dropConnections('closed'));
    this.process = process;
    return process;
  }

  /** Drops all connections when the machine loses power, which sends no packets. */
  private halted(): void {
    this.process = undefined;
    this.dropConnections('unreachable');
  }

  private dropConnections(reason: string): void {
    const lost = [...this.connections.keys()];
    this.connections.clear();
    for (const client of lost) this.answer(client, connectionLost(reason));
  }
}

/**
 * Returns the message that tells the bridge that the connection and all its requests have failed.
 */
const connectionLost = (reason: string): ServerMessage => ({
  type: 'response',
  id: -1,
  response: { status: 503, body: reason },
});
