<script lang="ts">
  /** The section with the lessons from packs. It is absent if there are none. */
  import Button from '../../ui/Button.svelte';
  import { library } from '../packs/library.svelte.ts';
  import { packMessages } from '../packs/messages.ts';
  import Entry from './Entry.svelte';
  import Section from './Section.svelte';

  const packs = $derived(library.packs.filter(({ plan }) => plan === undefined));

  void library.load();
</script>

{#if packs.length > 0 || library.problems.length > 0}
  <Section id="added" title={packMessages.current.title} about={packMessages.current.about}>
    {#each library.problems as problem, at (at)}<p role="alert">{problem}</p>{/each}
    {#each packs as { key, lessons, file } (key)}
      <ol class="entries path">
        {#each lessons as { entry }, place (entry.id)}<Entry {entry} number={place + 1} />{/each}
      </ol>
      {#if file === undefined}
        <div>
          <Button variant="outlined" size="medium" onclick={() => void library.remove(key)}>
            {packMessages.current.remove(lessons.length)}
          </Button>
        </div>
      {/if}
    {/each}
  </Section>
{/if}
