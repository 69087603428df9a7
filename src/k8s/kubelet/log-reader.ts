/** Reads a container's log with the options of `kubectl logs`. */
import { parseTime } from '../../kernel/calendar.ts';
import type { ContainerStatus, PodStatus } from '../../api/types.gen.ts';
import { type ContainerLog, type LogLine, nanoTime } from '../../host/runtime/index.ts';
import { parseBool } from '../../lib/go/strconv.ts';

export interface LogOptions {
  readonly isPrevious: boolean;
  readonly follows: boolean;
  readonly hasTimestamps: boolean;
  readonly tailLines: number | undefined;
  /** ms since 1970; earlier lines are left out. */
  readonly since: number | undefined;
  readonly limitBytes: number | undefined;
}

type Query = Readonly<Record<string, string | readonly string[]>>;

/** Returns the first value of a query parameter. */
export function queryValue(query: Query | undefined, name: string): string | undefined {
  const value = query?.[name];
  return typeof value === 'string' || value === undefined ? value : value[0];
}

/** Parses a query parameter as Go's strconv.ParseBool does. Invalid values are false. */
export const queryFlag = (query: Query | undefined, name: string): boolean =>
  parseBool(queryValue(query, name) ?? '') === true;

/** @param now ms since 1970. */
export function parseLogOptions(query: Query | undefined, now: number): LogOptions {
  const number = (name: string) => {
    const text = queryValue(query, name);
    return text === undefined || text === '' ? undefined : Number(text);
  };
  const seconds = number('sinceSeconds');
  const tail = number('tailLines');
  return {
    isPrevious: queryFlag(query, 'previous'),
    follows: queryFlag(query, 'follow'),
    hasTimestamps: queryFlag(query, 'timestamps'),
    tailLines: tail === undefined || tail < 0 ? undefined : tail,
    since:
      seconds === undefined
        ? parseTime(queryValue(query, 'sinceTime') ?? '')
        : now - seconds * 1000,
    limitBytes: number('limitBytes'),
  };
}

/**
 * Returns the ID of the container whose log is requested, or an error. The rules are those of
 * pkg/kubelet/kubelet_pods.go.
 */
export function findLogContainer(
  pod: string,
  name: string,
  status: PodStatus | undefined,
  isPrevious: boolean,
): { readonly id: string } | { readonly problem: string } {
  const subject = `container "${name}" in pod "${pod}"`;
  const found = statusLists
    .flatMap((list) => status?.[list] ?? [])
    .find((one) => one.name === name);
  if (found === undefined) return { problem: `${subject} is not available` };
  const { state, lastState, containerID = '' } = found;
  const earlierId = lastState?.terminated?.containerID || undefined;
  const latestId = state?.running ? containerID : state?.terminated?.containerID || earlierId;
  const id = isPrevious ? earlierId : latestId;
  if (id !== undefined) return { id: id.replace(/^containerd:\/\//, '') };
  return {
    problem: isPrevious
      ? `previous terminated ${subject} not found`
      : `${subject} is ${describeState(found)}`,
  };
}

const statusLists = [
  'containerStatuses',
  'ephemeralContainerStatuses',
  'initContainerStatuses',
] as const;

const waitingTexts = new Map([
  ['ErrImagePull', "image can't be pulled"],
  ['ImagePullBackOff', 'trying and failing to pull image'],
]);

/** Describes the state of a container that has no log. */
function describeState({ state, lastState }: ContainerStatus): string {
  if (state?.terminated || lastState?.terminated) return 'terminated';
  if (state?.waiting === undefined) return 'waiting to start - no logs yet';
  const { reason = '' } = state.waiting;
  return `waiting to start: ${waitingTexts.get(reason) ?? reason}`;
}

/** Reads a log incrementally. */
export class LogReader {
  private readonly log: ContainerLog;
  private readonly options: LogOptions;
  /** How many lines, dropped ones included, have been read. */
  private position: number;
  private bytesLeft: number;

  constructor(log: ContainerLog, options: LogOptions) {
    this.log = log;
    this.options = options;
    this.bytesLeft = options.limitBytes ?? Infinity;
    const { tailLines } = options;
    this.position =
      tailLines === undefined ? 0 : Math.max(0, log.dropped + log.lines.length - tailLines);
  }

  /** Whether the log has ended or the byte limit is reached. */
  get isOver(): boolean {
    return this.log.isEnded || this.bytesLeft <= 0;
  }

  /** Returns the lines added since the last call. */
  read(): string {
    const { lines, dropped } = this.log;
    let text = '';
    for (let i = Math.max(this.position - dropped, 0); i < lines.length; i++) {
      const line = lines[i] as LogLine;
      if (this.options.since !== undefined && line.time < this.options.since) continue;
      text += this.options.hasTimestamps
        ? `${nanoTime(line.time)} ${line.text}\n`
        : `${line.text}\n`;
    }
    this.position = dropped + lines.length;
    const cut = text.length > this.bytesLeft ? text.slice(0, this.bytesLeft) : text;
    this.bytesLeft -= cut.length;
    return cut;
  }
}
