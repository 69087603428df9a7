/** Decides whether an outcome rests on a stand-in's guess. The notes and all diagnoses ask here. */
import type { Assumptions } from '../assumptions.ts';
import { formatGoDuration } from '../go/duration.ts';
import type { Guess } from './guess.ts';

/** A program that a stand-in did not run. */
export interface Skip {
  /** Empty for the image's own program. */
  readonly command: string;
  readonly place: 'application' | 'script' | 'probe' | 'hook';
  /** `read` if a script reads its output. `files` for a command such as `cp`, whose files are missing. */
  readonly kind: 'program' | 'read' | 'files';
}

/** One run of a stand-in's container. */
export interface StandInFacts extends Assumptions {
  readonly missingPaths?: readonly string[] | undefined;
  /** The latest is last. */
  readonly skips?: readonly Skip[];
}

/** An event or a state of a container. */
export type Outcome =
  /** The container has ended, or waits, although it should not. `error` is its last error line. */
  | {
      readonly is: 'stopped';
      readonly error: string;
      readonly script: string;
      readonly code?: number;
    }
  /** Another container of its Pod lacks a file in a volume that both mount. */
  | { readonly is: 'volumeEmpty' }
  | { readonly is: 'outOfMemory' }
  | FailedProbe
  | { readonly is: 'hookFailed'; readonly command: string }
  | { readonly is: 'notListening'; readonly ageMs: number }
  /** The container has refused or cut off a request after SIGTERM. */
  | { readonly is: 'terminated' }
  | { readonly is: 'callFailed'; readonly namespace?: string | undefined; readonly service: string }
  | { readonly is: 'probePassed' }
  /** The container runs under a memory limit. `settings` are its command and its variables, as `NAME=VALUE`. */
  | { readonly is: 'limited'; readonly limitBytes: number; readonly settings: readonly string[] };

export interface FailedProbe {
  readonly is: 'probeFailed';
  readonly isReadiness: boolean;
  /** Whether the stand-in's start time had not passed yet. */
  readonly isStarting: boolean;
  /** Set for an exec probe. */
  readonly command?: string | undefined;
  /** Set for an HTTP probe that got 404. */
  readonly missingPath?: string | undefined;
}

const mebibyte = 2 ** 20;
/** Most interpreters and virtual machines need more than this for a small application. */
const lowLimitBytes = 48 * mebibyte;
const lowLimitForJavaBytes = 128 * mebibyte;
const javaSetting = /(^|[\s/])java\s|\.[jw]ar\b|\b_?(JAVA|JDK|JVM|CATALINA|SPRING)_\w+=|-Xm[sx]\d/;
const heapOption = /-Xm[sx](\d+)([mg])\b|--max[-_]old[-_]space[-_]size=(\d+)/gi;
/** The errors that no skipped program would have prevented. */
const ownError =
  /forbidden|permission denied|not permitted|read-only file system|syntax error|bad address|resolve host|unbound variable|parameter not set|--crash/i;
/** Matches a command that asks another host. */
const remoteCommand = /\b(curl|wget|nc|nslookup|dig|kubectl) (?!.*(localhost|127\.0|\$))/;

const formatBytes = (bytes: number): string => `${Math.max(1, Math.round(bytes / mebibyte))}Mi`;

/** Returns undefined if a real program would have had the same outcome, as far as Kubarium can tell. */
export function guessBehind(outcome: Outcome, facts: StandInFacts): Guess | undefined {
  const { image, described, skips = [] } = facts;
  switch (outcome.is) {
    case 'stopped':
      return isOwnFailure(outcome) ? undefined : lastSkipped(facts, ['script', 'hook']);
    case 'volumeEmpty':
      return lastSkipped(facts, ['script', 'application']);
    case 'outOfMemory':
      return described.includes('memory')
        ? { is: 'memory', image, memory: formatBytes(facts.memoryBytes) }
        : undefined;
    case 'probeFailed':
      return guessBehindProbe(outcome, facts);
    case 'hookFailed':
      return mayNeedProgram(outcome.command, facts)
        ? { is: 'failedHook', image, command: outcome.command }
        : undefined;
    case 'notListening':
      return outcome.ageMs < facts.startMs ? startTimeOf(facts) : undefined;
    case 'terminated':
      return {
        is: 'sigterm',
        image,
        value: facts.sigterm,
        isDescribed: described.includes('sigterm'),
      };
    case 'callFailed': {
      const call = facts.calls.find(
        ({ namespace, service, need }) =>
          need === 'required' &&
          service === outcome.service &&
          namespace === (outcome.namespace ?? namespace),
      );
      if (call === undefined) return undefined;
      const { service, source, isDescribed } = call;
      return { is: 'call', image, service, source, isDescribed };
    }
    case 'probePassed': {
      const skip = skips.findLast(({ place }) => place === 'probe');
      return skip && !described.includes('readiness')
        ? { is: 'skippedProbe', image, command: skip.command }
        : undefined;
    }
    case 'limited':
      return described.includes('memory') ? undefined : guessBehindLimit(outcome, image);
  }
}

/** Whether a script has failed at something that ran, or always ends with this code. */
function isOwnFailure({ error, script, code }: Outcome & { is: 'stopped' }): boolean {
  const lastExit = /[;\n]\s*exit (\d+)[\s;]*$/.exec(script)?.[1];
  return (
    ownError.test(error) ||
    (error === '' && lastExit === `${code}` && !/\b(if|then)\b|&&|\|\|/.test(script))
  );
}

function lastSkipped(
  { image, skips = [] }: StandInFacts,
  places: readonly Skip['place'][],
): Guess | undefined {
  const all = skips.filter(({ place }) => places.includes(place));
  // A command such as `cp` was skipped only because of an earlier program.
  const skip = all.findLast(({ kind }) => kind !== 'files') ?? all.at(-1);
  if (skip === undefined) return undefined;
  return {
    is: skip.kind === 'read' ? 'emptyOutput' : 'skippedProgram',
    image,
    command: skip.command,
  };
}

const startTimeOf = ({ image, startMs }: StandInFacts): Guess => ({
  is: 'startTime',
  image,
  time: formatGoDuration(startMs),
});

/** Whether a command looks at a container in which a program did not run. */
const mayNeedProgram = (command: string, { skips = [] }: StandInFacts): boolean =>
  skips.length > 0 &&
  !remoteCommand.test(command) &&
  !/^(\S*sh -c )?(\S*false|exit \d+)$/.test(command);

function guessBehindProbe(probe: FailedProbe, facts: StandInFacts): Guess | undefined {
  const { image, readiness } = facts;
  const { isReadiness, command, missingPath } = probe;
  if (isReadiness && readiness === 'never') return { is: 'neverReady', image };
  if (probe.isStarting && facts.startMs > 0) return startTimeOf(facts);
  if (missingPath !== undefined && facts.missingPaths?.length)
    return { is: 'missingPath', image, path: missingPath };
  if (command !== undefined && readiness !== 'always' && mayNeedProgram(command, facts))
    return { is: 'failedProbe', image, command };
  const required = facts.calls.flatMap(({ need, service }) => (need === 'required' ? service : []));
  return isReadiness && readiness === 'calls' && required.length > 0
    ? { is: 'readyWithCalls', image, services: [...new Set(required)].join(', ') }
    : undefined;
}

function guessBehindLimit(
  { limitBytes, settings }: Outcome & { is: 'limited' },
  image: string,
): Guess | undefined {
  const text = settings.join(' ');
  const limit = formatBytes(limitBytes);
  for (const [option, java, unit = 'm', node] of text.matchAll(heapOption)) {
    const bytes = Number(java ?? node) * mebibyte * (/g/i.test(unit) ? 1024 : 1);
    if (bytes >= limitBytes) return { is: 'heapAboveLimit', image, limit, option };
  }
  if (limitBytes < lowLimitForJavaBytes && javaSetting.test(text))
    return { is: 'lowLimitForJava', image, limit };
  return limitBytes < lowLimitBytes ? { is: 'lowLimit', image, limit } : undefined;
}
