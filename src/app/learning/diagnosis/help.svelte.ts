/** Decides which causes the page may show, so that help does not spoil a task. */
import { helpLevelIn, parseTaskName } from '../../../worker/for-lessons.ts';
import type { RootCause } from '../../../worker/protocol.ts';
import { can } from '../../route/capabilities.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { LiveQuery, shownMoment } from '../../state/live-query.svelte.ts';
import { navigation } from '../../state/navigation.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import type { HelpLevel } from '../../workspace/guide.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { learningParts } from '../parts.ts';
import { newestFirst } from './newest-first.ts';

/** The subject of a request about the whole cluster. Other subjects are a uid or a machine's name. */
const CLUSTER = '';

/** Starts the id of a request that found nothing. */
const NO_CAUSE = 'none/';

const about = (causes: readonly RootCause[], subject: string): readonly RootCause[] =>
  subject === CLUSTER
    ? causes
    : causes
        .filter(({ affects }) => affects.includes(subject))
        .map((cause) => ({ ...cause, ...cause.bySubject[subject] }));

/** Identifies what a first request reveals: the first cause, or that the subject has none. */
const answerId = (causes: readonly RootCause[], subject: string): string =>
  about(causes, subject)[0]?.id ?? NO_CAUSE + subject;

function timeOfLastInput(): number | undefined {
  void world.version;
  return world.model.ticks.findLast(
    ({ kind, at }) => (kind === 'input' || kind === 'fault') && at <= world.now,
  )?.at;
}

/** The diagnosis of the moment that is shown. */
let rootCauses: LiveQuery<true, readonly RootCause[]>;

class Help {
  #isRequesting = $state(false);
  #inputBeforeRequest = $state<number>();
  /** In an audience window: the causes that the presenter's page shows. */
  relayed = $state.raw<readonly RootCause[]>([]);

  /** `none` in an exam, `on-request` in a last task, a challenge, a drill or an exam's review. */
  readonly level = $derived.by((): HelpLevel => {
    const view = world.lesson;
    const id = world.lessonId ?? view?.id;
    if (id === undefined) return 'automatic';
    const task = parseTaskName(id);
    // An attempt starts and ends with a change of the route.
    void navigation.page;
    if (task) return learningParts.current.isInRunningExam(task) ? 'none' : 'on-request';
    const open = lesson.module?.lesson;
    // The next step's setup plants its faults before that step begins.
    if (open?.id !== id || view?.id !== id || lesson.isPreparing) return 'on-request';
    return helpLevelIn(open, view);
  });

  /** The causes that may be shown, the last requested first. A task's second problem needs a second request. */
  readonly causes = $derived.by((): readonly RootCause[] => {
    if (!can.query) return this.relayed;
    const isAutomatic = this.level === 'automatic';
    if (this.level === 'none' || (!isAutomatic && lesson.diagnoses.length === 0)) return [];
    return (rootCauses.current ?? [])
      .filter(
        ({ id, mayBeIntended }) => lesson.diagnoses.includes(id) || (isAutomatic && !mayBeIntended),
      )
      .sort((a, b) => lesson.diagnoses.indexOf(b.id) - lesson.diagnoses.indexOf(a.id));
  });

  /** The number of causes that were revealed. A request that found nothing does not count. */
  get revealedCount(): number {
    return lesson.diagnoses.filter((id) => !id.startsWith(NO_CAUSE)).length;
  }

  get needsCauses(): boolean {
    return this.#isRequesting || this.level === 'automatic' || lesson.diagnoses.length > 0;
  }

  /** Whether other help may reveal the cluster's state, such as why a page does not load. */
  get showsCauses(): boolean {
    return this.level === 'automatic' || this.isAnswered();
  }

  /** Whether the learner has done nothing since the last request. */
  get hasJustAsked(): boolean {
    return this.#inputBeforeRequest === timeOfLastInput();
  }

  causesOf(subject = CLUSTER): readonly RootCause[] {
    return about(this.causes, subject);
  }

  /** Whether the learner has asked about a subject, and would get the same answer now. */
  isAnswered(subject = CLUSTER): boolean {
    if (this.level === 'none' || lesson.diagnoses.length === 0) return false;
    const causes = rootCauses.current;
    return causes !== undefined && lesson.diagnoses.includes(answerId(causes, subject));
  }

  /** Reveals a subject's next cause. */
  async requestDiagnosis(subject = CLUSTER): Promise<void> {
    if (this.level === 'none') return;
    this.#isRequesting = true;
    await lifecycle.until(() => shownMoment() !== undefined);
    const causes = await rootCauses.refresh();
    this.#isRequesting = false;
    this.#inputBeforeRequest = timeOfLastInput();
    if (causes === undefined) return;
    const next = about(causes, subject).find(({ id }) => !lesson.diagnoses.includes(id));
    lesson.addDiagnosis(next?.id ?? answerId(causes, subject));
  }
}

export const help = new Help();

$effect.root(() => {
  rootCauses = new LiveQuery({
    about: () => help.needsCauses,
    ask: async (director) => newestFirst((await director.diagnose()) ?? [], rootCauses.last ?? []),
  });
});
