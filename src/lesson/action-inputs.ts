/** Turns a solution's actions into moves and requests, for the checker and for a working cluster. */
import { homeOf } from '../host/files/home.ts';
import { normalizePath } from '../host/index.ts';
import type { Ms } from '../kernel/index.ts';
import { pressButton } from '../lib/web/html-form.ts';
import type { VisitRequest } from '../programs/browser/browser.ts';
import type { PageResponse } from '../programs/browser/record.ts';
import type { Input, World } from '../world/index.ts';
import type { LearnerAction } from './course.ts';
import type { FaultAction, LessonMove, LessonView } from './lesson.ts';
import { withNames } from './read/names.ts';
import { parseFault } from '../world/inputs/parse-fault.ts';
import { visitorsInput } from './visitors-action.ts';

export type VisitAction = Extract<LearnerAction, { readonly visit: string }>;
type AnswerAction = Extract<LearnerAction, { readonly tell: string } | { readonly quiz: string }>;
type Names = LessonView['names'];

/** The time for the laptop's browser to load a page. */
export const pageLoadMs: Ms = 1_000;

export const faultInput = (action: FaultAction, names: Names = {}): Input =>
  'visitors' in action
    ? visitorsInput(action.visitors)
    : { type: 'fault', fault: parseFault(withNames(action.fault, names)) };

export function answerMove(action: AnswerAction, names: Names): LessonMove {
  if ('quiz' in action) return { do: 'quiz', quiz: action.quiz, answer: action.choice };
  const answer =
    typeof action.answer === 'string'
      ? withNames(action.answer, names)
      : { ...action.answer, name: withNames(action.answer.name, names) };
  return { do: 'tell', goal: action.tell, answer };
}

export const visitRequest = ({ visit, isTrusted }: VisitAction, names: Names): VisitRequest => ({
  url: withNames(visit, names),
  ...(isTrusted && { isTrusted }),
});

/** Returns the request that submits a visit's form, or undefined if the page has no such form. */
export function formRequest(
  { submit, fields = {} }: VisitAction,
  names: Names,
  page: PageResponse | undefined,
  world: World,
): VisitRequest | undefined {
  if (submit === undefined || page === undefined) return undefined;
  const files = world.machines.get('laptop')?.files;
  const typed = Object.entries(fields).map(([name, value]): [string, string] => [
    name,
    typeof value === 'string'
      ? withNames(value, names)
      : (files?.read(normalizePath(value.from, homeOf('workstation'))) ?? '').trim(),
  ]);
  return pressButton(page, submit, Object.fromEntries(typed));
}
