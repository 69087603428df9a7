<script lang="ts">
  /** The teacher's board: each learner's progress, and the answers to predictions. */
  import { onMount } from 'svelte';
  import { type BoardRow, type BoardState, classTimes } from '../../../lib/classroom.ts';
  import { SetGroups } from '../../../worker/for-lessons.ts';
  import { closeCatalogue, showCatalogue, navigation } from '../../state/navigation.svelte.ts';
  import { applySettings } from '../../state/settings.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import LearnerRow from './LearnerRow.svelte';
  import LookButtons from '../../workspace/layout/LookButtons.svelte';
  import Button from '../../ui/Button.svelte';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import { loadAssignments } from './lesson-texts.svelte.ts';
  import { messages } from './messages.ts';
  import Predictions from './Predictions.svelte';
  import type { RequestProblem } from './request.ts';
  import { askAsTeacher } from './teacher.ts';
  import ManualLink from '../../ui/ManualLink.svelte';

  const STUCK_MINUTES = [1, 3, 5, 10];

  let board = $state.raw<BoardState>();
  let problem = $state<RequestProblem>();
  let hasFailed = $state(false);
  let isCollecting = $state(false);
  let chosenLesson = $state('');
  let stuckMinutes = $state(3);

  const words = $derived(messages.current);
  /** Stuck learners come first and offline ones last. Equal names are numbered. */
  const rows = $derived.by(() => {
    const all = (board?.learners ?? []).map((learner, index, learners) => {
      const { name } = learner;
      const before = learners.slice(0, index).filter((other) => other.name === name).length;
      const isOffline = learner.silentMs >= classTimes.offline;
      const isStuck =
        learner.position?.goal !== undefined && learner.waitedMs >= stuckMinutes * 60_000;
      const rank = isOffline ? 2 : isStuck ? 0 : 1;
      return { learner, name: before ? `${name} (${before + 1})` : name, isOffline, isStuck, rank };
    });
    return all.toSorted((a, b) => a.rank - b.rank || a.name.localeCompare(b.name));
  });
  const sets = $derived(
    new SetGroups(
      rows.map(({ learner, isOffline }) => (isOffline ? undefined : learner.exam?.set?.code)),
    ),
  );
  const countOf = (rank: number): number => rows.filter((row) => row.rank === rank).length;

  $effect.pre(() => applySettings());
  $effect(() => {
    document.title = words.board;
  });
  onMount(() => void poll());

  async function poll(): Promise<void> {
    const lesson = encodeURIComponent(chosenLesson);
    const reply = await askAsTeacher<BoardState>(`board?lesson=${lesson}`);
    problem = 'problem' in reply ? reply.problem : undefined;
    if ('value' in reply) board = reply.value;
    else if (problem === 'unknown') board = undefined;
    await loadAssignments(board?.learners ?? []);
    setTimeout(() => void poll(), problem === undefined ? classTimes.poll : 2_000);
  }

  async function remove({ id }: BoardRow, name: string): Promise<void> {
    if (!(await askToConfirm(words.remove(name), words.confirmRemove(name)))) return;
    hasFailed = 'problem' in (await askAsTeacher(`learners/${id}`, 'DELETE'));
  }

  async function collect(action: 'downloadWork' | 'markWork'): Promise<void> {
    isCollecting = true;
    try {
      await (await import('./collect-work.ts'))[action](board?.learners ?? []);
      hasFailed = false;
      if (action === 'markWork') showCatalogue('marks');
    } catch {
      hasFailed = true;
    }
    isCollecting = false;
  }

  async function markDropped(event: DragEvent): Promise<void> {
    event.preventDefault();
    // The items can be read only during the event.
    const sources = [...(event.dataTransfer?.items ?? [])].flatMap(
      (item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? [],
    );
    if (sources.length > 0) await (await import('../marks/mark-files.ts')).markFiles(sources, true);
  }
</script>

<svelte:window
  ondragover={(event) => event.preventDefault()}
  ondrop={(event) => void markDropped(event)}
/>

{#if navigation.page === 'marks'}
  <Lazy load={() => import('./BoardMarks.svelte')} onclose={closeCatalogue} />
{/if}
<div class="board" hidden={navigation.page === 'marks'}>
  <header>
    <h1>{words.board}</h1>
    {#if board}
      <p class="join">
        {words.joinAt}
        {#each board.joinAddresses as address (address)}<code>{address}</code>{/each}
      </p>
    {/if}
    <div class="tools">
      <ManualLink to="board" />
      <Button disabled={isCollecting} onclick={() => collect('markWork')}>{words.marks}</Button>
      {#if rows.length > 0}
        <Button disabled={isCollecting} onclick={() => collect('downloadWork')}>
          {words.download}
        </Button>
      {/if}
      <LookButtons />
    </div>
  </header>
  {#if problem || hasFailed}
    <p class="problem" role="alert">
      {problem === 'unknown' ? words.needsSecret : problem ? words.boardOffline : words.failed}
    </p>
  {/if}
  {#if board}
    <main>
      <section aria-labelledby="learners">
        <div class="heading">
          <h2 id="learners">{words.learners}</h2>
          <span class="number">{words.summary(rows.length, countOf(0), countOf(2))}</span>
          <label>
            {words.stuckAfter}
            <select
              value={stuckMinutes}
              onchange={({ currentTarget }) => (stuckMinutes = Number(currentTarget.value))}
            >
              {#each STUCK_MINUTES as minutes (minutes)}
                <option value={minutes}>{words.duration(minutes * 60_000)}</option>
              {/each}
            </select>
          </label>
        </div>
        {#if rows.length === 0}<p>{words.noLearners}</p>{/if}
        {#if sets.isMixed}<p class="mixed">{words.mixedSets(sets.list)}</p>{/if}
        <ul>
          {#each rows as { learner, name, isOffline, isStuck } (learner.id)}
            <LearnerRow
              {learner}
              {name}
              {isOffline}
              {isStuck}
              onremove={() => remove(learner, name)}
            />
          {/each}
        </ul>
      </section>
      <Predictions {board} onchoose={(id) => (chosenLesson = id)} />
    </main>
  {/if}
</div>

<style>
  .board {
    height: 100dvh;
    overflow: auto;
    font-size: 14px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s6);
    padding: var(--s2) var(--s4);
    border-bottom: 1px solid var(--hairline);
    background: var(--paper);
  }
  h1 {
    margin: 0;
    font-size: 18px;
  }
  .join {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s3);
    margin: 0;
    color: var(--quiet);
  }
  code {
    color: var(--accent);
    font-size: 18px;
    overflow-wrap: anywhere;
  }
  .tools {
    display: flex;
    align-items: center;
    gap: var(--s1);
    margin-left: auto;
  }
  .problem {
    position: sticky;
    top: 0;
    margin: 0;
    padding: var(--s2) var(--s4);
    border-bottom: 1px solid var(--warning);
    background: var(--raised);
    color: var(--warning);
    z-index: 1;
  }
  main {
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(300px, 30%, 480px);
    gap: var(--s6);
    padding: var(--s4);
  }
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--s1) var(--s3);
    color: var(--quiet);
  }
  .mixed {
    color: var(--warning);
    overflow-wrap: anywhere;
  }
  label {
    margin-left: auto;
  }
  main :global(h2) {
    margin: 0;
    color: var(--ink);
    font-size: 16px;
  }
  main :global(select) {
    max-width: 100%;
    padding: 2px 4px;
    border: 1px solid var(--rim);
    border-radius: 6px;
    background: var(--raised);
    color: var(--ink);
  }
  ul {
    display: grid;
    gap: var(--s1);
    margin: var(--s3) 0 0;
    padding: 0;
  }
  @media (--tablet) {
    main {
      grid-template-columns: minmax(0, 1fr);
    }
    .join {
      order: 1;
      width: 100%;
    }
    header {
      column-gap: var(--s2);
    }
  }
</style>
