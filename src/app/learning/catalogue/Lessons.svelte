<script lang="ts" module>
  import { entryState, setEntryState } from '../../route/address.ts';
  import { navigation } from '../../state/navigation.svelte.ts';
  import { contents, paths } from './entries.ts';
  import { indexEntries, search, type SearchIndex } from './search.ts';
  import { messages } from './messages.ts';

  const entries = [contents.path, contents.challenges, contents.demos, contents.sandboxes].flat();
  /** Built for the first search. */
  let index: SearchIndex | undefined;
  /** Where the page was scrolled to when it was left. */
  let scrollTop: number | undefined;
</script>

<script lang="ts">
  /** The page `#lessons`: the next step, the courses and the paths, the search, and its results or the whole catalogue. */
  import { tick, untrack } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Browse from './Browse.svelte';
  import Contents from './Contents.svelte';
  import Filters from './Filters.svelte';
  import { parseQuery } from './match.ts';
  import Opening from './Opening.svelte';
  import Results from './Results.svelte';
  import { searchFeatures, searchStartingPoints } from './search-features.ts';
  import SearchField from './SearchField.svelte';
  import { clearFilters, filters } from './state.svelte.ts';

  /** Pixels below the top of the page at which a section becomes the current one. */
  const READING_LINE = 160;

  let main: HTMLElement;
  let tools: HTMLElement;
  let jumpedTo: number | undefined;
  let current = $state<string | undefined>();

  const query = $derived(parseQuery(filters.query));
  const isFiltered = $derived(query.length > 0 || Boolean(filters.topic ?? filters.difficulty));
  const found = $derived(
    isFiltered
      ? search((index ??= indexEntries(entries, messages)), query, i18n.lessonLanguage)
      : [],
  );
  const results = $derived(
    found.filter(
      ({ entry }) =>
        (filters.topic ?? entry.topic) === entry.topic &&
        (filters.difficulty ?? entry.difficulty) === entry.difficulty,
    ),
  );
  const features = $derived(searchFeatures(query, paths));
  const starts = $derived(searchStartingPoints(query));
  const count = $derived(results.length + features.length + starts.length);

  async function jump(id: string): Promise<void> {
    clearFilters();
    await tick();
    if (!main) return;
    const section = document.getElementById(`catalogue-${id}`);
    section?.scrollIntoView();
    section?.querySelector('h2')?.focus({ preventScroll: true });
    current = id;
    jumpedTo = main.scrollTop;
  }

  /** The arrow keys move between the results, and from the first one back to the search field. */
  function moveInResults(event: KeyboardEvent): void {
    if (!isFiltered || (event.key !== 'ArrowDown' && event.key !== 'ArrowUp')) return;
    const stops = [...main.querySelectorAll<HTMLElement>('[type=search], a.title')];
    const at = stops.indexOf(event.target as HTMLElement);
    if (at < 1) return;
    event.preventDefault();
    stops[at + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
  }

  function track(): void {
    // A scroll event can arrive after the page was left.
    if (!main) return;
    scrollTop = main.scrollTop;
    // The last sections cannot reach the top: the one that was chosen stays the current one.
    if (scrollTop === jumpedTo) return;
    jumpedTo = undefined;
    const sections = [...main.querySelectorAll<HTMLElement>('[data-section]')];
    const passed = sections.findLast((one) => one.getBoundingClientRect().top < READING_LINE);
    current = passed?.dataset['section'];
  }

  // Back returns to the same results and the same place in the list. A link starts afresh.
  let isReturning = entryState().isCatalogueSeen === true && scrollTop !== undefined;
  if (!isReturning) clearFilters();

  // The results start below the first screen.
  $effect(() => {
    if (isFiltered) tools.scrollIntoView();
  });

  $effect(() => {
    const { page } = navigation;
    if (page === undefined || page === 'cheat-sheet') return;
    setEntryState({ isCatalogueSeen: true });
    main.focus({ preventScroll: true });
    if (isReturning) main.scrollTop = scrollTop ?? 0;
    else if (page === 'lessons') main.scrollTop = scrollTop = 0;
    else untrack(() => void jump(page));
    isReturning = false;
  });
</script>

<svelte:document onkeydown={moveInResults} />

<main tabindex="-1" bind:this={main} onscroll={track}>
  <div class="hero">
    <div class="columns">
      <div class="intro">
        <h1>{messages.current.heading}</h1>
        <p>{messages.current.intro(contents.path.length, contents.challenges.length)}</p>
      </div>
      <Opening onjump={(id) => void jump(id)} />
    </div>
  </div>
  <div class="columns tools" bind:this={tools}>
    <SearchField
      bind:value={filters.query}
      label={messages.current.search}
      placeholder={messages.current.searchExample}
      firstResult={() => main.querySelector('a.title')}
    />
    <Filters {entries} />
  </div>
  <p class="unseen" role="status">{isFiltered ? messages.current.results(count) : ''}</p>
  <div class="columns listing">
    <Contents current={isFiltered ? undefined : current} onjump={(id) => void jump(id)} />
    <div class="sections">
      {#if isFiltered}
        <Results
          {results}
          {features}
          {starts}
          unfiltered={found.length}
          {query}
          onjump={(id) => void jump(id)}
        />
      {:else}<Browse />{/if}
    </div>
  </div>
</main>

<style>
  .hero {
    padding-block: 20px;
  }
  .intro {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 16px;
    margin-bottom: 12px;
  }
  .tools {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    margin-top: 24px;
  }
  .tools > :global([role='search']) {
    margin-bottom: 4px;
  }
  .listing {
    display: grid;
    grid-template-columns: 232px minmax(0, 1fr);
    align-items: start;
    gap: 0 40px;
    /* The search field stays in place however few the results are. */
    min-height: 100%;
    padding-block: 32px 96px;
  }
  .sections {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 40px;
  }
  @media (--small-laptop) {
    .listing {
      grid-template-columns: 200px minmax(0, 1fr);
      column-gap: 28px;
    }
  }
  @media (--tablet) {
    .listing {
      display: block;
      padding-top: 12px;
    }
    .sections {
      gap: 32px;
      margin-top: 20px;
    }
  }
  @media (--phone) {
    .hero {
      padding-block: 12px;
    }
    .intro p {
      display: none;
    }
  }
</style>
