/**
 * What a page says to the Kubarium in its frame, and hears from it: plain objects through `postMessage`,
 * each with its name under `kubarium`. lessons/README.md shows them at work.
 */
import type { LessonView } from '../../worker/protocol.ts';
import type { Theme } from '../state/settings.svelte.ts';
import type { Language } from '../words/index.svelte.ts';

export type Asked =
  | { readonly do: 'open'; readonly lesson: string; readonly isAnew: boolean }
  | { readonly do: 'run'; readonly command: string }
  | { readonly do: 'look'; readonly language?: Language; readonly theme?: Theme }
  | { readonly do: 'state' };

/** Why something is not done: said to whoever writes the page around. */
export interface Refused {
  readonly why: string;
}

const LONGEST_COMMAND = 1_000;

/** Undefined for what is said to somebody else: a page has many frames and scripts that talk. */
export function askedIn(data: unknown): Asked | Refused | undefined {
  if (typeof data !== 'object' || data === null || !Object.hasOwn(data, 'kubarium'))
    return undefined;
  const {
    kubarium: what,
    lesson,
    anew,
    command,
    language,
    theme,
  } = data as Record<string, unknown>;
  switch (what) {
    case 'open':
      return typeof lesson === 'string' && lesson !== ''
        ? { do: 'open', lesson, isAnew: anew === true }
        : { why: '"open" needs the id of a lesson: {kubarium: "open", lesson: "your-first-pod"}' };
    case 'run':
      return readCommand(command);
    case 'look':
      return readLook(language, theme);
    case 'state':
      return { do: 'state' };
    default:
      return {
        why: `there is no "${String(what).slice(0, 40)}": there are open, run, look and state`,
      };
  }
}

function readCommand(command: unknown): Asked | Refused {
  if (typeof command !== 'string' || command.trim() === '') {
    return { why: '"run" needs a command: {kubarium: "run", command: "kubectl get pods"}' };
  }
  if (command.length > LONGEST_COMMAND) {
    return { why: `a command has at most ${LONGEST_COMMAND} characters` };
  }
  // oxlint-disable-next-line no-control-regex
  if (/[\0-\x1f\x7f]/.test(command)) return { why: 'a command is one line of text, without keys' };
  return { do: 'run', command };
}

function readLook(language: unknown, theme: unknown): Asked | Refused {
  const isLanguage = language === 'en' || language === 'zh';
  const isTheme = theme === 'abyss' || theme === 'chart';
  if ((language !== undefined && !isLanguage) || (theme !== undefined && !isTheme)) {
    return { why: 'language is "en" or "zh", theme is "abyss" (dark) or "chart" (light)' };
  }
  return { do: 'look', ...(isLanguage && { language }), ...(isTheme && { theme }) };
}

/** How far somebody has come, for a page that keeps account of it. */
export interface Progress {
  readonly lesson: string | undefined;
  readonly step: string | undefined;
  readonly solved: readonly string[];
  readonly steps: number;
  readonly goals: readonly string[];
  readonly isFinished: boolean;
}

/** What was only shown is nobody's: it counts for nothing. */
export function progressOf(view: LessonView | undefined): Progress {
  const steps = view?.steps ?? [];
  const solved = steps
    .filter(({ id, solvedAt }) => solvedAt !== undefined && !(view?.isShown && id === view.step))
    .map(({ id }) => id);
  const goals = view?.isShown ? [] : (view?.goals ?? []).filter(({ isMet }) => isMet);
  return {
    lesson: view?.id,
    step: view?.step,
    solved,
    steps: steps.length,
    goals: goals.map(({ id }) => id),
    isFinished: steps.length > 0 && solved.length === steps.length,
  };
}
