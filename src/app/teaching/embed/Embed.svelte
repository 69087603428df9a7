<script lang="ts">
  /**
   * Embedded mode, in another page's frame. The host chooses the language and the theme.
   * It exchanges messages with the parent window only. If the address names an origin
   * (`?embed=https://school.example`), the parent must have that origin.
   */
  import { onMount } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import { ordinaryPath } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import { pageOptions } from '../../route/page-options.ts';
  import { fragmentOf } from '../../route/route.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { sessionParts } from '../../state/parts.ts';
  import { openLesson } from '../../state/sessions/lesson-sessions.ts';
  import { openSandbox } from '../../state/sessions/sandbox-sessions.ts';
  import { saver } from '../../state/sessions/saver.ts';
  import { profile } from '../../storage/profile.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { examListeners, type ExamResult } from '../../exams/review/exam-result.ts';
  import { resultOf } from '../../../worker/for-lessons.ts';
  import { usedHelp } from '../../learning/help/used-help.ts';
  import { lesson as panel } from '../../learning/lesson/lesson.svelte.ts';
  import { fetchLesson, missingLesson } from '../../learning/library/fetch-lesson.ts';
  import { closeCatalogue } from '../../state/navigation.svelte.ts';
  import { isRefusal, lessonOf, parseSession } from '../../session/check.ts';
  import {
    createResult,
    openWork,
    workToHandIn,
    resultListeners,
    type SavedResult,
  } from '../../learning/progress/result-file.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { parseEmbedCommand, type EmbedCommand, hostOriginOf, progressOf } from './messages.ts';

  let { onact }: { onact: (action: Action) => void } = $props();

  const hostOrigin = hostOriginOf(pageOptions.embed ?? '');

  function post(what: string, more: object = {}): void {
    if (parent !== window) parent.postMessage({ kubarium: what, ...more }, hostOrigin);
  }

  const progress = $derived.by(() => {
    const shown = progressOf(world.lessonId === undefined ? undefined : world.lesson);
    // An assignment can be finished with unsolved steps.
    const isFinished = shown.isFinished || (shown.grade !== undefined && panel.isAtEnd);
    return lifecycle.isForeign
      ? {
          ...shown,
          solved: [],
          goals: [],
          isFinished: false,
          isGivenUp: undefined,
          grade: undefined,
        }
      : { ...shown, isFinished };
  });
  const progressJson = $derived(JSON.stringify(progress));
  let isReady = $state(false);
  let postedJson = '';
  let wasFinished = false;
  let reached: ReadonlySet<string> = new Set();

  const noLesson = (id: string): string => `there is no lesson "${id.slice(0, 60)}"`;

  void lifecycle.started.then(async () => {
    // Otherwise the host would get the progress of the lesson that was open last.
    if (missingLesson !== undefined && world.lessonId !== undefined) await openSandbox();
    post('ready', { language: settings.language, theme: settings.theme });
    if (missingLesson !== undefined) post('refused', { why: noLesson(missingLesson) });
    isReady = true;
  });

  $effect(() => {
    if (!isReady || lifecycle.isPreviewing || progressJson === postedJson) return;
    postedJson = progressJson;
    const { lesson, step, goals, ...rest } = JSON.parse(progressJson) as typeof progress;
    const here = goals.map((goal) => `${lesson}/${step}/${goal}`);
    for (const [index, key] of here.entries()) {
      if (!reached.has(key)) post('goal', { lesson, step, goal: goals[index] });
    }
    reached = new Set(here);
    post('state', { lesson, step, goals, ...rest });
    if (rest.isFinished && !wasFinished) post('finished', { lesson });
    wasFinished = rest.isFinished;
  });

  async function onMessage({ source, origin, data }: MessageEvent): Promise<void> {
    if (source !== parent || parent === window) return;
    if (hostOrigin !== '*' && origin !== hostOrigin) return;
    const asked = parseEmbedCommand(data);
    if (asked === undefined) return;
    const { id } = data as { readonly id?: unknown };
    const why = 'why' in asked ? asked.why : await handleCommand(asked);
    if (why === undefined) post('done', { id });
    else post('refused', { id, why });
  }

  /** Runs a command from the host page. Returns the reason if it is refused. */
  async function handleCommand(asked: EmbedCommand): Promise<string | undefined> {
    await lifecycle.started;
    switch (asked.do) {
      case 'open':
        if (pageOptions.isReview && asked.pack !== undefined) {
          const { library } = await import('../../learning/packs/library.svelte.ts');
          await library.openLessons('review', asked.pack);
        }
        if (pageOptions.isReview && asked.session !== undefined)
          return openReviewed(asked.lesson, asked.session, asked.at);
        if ((await fetchLesson(asked.lesson)) === undefined) return noLesson(asked.lesson);
        if (asked.session !== undefined) return openSaved(asked.lesson, asked.session);
        await openLesson(asked.lesson, { isAnew: asked.isAnew });
        closeCatalogue();
        return undefined;
      case 'run':
        onact({ id: 'embed', text: asked.command, command: asked.command, runsIn: 'anywhere' });
        return undefined;
      case 'look':
        settings.language = asked.language ?? settings.language;
        settings.theme = asked.theme ?? settings.theme;
        return undefined;
      case 'state':
        post('state', JSON.parse(progressJson) as object);
        return undefined;
      case 'result': {
        const result = await createResult(
          asked.name,
          await (lifecycle.isForeign ? workToHandIn() : openWork()),
        );
        if (result === undefined)
          return lifecycle.isForeign
            ? 'the open session is not the learner’s own'
            : 'no lesson is open';
        // The host may close the frame now, and expects this browser to have the same work.
        await saver.saveNow();
        postResult(result);
      }
    }
    return undefined;
  }

  const postResult = (result: SavedResult): void => post('result', result);
  const postExam = (result: ExamResult): void => post('exam', result);
  onMount(() => {
    resultListeners.add(postResult);
    examListeners.add(postExam);
    return () => {
      resultListeners.delete(postResult);
      examListeners.delete(postExam);
    };
  });

  /** Opens the file of a lesson or an exam. The teacher sees the cluster as it was handed in, or at a time. */
  async function openReviewed(name: string, text: string, at?: number): Promise<undefined> {
    const { openCarried } = await import('../../learning/packs/carried-assignment.ts');
    await openCarried(name, async () => text);
    await sessionParts.current.openFileText(text, name);
    world.pause();
    if (at === undefined) return;
    await lifecycle.until(() => !lifecycle.isOpening);
    await world.director?.seek(Math.min(at, world.playback.until));
  }

  /** Continues a lesson from the text of a file. Returns the reason if it is refused. */
  async function openSaved(lesson: string, text: string): Promise<string | undefined> {
    const parsed = parseSession(text);
    if (isRefusal(parsed)) return `the session cannot be opened: ${parsed.detail}`;
    const session =
      lessonOf(parsed) === lesson
        ? parsed
        : (await import('../../learning/packs/assignment-versions.ts')).sessionInVersion(
            parsed,
            lesson,
          );
    if (lessonOf(session) !== lesson) return 'the session is from another lesson';
    usedHelp.add(lesson, resultOf(session)?.help);
    await openLesson(lesson, { saved: session });
    closeCatalogue();
    return undefined;
  }

  const ownWindow = $derived(i18n.current.openInNewWindow);
  /** The address of the same lesson in a full window. */
  const fullPageAddress = $derived.by(() => {
    const asked = new URLSearchParams({ lang: settings.language, theme: settings.theme });
    return `${ordinaryPath()}?${asked.toString()}${fragmentOf(world.lessonId)}`;
  });
</script>

<svelte:window onmessage={(event) => void onMessage(event)} />

<!-- Another window would have neither this session nor a host that records the progress. -->
{#if can.useStorage && profile() === ''}
  <Button
    class="own-window"
    icon="external"
    href={fullPageAddress}
    target="_blank"
    rel="noopener"
    title={ownWindow}
  >
    <span class="unseen">{ownWindow}</span>
  </Button>
{/if}

<style>
  :global(.button.own-window) {
    position: fixed;
    top: 4px;
    right: 6px;
    color: var(--quiet);
    z-index: 6;
  }
</style>
