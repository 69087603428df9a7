<script lang="ts">
  /** The catalogue and the pages beside it: a full page that covers the session, which keeps running. */
  import { onMount, untrack } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import { can } from '../../route/capabilities.ts';
  import { manualAddress } from '../../route/manual.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import LookButtons from '../../workspace/layout/LookButtons.svelte';
  import { closeCatalogue, navigation } from '../../state/navigation.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import './catalogue.css';
  import { learningParts } from '../parts.ts';
  import { addressOfPlan, followedPlanId } from '../plan/followed-plan.ts';
  import { paths } from './entries.ts';
  import { findPath } from './learning-paths.ts';
  import Lessons from './Lessons.svelte';
  import { messages, titleOfPath } from './messages.ts';
  import PathPage from './PathPage.svelte';
  import { followedPath } from './situation.svelte.ts';
  import { learner } from './state.svelte.ts';

  let { onclosed }: { onclosed: () => void } = $props();

  /** Each page in the navigation, with the message of its name. */
  const PAGES = {
    lessons: 'catalogue',
    review: 'dailyReview',
    exams: 'mockExams',
    'cheat-sheet': 'cheatSheet',
    plans: 'plans',
    marks: 'marks',
  } as const;
  type Page = keyof typeof PAGES;

  const pages = (Object.keys(PAGES) as Page[]).filter(
    (each) => can.navigate || (each !== 'marks' && each !== 'plans'),
  );
  const page = $derived<Page>(
    navigation.page === 'exam'
      ? 'exams'
      : Object.hasOwn(PAGES, navigation.page ?? '')
        ? (navigation.page as Page)
        : 'lessons',
  );
  const isPlanPage = $derived(navigation.page === 'plan');
  const planId = $derived(followedPlanId());
  // Leaving a path does not change the page that shows it.
  const path = $derived(findPath(paths, navigation.catalogue?.path ?? '', untrack(followedPath)));
  const name = $derived(path ? titleOfPath(path) : messages.current[PAGES[page]]);
  const back = $derived.by(() => {
    if (world.lessonId === undefined) return messages.current.backToCluster;
    return learner.open === undefined ? messages.current.backToTask : messages.current.backToLesson;
  });

  $effect(() => {
    // A plan's page sets its own title.
    if (navigation.page !== undefined && !isPlanPage)
      document.title = `${name} · ${i18n.current.appName}`;
  });

  onMount(() => {
    const covered = document.querySelector('#app > .page');
    covered?.setAttribute('inert', '');
    document.documentElement.classList.add('has-catalogue');
    return () => {
      covered?.removeAttribute('inert');
      document.documentElement.classList.remove('has-catalogue');
      onclosed();
    };
  });

  function press(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.defaultPrevented || event.isComposing) return;
    event.preventDefault();
    closeCatalogue();
  }
</script>

<svelte:window onkeydown={press} />

<div class="catalogue">
  <header class="screen-only">
    <Button
      class="back"
      icon="left"
      aria-label={back}
      aria-keyshortcuts="Escape"
      onclick={closeCatalogue}
    >
      <span>{back}</span>
    </Button>
    <nav aria-label={messages.current.pages}>
      {#if planId !== undefined}
        <a href={addressOfPlan(planId)} aria-current={isPlanPage ? 'page' : undefined}>
          {i18n.current.myPlan}
        </a>
      {/if}
      {#each pages as each (each)}
        <a
          href="#{each}"
          aria-current={each === page && !isPlanPage ? 'page' : undefined}
          {@attach (link) =>
            void (each === page && !isPlanPage && link.scrollIntoView({ block: 'nearest' }))}
        >
          {messages.current[PAGES[each]]}
        </a>
      {/each}
    </nav>
    <div class="settings">
      <Lazy load={learningParts.current.classButton} />
      <Button href={manualAddress('home', i18n.lessonLanguage)} target="_blank" rel="noopener">
        {i18n.current.manual}
      </Button>
      <Button class="docs" href={messages.current.docsAddress} target="_blank" rel="noopener">
        {messages.current.docs}
      </Button>
      <!-- The page around an embedded one chooses the language and the theme. -->
      {#if can.chooseSettings}<LookButtons />{/if}
    </div>
  </header>
  {#if page === 'cheat-sheet'}
    {#await import('./CheatSheet.svelte') then { default: CheatSheet }}<CheatSheet />
    {:catch}<main><p class="empty" role="alert">{messages.current.sheetFailed}</p></main>{/await}
  {:else if page === 'exams' && navigation.catalogue}
    <Lazy load={learningParts.current.examPages} route={navigation.catalogue} />
  {:else if navigation.page === 'plan'}
    <Lazy load={() => import('../plan/PlanPage.svelte')} id={navigation.catalogue?.plan} />
  {:else if page === 'review'}
    <Lazy load={() => import('../daily/Daily.svelte')} />
  {:else if page === 'plans'}
    <Lazy load={learningParts.current.plansPage} title={name} />
  {:else if page === 'marks'}
    <Lazy load={learningParts.current.marksPage} title={name} />
  {:else if navigation.page === 'path'}
    {#key path?.id}<PathPage {path} />{/key}
  {:else}<Lessons />{/if}
</div>

<style>
  header {
    display: grid;
    flex: none;
    grid-template-columns: minmax(max-content, 1fr) minmax(0, auto) minmax(max-content, 1fr);
    align-items: center;
    height: 44px;
    padding: 0 var(--s2);
    border-bottom: 1px solid var(--hairline);
  }
  header > :global(.back) {
    justify-self: start;
    color: var(--ink);
  }
  nav {
    display: flex;
    align-self: stretch;
    gap: 4px;
    margin-bottom: -1px;
    overflow-x: auto;
    scrollbar-width: none;
  }
  nav a {
    display: flex;
    align-items: center;
    padding: 2px 12px 0;
    border-bottom: 2px solid transparent;
    outline-offset: -4px;
    color: var(--quiet);
    font-size: 14px;
    font-weight: 560;
    text-decoration: none;
    white-space: nowrap;
  }
  nav a:hover {
    color: var(--ink);
  }
  nav a[aria-current] {
    border-color: var(--accent);
    color: var(--ink);
  }
  .settings {
    display: flex;
    justify-self: end;
    gap: 2px;
  }
  @media (--small-laptop) {
    .settings > :global(.docs) {
      display: none;
    }
    nav {
      gap: 0;
    }
    nav a {
      padding-inline: 7px;
    }
  }
  @media (--tablet) {
    header > :global(.back) {
      width: 40px;
      height: 40px;
    }
    header > :global(.back span) {
      display: none;
    }
  }
  /* On a phone the pages get a row of their own. */
  @media (--phone) {
    header {
      grid-template: 40px 36px / 1fr auto;
      height: auto;
    }
    nav {
      grid-area: 2 / 1 / 3 / 3;
      justify-content: space-between;
    }
    nav a {
      padding-inline: 4px;
      font-size: var(--type);
    }
  }
  @media (--upright-phone) {
    nav [href='#plans']:not([aria-current]) {
      display: none;
    }
  }
  @media (--small-phone) {
    nav [href='#marks'] {
      display: none;
    }
  }
</style>
