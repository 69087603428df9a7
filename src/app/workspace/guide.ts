/**
 * Everything that the workspace knows about the task that its user is working on. Lessons, incidents
 * and exams provide a guide. Its members are reactive.
 */
import type { ControlGroup } from '../../lib/controls.ts';
import type { VisitorRequest, VisitorTarget } from '../../lib/traffic/visitors.ts';
import type { Activity, RootCause, SubjectView } from '../../worker/protocol.ts';
import { Slot } from '../state/slot.svelte.ts';
import { world } from '../state/world.svelte.ts';

export type HelpLevel = 'automatic' | 'on-request' | 'none';

export interface GuideStep {
  /** Names the task and the step. */
  readonly key: string;
  /** False during the task's setup. */
  readonly hasBegun: boolean;
}

/** An answer to the open prediction. */
export interface GuidePick {
  readonly id: string;
  readonly text: string;
  /** The keys of the objects whose shapes stand for it. */
  readonly keys: readonly string[];
  readonly choose: () => void;
}

export interface Guide {
  /** Names the task. Undefined in the sandbox. */
  readonly task?: string | undefined;
  readonly step?: GuideStep | undefined;
  /** Chooses the main view, and sizes the panes. That of a first step is known before its setup. */
  readonly subject?: SubjectView | undefined;
  /** Whether the step is about a file that needs the window's height. */
  readonly hasLongFile?: boolean;
  /** The inline code of the step's text, such as the name of a value to read. */
  readonly codeWords?: readonly string[];
  /** Defined while a prediction can be answered in the picture. */
  readonly picks?: readonly GuidePick[] | undefined;
  /** Changes when the side panel has something new to read. */
  readonly news?: string;
  readonly isSolved?: boolean;
  /** Whether the side panel asks for a prediction. */
  readonly isGuessing?: boolean;
  /** The pixels that the prediction takes of the side panel. */
  readonly guessHeight?: number;
  /** Whether a solution is being shown, whose inputs and files are not the user's. */
  readonly isDemonstrating?: boolean;
  /** Whether the user may hold components, and skip to the end of a timer. */
  readonly allowsHolds?: boolean;
  /** Whether the director may refuse a command. */
  readonly restrictsCommands?: boolean;
  /** The targets to which the task sends visitors. The user can then only stop those of others. */
  readonly visitors: readonly VisitorTarget[];
  /** Whether the visitors' chart is only a headline, until the user unfolds it. */
  readonly foldsChart?: boolean;
  /** Makes vim the default editor, and turns off all help with YAML and the ordinary editor. */
  readonly hasPlainVim?: boolean;

  /** The only groups of controls that the task needs. Undefined for all. */
  readonly controls?: readonly ControlGroup[] | undefined;

  /** Whether the guide's message has the editor's first error, in place of the editor. */
  readonly showsFileErrors?: boolean;
  readonly helpLevel: HelpLevel;
  /** The causes of problems that the views may mark. */
  readonly causes: readonly RootCause[];
  /** Whether a close-up must not mark what is wrong. */
  readonly hidesCauses?: boolean;
  /** Whether broken references, or the calls behind a failed request, would give the answer away. */
  readonly hidesExtras?: boolean;
  readonly hidesUpstreams?: boolean;
  /** The failed request that is being explained, which the views draw alone. */
  readonly shownRequest?: VisitorRequest | undefined;
  /** Whether the user is to find a file's errors without the editor's marks. */
  hidesProblemsIn?(path: string, text: string): boolean;
  /** Returns the part of the narration that may be shown. */
  narration(): readonly Activity[];
  /** Says why the narration is empty, if the task is the reason. */
  readonly emptyNarration?: string | undefined;
}

export const guide = new Slot<Guide>({
  allowsHolds: true,
  visitors: [],
  helpLevel: 'automatic',
  causes: [],
  narration: () => world.model.story,
});

/** Whether the workspace offers what a real terminal lacks: visitors, "What if?", links and a shared history. */
export const offersAids = new Slot(true);
