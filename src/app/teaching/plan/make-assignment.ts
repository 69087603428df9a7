/** Leads the teacher from a plan to the cluster in which they make an assignment, and back. */
import { isObject } from '../../../lib/json.ts';
import { navigate } from '../../route/address.ts';
import { goToLesson } from '../../state/navigation.svelte.ts';
import { parseJson } from '../../storage/stored-value.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { editorMessages } from './messages.ts';

export interface Destination {
  readonly planId: string;
  readonly weekId: string;
}

/** In session storage, so that it lasts through a reload of this tab. */
const KEY = 'kubarium-plan-week';
let remembered: Destination | undefined;

export function makeAssignmentFor(planId: string, weekId: string): void {
  remember({ planId, weekId });
  goToLesson(undefined);
  const words = editorMessages.current;
  const back = { text: words.backToPlan, run: () => navigate(`#plans=${planId}&week=${weekId}`) };
  notify(words.howToMake, 'good', back);
}

export function remember(destination: Destination | undefined): void {
  remembered = destination;
  try {
    sessionStorage.setItem(KEY, JSON.stringify(destination ?? null));
  } catch {
    // It then lasts as long as the page.
  }
}

/** Returns the week for which the teacher is making an assignment. */
export function rememberedWeek(): Destination | undefined {
  try {
    const stored = parseJson(sessionStorage.getItem(KEY));
    return remembered ?? (isObject(stored) ? (stored as unknown as Destination) : undefined);
  } catch {
    return remembered;
  }
}
