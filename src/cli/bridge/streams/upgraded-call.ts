/** Connects an upgraded request in the world to the client's transport, in both directions. */
import type { ApiRequest, ApiResponse, WatchEvent } from '../../../k8s/client/wire.ts';
import { channels } from '../../../k8s/client/wire.ts';
import { ByteDecoder, bytesOf } from '../../../kernel/bytes.ts';
import type { Completion } from '../../../lib/terminal/tab-completion.ts';
import type { ApiCall, ResponseListener } from '../api-link.ts';
import { LineDiscipline } from './line-discipline.ts';
import type { Transport, WorldSide } from './transport.ts';

/** Completes the handshake, and returns the transport; undefined if the handshake fails. */
export type Accept = (world: WorldSide) => Transport | undefined;

export interface UpgradeHandlers {
  readonly accept: Accept;
  readonly refuse: (response: ApiResponse) => void;
  /** Called with the number of bytes passed to the world. */
  readonly onInput: (bytes: number) => void;
  readonly complete: (pod: string, line: string) => Completion | undefined;
}

export class UpgradedCall implements ResponseListener, WorldSide {
  call: ApiCall | undefined;
  private readonly accept: Accept;
  private readonly refuse: (response: ApiResponse) => void;
  private readonly onInput: (bytes: number) => void;
  private readonly decoders = new Map<number, ByteDecoder>();
  private readonly discipline: LineDiscipline | undefined;
  private transport: Transport | undefined;
  private isAnswered = false;

  constructor(request: ApiRequest, { accept, refuse, onInput, complete }: UpgradeHandlers) {
    this.onInput = onInput;
    this.accept = accept;
    this.refuse = refuse;
    if (isTerminal(request)) {
      const pod = request.path.replace(/^.*\/namespaces\/(.*)\/pods\/(.*)\/\w+$/, '$1/$2');
      this.discipline = new LineDiscipline(
        (text) => this.call?.data(channels.stdin, text),
        (text) => this.transport?.send(channels.stdout, bytesOf(text)),
        (line) => complete(pod, line),
      );
    }
  }

  response(response: ApiResponse, isStream: boolean): void {
    if (this.isAnswered) return;
    this.isAnswered = true;
    if (!isStream) return this.refuse(response);
    this.transport = this.accept(this);
    if (this.transport === undefined) this.call?.cancel();
  }

  event(_event: WatchEvent): void {
    // Watches are never upgraded.
  }

  data(channel: number, text: string, isEnd: boolean): void {
    const shown =
      channel === channels.stdout ? (this.discipline?.translateOutput(text) ?? text) : text;
    if (shown !== '') this.transport?.send(channel, bytesOf(shown));
    if (isEnd) this.transport?.endOf(channel);
  }

  end(): void {
    this.transport?.close();
  }

  received(channel: number, bytes: Uint8Array, isEnd = false): void {
    this.onInput(bytes.length);
    const decoder = this.decoders.get(channel) ?? new ByteDecoder();
    this.decoders.set(channel, decoder);
    const text = decoder.write(bytes, isEnd);
    if (this.discipline !== undefined && channel === channels.resize)
      this.discipline.columns = Number(
        /.*"width": *([1-9]\d*)/is.exec(text)?.[1] ?? this.discipline.columns,
      );
    if (this.discipline !== undefined && channel === channels.stdin) {
      this.discipline.handleInput(text);
      if (!isEnd) return;
      return this.call?.data(channel, '', true);
    }
    if (text !== '' || isEnd) this.call?.data(channel, text, isEnd);
  }

  disconnected(): void {
    this.call?.cancel();
  }
}

/** Returns whether the request has an interactive terminal (`tty` and `stdin`). */
function isTerminal({ path, query }: ApiRequest): boolean {
  const isCommand = /\/(?:exec|attach)$/.test(path);
  const has = (name: string) => /^(?:1|t|true)$/i.test(String(query?.[name] ?? ''));
  return isCommand && has('tty') && has('stdin');
}
