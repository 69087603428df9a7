<script lang="ts">
  /** A printable version of any lesson. The browser's print dialog chooses the paper or PDF. */
  import { onMount } from 'svelte';
  import { courses } from '../../learning/library/lessons.ts';
  import { lesson } from '../../learning/lesson/lesson.svelte.ts';
  import { lessonInAddress, setFragment } from '../../route/address.ts';
  import { fragmentOf } from '../../route/route.ts';
  import { applySettings, settings, switchLanguage } from '../../state/settings.svelte.ts';
  import { startPage } from '../../state/start-page.ts';
  import ClusterView from '../../workspace/cluster-view/ClusterView.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { handoutPlayer } from './handout-player.svelte.ts';
  import HandoutPage from './HandoutPage.svelte';
  import { messages } from './messages.ts';
  import { minorOfWorld } from '../../../lib/kubernetes/world-name.ts';
  import Button from '../../ui/Button.svelte';

  const id = (lessonInAddress() || courses[0].lessons[0]?.id) ?? '';
  let hasSolution = $state(true);
  let hasFailed = $state(false);
  let stage = $state<HTMLElement>();

  // Printing always uses the light theme.
  settings.theme = 'chart';
  $effect.pre(() => applySettings());
  $effect(() => {
    document.title = `${lesson.words?.title ?? messages.current.handout} · ${i18n.current.appName}`;
  });

  onMount(() => {
    void startPage();
    handoutPlayer.play(id, () => stage).catch(() => (hasFailed = true));
  });

  function choose(event: Event): void {
    setFragment(fragmentOf((event.currentTarget as HTMLSelectElement).value), true);
    location.reload();
  }
</script>

<div class="desk">
  <header>
    <label>
      {messages.current.lesson}
      <select value={id} onchange={choose}>
        {#each courses as course (course.id)}
          <optgroup label={course.title[i18n.lessonLanguage]}>
            {#each [...course.lessons, ...course.demos, ...course.sandboxes] as each (each.id)}
              <option value={each.id}>{each.title[i18n.lessonLanguage]}</option>
            {/each}
          </optgroup>
        {/each}
      </select>
    </label>
    <label>
      <input
        type="checkbox"
        bind:checked={hasSolution}
        disabled={handoutPlayer.isOver && handoutPlayer.steps.length === 0}
      />
      {messages.current.withSolution}
    </label>
    <span role="status">
      {#if lesson.module && !handoutPlayer.isOver && !hasFailed}
        {messages.current.preparing(handoutPlayer.steps.length, lesson.module.lesson.steps.length)}
      {/if}
    </span>
    <Button lang={i18n.next.tag} onclick={switchLanguage}>{i18n.next.button}</Button>
    <button class="print" disabled={!handoutPlayer.isOver} onclick={() => print()}>
      {messages.current.print}
    </button>
  </header>
  {#if !handoutPlayer.isOver && !hasFailed}<p class="too-early">{messages.current.tooEarly}</p>{/if}
  <main>
    {#if hasFailed}<p role="alert">{messages.current.failed}</p>
    {:else if lesson.words && lesson.module}
      <HandoutPage
        lesson={lesson.words}
        lessonSteps={lesson.module.lesson.steps}
        version={minorOfWorld(lesson.module.lesson.world.name)}
        played={handoutPlayer.steps}
        isDemo={lesson.module.lesson.kind === 'demo'}
        isSandbox={lesson.isSandbox}
        end={handoutPlayer.end}
        hasSolution={hasSolution && handoutPlayer.steps.length > 0}
      />
    {/if}
    {#if !handoutPlayer.isOver && !hasFailed}
      <div class="making">
        <div class="stage-of-paper" bind:this={stage}>
          <ClusterView onmenu={() => undefined} />
        </div>
      </div>
    {/if}
  </main>
</div>

<style>
  :global(html, body) {
    height: auto !important;
    overflow: visible !important;
  }
  .desk {
    min-height: 100dvh;
    background: var(--sunken);
  }
  header {
    position: sticky;
    top: 0;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 20px;
    padding: 8px 20px;
    background: var(--paper);
    border-bottom: 1px solid var(--hairline);
    z-index: 1;
  }
  header span {
    flex: 1;
    color: var(--quiet);
    text-align: right;
  }
  .print {
    padding: 8px 20px;
    border-radius: 8px;
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 640;
  }
  .print:disabled {
    opacity: 0.5;
  }
  main {
    box-sizing: border-box;
    max-width: 210mm;
    margin: 24px auto;
    padding: 16mm;
    background: #fff;
    box-shadow: 0 4px 24px var(--shade);
  }
  .making {
    margin-top: 16px;
  }
  .stage-of-paper {
    display: grid;
    width: 960px;
    height: 560px;
    max-width: none;
    zoom: 0.7;
    pointer-events: none;
  }
  .stage-of-paper :global(.lens) {
    display: none;
  }
  .too-early {
    display: none;
  }
  @page {
    margin: 15mm;
  }
  @media (--phone) {
    main {
      margin: 0;
      padding: 20px;
      overflow: hidden;
    }
  }
  @media print {
    header,
    .too-early + main {
      display: none;
    }
    .too-early {
      display: block;
    }
    .desk {
      background: none;
    }
    main {
      max-width: none;
      margin: 0;
      padding: 0;
      box-shadow: none;
      print-color-adjust: exact;
    }
  }
</style>
