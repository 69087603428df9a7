/**
 * The messages between a host page and an embedded Kubarium: plain objects sent with `postMessage`,
 * each with its name under `kubarium`. The documentation on embedding has examples.
 */
import type { LessonView } from '../../../worker/protocol.ts';
import type { Theme } from '../../state/settings.svelte.ts';
import type { Grade } from '../../../lib/grade.ts';
import { isLanguage, type Language, languageCodes } from '../../../lib/languages.ts';
import { solvedStepsOf } from '../../../worker/for-lessons.ts';

export type EmbedCommand =
  | {
      readonly do: 'open';
      readonly lesson: string;
      readonly isAnew: boolean;
      readonly session?: string;
      /** For the marks page's frame: the simulated ms to show. */
      readonly at?: number;
      /** For that frame too: the text of a pack with the lesson, if the browser stores none. */
      readonly pack?: string;
    }
  | { readonly do: 'run'; readonly command: string }
  | { readonly do: 'look'; readonly language?: Language; readonly theme?: Theme }
  | { readonly do: 'state' }
  | { readonly do: 'result'; readonly name: string };

/** The reason why a command is refused, written for the host page's author. */
export interface EmbedRefusal {
  readonly why: string;
}

/**
 * Returns the origin that the value of `?embed` allows as the host page, or `*` for any. A host name
 * without a scheme means HTTPS.
 */
export function hostOriginOf(value: string): string {
  if (/^(|\*|1|true|yes|on)$/i.test(value)) return '*';
  try {
    return new URL(/^https?:/i.test(value) ? value : `https://${value}`).origin;
  } catch {
    // A mistyped restriction must not allow every host.
    return location.origin;
  }
}

const MAX_COMMAND_LENGTH = 1_000;

/** Parses a message. Returns undefined if it is not for Kubarium, since other scripts post too. */
export function parseEmbedCommand(data: unknown): EmbedCommand | EmbedRefusal | undefined {
  if (typeof data !== 'object' || data === null || !Object.hasOwn(data, 'kubarium'))
    return undefined;
  const {
    kubarium: what,
    lesson,
    anew,
    session,
    at,
    pack,
    name,
    command,
    language,
    theme,
  } = data as Record<string, unknown>;
  switch (what) {
    case 'open':
      if (session !== undefined && typeof session !== 'string')
        return { why: '"session" must be the text of a result file or a session file' };
      return typeof lesson === 'string' && lesson !== ''
        ? {
            do: 'open',
            lesson,
            isAnew: anew === true,
            ...(session !== undefined && { session }),
            ...(Number.isFinite(at) && { at: Number(at) }),
            ...(typeof pack === 'string' && { pack }),
          }
        : { why: '"open" needs the id of a lesson: {kubarium: "open", lesson: "your-first-pod"}' };
    case 'run':
      return readCommand(command);
    case 'look':
      return readLook(language, theme);
    case 'state':
      return { do: 'state' };
    case 'result':
      return { do: 'result', name: typeof name === 'string' ? name.slice(0, 80) : '' };
    default:
      return {
        why: `there is no "${String(what).slice(0, 40)}": there are open, run, look, state and result`,
      };
  }
}

function readCommand(command: unknown): EmbedCommand | EmbedRefusal {
  if (typeof command !== 'string' || command.trim() === '') {
    return { why: '"run" needs a command: {kubarium: "run", command: "kubectl get pods"}' };
  }
  if (command.length > MAX_COMMAND_LENGTH) {
    return { why: `a command has at most ${MAX_COMMAND_LENGTH} characters` };
  }
  // oxlint-disable-next-line no-control-regex
  if (/[\0-\x1f\x7f]/.test(command)) return { why: 'a command is one line of text, without keys' };
  return { do: 'run', command };
}

function readLook(language: unknown, theme: unknown): EmbedCommand | EmbedRefusal {
  const isTheme = theme === 'abyss' || theme === 'chart';
  if ((language !== undefined && !isLanguage(language)) || (theme !== undefined && !isTheme)) {
    const codes = languageCodes.map((code) => `"${code}"`).join(' or ');
    return { why: `language is ${codes}, theme is "abyss" (dark) or "chart" (light)` };
  }
  return { do: 'look', ...(isLanguage(language) && { language }), ...(isTheme && { theme }) };
}

/** The learner's progress, for a host page that records it. */
export interface EmbedProgress {
  readonly lesson: string | undefined;
  readonly step: string | undefined;
  readonly solved: readonly string[];
  readonly steps: number;
  readonly goals: readonly string[];
  readonly isFinished: boolean;
  readonly isGivenUp?: true;
  /** Set in a graded assignment. */
  readonly grade?: Pick<Grade, 'points' | 'maxPoints'>;
}

/** Returns the learner's progress. A demonstrated step does not count. */
export function progressOf(view: LessonView | undefined): EmbedProgress {
  const steps = view?.steps ?? [];
  const solved = view === undefined ? [] : solvedStepsOf(view);
  const goals = view?.isShown ? [] : (view?.goals ?? []).filter(({ isMet }) => isMet);
  return {
    lesson: view?.id,
    step: view?.step,
    solved,
    steps: steps.length,
    goals: goals.map(({ id }) => id),
    isFinished: steps.length > 0 && solved.length === steps.length,
    ...(view?.isGivenUp && { isGivenUp: true }),
    ...(view?.grade && { grade: { points: view.grade.points, maxPoints: view.grade.maxPoints } }),
  };
}
