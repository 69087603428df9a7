<script lang="ts">
  /** The page `#plan=ID`. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { library } from '../packs/library.svelte.ts';
  import { addressOfPlan } from './followed-plan.ts';
  import LearnerPlan from './LearnerPlan.svelte';
  import { messages } from './messages.ts';

  let { id }: { id: string | undefined } = $props();

  const words = $derived(messages.current);
  const plan = $derived(id ? library.packOfPlan(id)?.plan : library.plans.at(-1));

  $effect(() => {
    document.title = `${plan?.title ?? words.yourPlan} · ${i18n.current.appName}`;
  });
</script>

{#await library.load()}
  <main><p class="empty" role="status">{words.loading}</p></main>
{:then}
  {#if plan}{#key plan.id}<LearnerPlan {plan} />{/key}
  {:else}
    <main>
      <div class="columns empty">
        <h1>{words.noPlan}</h1>
        <p>{words.noPlanAbout}</p>
        {#each library.problems as problem, at (at)}<p role="alert">{problem}</p>{/each}
        {#each library.plans as other (other.id)}
          <Button variant="outlined" size="medium" href={addressOfPlan(other.id)}>
            {other.title}
          </Button>
        {/each}
      </div>
    </main>
  {/if}
{/await}
