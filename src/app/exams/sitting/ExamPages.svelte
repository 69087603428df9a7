<script lang="ts">
  /** The catalogue's pages `#exams`, `#exam=ID`, `#exam=ID&seed=N` and `#exam=ID&result=KEY`. */
  import { examEntries } from '../../learning/practice/library.ts';
  import { addressOfLesson } from '../../session/address.ts';
  import { isGuest } from '../../state/page-mode.ts';
  import { getResult } from './attempts.ts';
  import ExamList from './ExamList.svelte';
  import { messages } from './messages.ts';
  import StartPage from './StartPage.svelte';

  let hash = $state(location.hash);
  const asked = $derived(new URLSearchParams(hash.slice(1)));
  const result = $derived(asked.get('result'));
  const entry = $derived(examEntries.find(({ id }) => id === asked.get('exam')));

  function follow(): void {
    if (location.hash.startsWith('#exam')) hash = location.hash;
  }
</script>

<svelte:window onhashchange={follow} />

{#snippet message(text: string, link: string, href: string, target?: string)}
  <main>
    <div class="empty">
      <h1>{messages.current.mockExams}</h1>
      <p>{text}</p>
      <a class="action" {href} {target}>{link}</a>
    </div>
  </main>
{/snippet}
{#snippet missing()}
  {@render message(messages.current.notFound, messages.current.allExams, '#exams')}
{/snippet}

{#key hash}
  {#if isGuest()}
    {@const href = addressOfLesson('').replace(/#.*/, '#exams')}
    {@render message(messages.current.shared, messages.current.openOwn, href, '_blank')}
  {:else if !asked.has('exam')}<ExamList />
  {:else if entry === undefined}{@render missing()}
  {:else if result === null}<StartPage {entry} askedSeed={asked.get('seed') ?? undefined} />
  {:else}
    {#await Promise.all( [getResult(result), import('../review/ExamReview.svelte')] ) then [file, { default: ExamReview }]}
      {#if file}<ExamReview {file} />{:else}{@render missing()}{/if}
    {/await}
  {/if}
{/key}
