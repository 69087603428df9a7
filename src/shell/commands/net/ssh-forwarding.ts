/** `ssh -L` and `-D`: each forwarded connection is a channel inside the SSH connection (RFC 4254). */
import { bindTcp, listenAddress } from '../../../host/net/bind.ts';
import { errnoMessage } from '../../../host/files/errno.ts';
import type { CloseReason, Connection, ConnectionHandler, Process } from '../../../host/index.ts';
import { isIp } from '../../../host/net/address.ts';
import { addressInHosts } from '../../../host/net/resolver.ts';
import type { SocksMessage } from '../../../host/net/socks.ts';
import { isPort } from './nc.ts';

export const closeMessages: Readonly<Record<CloseReason, string>> = {
  closed: 'Connection closed',
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  timeout: 'Connection timed out',
  unreachable: 'No route to host',
};

interface HostPort {
  readonly host: string;
  readonly port: number;
}

export type ChannelMessage = { readonly channel: number } & (
  | { readonly type: 'channel-open'; readonly target: HostPort }
  | { readonly type: 'channel-opened' }
  | { readonly type: 'channel-data'; readonly payload: unknown }
  /** `problem` says why the channel could not be opened. */
  | { readonly type: 'channel-close'; readonly problem?: string }
);

type Send = (message: ChannelMessage) => void;

/** A local port to forward. Without a target, each client names its own with SOCKS5. */
export interface Forward extends HostPort {
  readonly target?: HostPort;
}

/** Parses `[ADDRESS:]PORT` for `-D`, or `[ADDRESS:]PORT:HOST:PORT` for `-L`. Returns undefined if it is invalid. */
export function parseForward(option: 'D' | 'L', text: string): Forward | undefined {
  const parts = text.split(':');
  const target =
    option === 'L' ? { port: Number(parts.pop()), host: parts.pop() ?? '' } : undefined;
  const port = Number(parts.pop());
  if (parts.length > 1 || !isPort(port) || (target && !isPort(target.port))) return undefined;
  return {
    host: (parts[0] ?? 'localhost').replace(/^\*?$/, '0.0.0.0'),
    port,
    ...(target && { target }),
  };
}

/** The client's end of the channels. */
export class LocalChannels {
  private readonly process: Process;
  private readonly send: Send;
  private readonly channels = new Map<number, { connection: Connection; isSocks: boolean }>();
  private lastChannel = 0;

  constructor(process: Process, send: Send) {
    this.process = process;
    this.send = send;
  }

  /** Listens on a local port. A failure is printed, and does not end the session. */
  listen({ host, port, target }: Forward): void {
    const ip = listenAddress(this.process, host);
    const listener =
      ip === undefined
        ? 'EADDRNOTAVAIL'
        : bindTcp(this.process, { ip, port }, (connection) => this.accept(connection, target));
    if (typeof listener !== 'string') return;
    this.process.printError(
      `bind [${ip ?? host}]:${port}: ${errnoMessage(listener)}\nCould not request local forwarding.\n`,
    );
  }

  receive(message: ChannelMessage): void {
    const { connection, isSocks } = this.channels.get(message.channel) ?? {};
    if (message.type === 'channel-data') connection?.send(message.payload);
    else if (message.type === 'channel-opened' && isSocks)
      connection?.send({ type: 'socks-granted' } satisfies SocksMessage);
    else if (message.type === 'channel-close') {
      if (message.problem !== undefined)
        this.process.printError(
          `channel ${message.channel}: open failed: connect failed: ${message.problem}\n`,
        );
      this.channels.delete(message.channel);
      connection?.close();
    }
  }

  private accept(connection: Connection, fixedTarget: HostPort | undefined): ConnectionHandler {
    const channel = ++this.lastChannel;
    const open = ({ host, port }: HostPort): void => {
      this.channels.set(channel, { connection, isSocks: fixedTarget === undefined });
      this.send({ type: 'channel-open', channel, target: { host, port } });
    };
    if (fixedTarget !== undefined) open(fixedTarget);
    return {
      received: (payload) => {
        const request = payload as SocksMessage;
        if (this.channels.has(channel)) this.send({ type: 'channel-data', channel, payload });
        else if (request.type === 'socks-connect') open(request);
        else connection.close();
      },
      closed: () => {
        if (this.channels.delete(channel)) this.send({ type: 'channel-close', channel });
      },
    };
  }
}

/** Limits a session's channels, because a port that is forwarded to itself opens them without end. */
const maxChannels = 256;

/** The server's end of the channels. */
export class RemoteChannels {
  private readonly process: Process;
  private readonly send: Send;
  /** `waiting` has the data that arrived before the connection opened. */
  private readonly channels = new Map<number, { connection: Connection; waiting: unknown[] }>();

  constructor(process: Process, send: Send) {
    this.process = process;
    this.send = send;
  }

  receive(message: ChannelMessage): void {
    const { connection, waiting } = this.channels.get(message.channel) ?? {};
    if (message.type === 'channel-open') this.open(message.channel, message.target);
    else if (message.type === 'channel-data') {
      if (connection?.isOpen) connection.send(message.payload);
      else waiting?.push(message.payload);
    } else if (message.type === 'channel-close') {
      this.channels.delete(message.channel);
      connection?.close();
    }
  }

  closeAll(): void {
    for (const { connection } of this.channels.values()) connection.close();
    this.channels.clear();
  }

  private open(channel: number, { host, port }: HostPort): void {
    const { process, send, channels } = this;
    const refuse = (problem: string): void => send({ type: 'channel-close', channel, problem });
    if (channels.size >= maxChannels) return refuse('Too many open files');
    const ip = isIp(host) ? host : addressInHosts(process, host);
    if (ip === undefined)
      return refuse(`Kubarium looks for ${host} only in the server's /etc/hosts`);
    const waiting: unknown[] = [];
    let hasOpened = false;
    const handler: ConnectionHandler = {
      opened(connection) {
        hasOpened = true;
        send({ type: 'channel-opened', channel });
        for (const payload of waiting.splice(0)) connection.send(payload);
      },
      received: (payload) => send({ type: 'channel-data', channel, payload }),
      closed(reason) {
        channels.delete(channel);
        if (hasOpened) send({ type: 'channel-close', channel });
        else refuse(closeMessages[reason]);
      },
    };
    channels.set(channel, {
      connection: process.net.connect(process, { ip, port }, handler),
      waiting,
    });
  }
}
