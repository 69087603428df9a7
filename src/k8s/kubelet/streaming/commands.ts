/**
 * exec and attach: carries the standard streams of a command, or of a container's main process,
 * over channels. Upstream: pkg/kubelet/kubelet_pods.go (GetExec, GetAttach) and containerd's
 * internal/cri/server/container_{exec,attach}.go.
 *
 * Simplified (kubectl exec, attach and cp): Terminal input is sent to the container one line at a
 * time, not key by key.
 *
 * Simplified (kubectl exec, attach and cp): Without `stdinOnce`, an attached client gets 100 ms more
 * of output after its input ends. containerd disconnects it at once, so that output may be lost.
 */
import { BackgroundWriters } from '../../../host/processes/background-writers.ts';
import { Inbox, type Tty, interrupt } from '../../../host/index.ts';
import type { Container } from '../../../host/runtime/index.ts';
import { type ApiRequest, channels } from '../../client/wire.ts';
import type { NodeContext } from '../context.ts';
import { queryFlag } from '../log-reader.ts';
import type { PodWorker } from '../pod-worker.ts';
import type { ResponseWriter, StreamSession } from './response-writer.ts';

/** The maximum unread input of a command. A real pipe would block its writer instead. */
const maxUnreadBytes = 64 * 1024 * 1024;

/** How long an attached client still gets output after its input has ended. */
const detachDelayMs = 100;

/** A streaming request and the container that it is for. */
export interface StreamRequest {
  readonly worker: PodWorker;
  /** The container's name. */
  readonly name: string;
  readonly request: ApiRequest;
}

function runningContainer(
  kubelet: NodeContext,
  { worker, name }: StreamRequest,
): Container | undefined {
  const { containers } = kubelet.runtime.recordsOf(worker.uid);
  return containers.findLast(({ config, state }) => config.name === name && state === 'running');
}

export function exec(
  kubelet: NodeContext,
  target: StreamRequest,
  reply: ResponseWriter,
): StreamSession | undefined {
  const container = runningContainer(kubelet, target);
  if (container === undefined) {
    reply.respond(500, `container not found ("${target.name}")`);
    return undefined;
  }
  const { query } = target.request;
  const words = query?.['command'] ?? [];
  const hasTty = queryFlag(query, 'tty');
  const tty: Tty | undefined = hasTty
    ? { columns: 80, rows: 24, foreground: [], isAtPrompt: false }
    : undefined;
  const stdin = new Inbox<string>();
  if (!queryFlag(query, 'stdin')) stdin.close();
  const writers = new BackgroundWriters();
  const sink = (channel: number) => ({
    writers: hasTty ? undefined : writers,
    write: (text: string) => {
      if (text !== '') reply.data(channel, text);
      return true;
    },
    end: () => undefined,
  });
  const stdout = sink(channels.stdout);
  reply.openStream(101);
  const started = kubelet.runtime.exec(container.id, {
    command: typeof words === 'string' ? [words] : words,
    stdin,
    stdout,
    stderr: hasTty ? stdout : sink(channels.stderr),
    ...(tty === undefined ? {} : { tty }),
  });
  if (!started.ok) {
    reply.error(`error executing command in container: ${started.error.message}`);
    return undefined;
  }
  const process = started.value;
  if (tty !== undefined) tty.foreground = [process];
  writers.endSession(process, () => reply.exit(process.exitCode ?? 0));
  let unread = 0;
  return {
    data: (channel, text, isEnd) => {
      unread = stdin.size === 0 ? text.length : unread + text.length;
      if (unread > maxUnreadBytes) {
        reply.error('error executing command in container: the command does not read its input');
        stdin.close();
      } else input({ stdin, tty }, channel, text, isEnd);
    },
    // The command goes on when its client leaves, as it does with containerd.
    ended: () => {
      reply.mute();
      stdin.close();
    },
  };
}

export function attach(
  kubelet: NodeContext,
  target: StreamRequest,
  reply: ResponseWriter,
): StreamSession | undefined {
  const container = runningContainer(kubelet, target);
  const { name, namespace = '' } = target.worker.pod.metadata;
  if (container === undefined) {
    reply.respond(500, `container ${target.name} not found in pod ${name}_${namespace}`);
    return undefined;
  }
  reply.openStream(101);
  const hasInput = queryFlag(target.request.query, 'stdin');
  const unwatch = container.log.watch((stream, text) => reply.data(channels[stream], text));
  const unfollow = container.log.follow(() => {
    if (container.log.isEnded) detach();
  });
  const detach = () => {
    leave();
    reply.exit(0);
  };
  const leave = () => {
    unwatch();
    unfollow();
    if (hasInput && container.config.isStdinOnce) container.stdin.close();
  };
  return {
    data: (channel, text, isEnd) => {
      const tty = container.process?.tty;
      if (!hasInput && channel !== channels.resize) return;
      const closes = isEnd && container.config.isStdinOnce;
      input({ stdin: container.stdin, tty }, channel, text, closes);
      if (isEnd && !closes) kubelet.timers.after(detachDelayMs, 'detach', detach);
    },
    ended: leave,
  };
}

interface Console {
  readonly stdin: Inbox<string>;
  readonly tty: Tty | undefined;
}

// oxlint-disable-next-line max-params -- a piece of a channel, and where it goes
function input({ stdin, tty }: Console, channel: number, text: string, isEnd: boolean): void {
  if (channel === channels.resize) return resize(tty, text);
  if (channel !== channels.stdin) return;
  if (tty !== undefined && text.includes('\x03')) {
    interrupt(tty);
    return;
  }
  if (tty !== undefined && text === '\x04') {
    // Ctrl-D at the beginning of a line: an empty read.
    stdin.push('');
    return;
  }
  if (text !== '') stdin.push(text);
  if (isEnd) stdin.close();
}

function resize(tty: Tty | undefined, text: string): void {
  if (tty === undefined) return;
  const width = /"Width":(\d+)/.exec(text)?.[1];
  const height = /"Height":(\d+)/.exec(text)?.[1];
  if (width !== undefined) tty.columns = Number(width);
  if (height !== undefined) tty.rows = Number(height);
  // Only the simulated kubectl sends this field.
  tty.screen = /"Screen":"([^"]+)"/.exec(text)?.[1];
}
