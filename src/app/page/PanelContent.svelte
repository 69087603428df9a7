<script lang="ts">
  /** The lesson panel's content after the welcome screen. It is loaded after the first render. */
  import { parseIncidentId } from '../../lib/incident-name.ts';
  import { parseTaskName } from '../../worker/for-lessons.ts';
  import type { Action } from '../workspace/actions/actions.ts';
  import { world } from '../state/world.svelte.ts';
  import FreePlay from '../learning/free-play/FreePlay.svelte';
  import LessonReader from '../learning/lesson/LessonReader.svelte';
  import { lesson } from '../learning/lesson/lesson.svelte.ts';
  import NotSimulated from '../learning/lesson/NotSimulated.svelte';

  let { onact }: { onact: (action: Action) => void } = $props();

  const taskId = $derived(parseTaskName(world.lessonId ?? '') && world.lessonId);
  const incidentId = $derived(parseIncidentId(world.lessonId ?? '') && world.lessonId);
</script>

{#if taskId !== undefined}
  {#await import('../exams/sitting/TaskPanel.svelte') then { default: TaskPanel }}
    {#if taskId !== undefined}{#key taskId}<TaskPanel id={taskId} {onact} />{/key}{/if}
  {/await}
{:else if incidentId !== undefined}
  {#await import('../learning/on-call/IncidentPanel.svelte') then { default: IncidentPanel }}
    {#if incidentId !== undefined}{#key incidentId}<IncidentPanel
          id={incidentId}
          {onact}
        />{/key}{/if}
  {/await}
{:else if world.lessonId !== undefined && lesson.isDemo}
  {#await import('../teaching/present/DemoPanel.svelte') then { default: DemoPanel }}
    {#if world.lessonId !== undefined}<DemoPanel id={world.lessonId} {onact} />{/if}
  {/await}
{:else if world.lessonId !== undefined}<LessonReader id={world.lessonId} {onact} />
{:else}<FreePlay {onact} />{/if}
<NotSimulated />
