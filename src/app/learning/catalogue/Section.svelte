<script lang="ts">
  /** A section of the catalogue, with its heading. The table of contents scrolls to its id. */
  import type { Snippet } from 'svelte';

  interface Props {
    id: string;
    title: string;
    /** Shown above the title. */
    overline?: string;
    about?: string;
    /** Shown at the end of the heading's line. */
    aside?: Snippet;
    children: Snippet;
  }

  let { id, title, overline, about, aside, children }: Props = $props();
</script>

<section id="catalogue-{id}" data-section={id} aria-labelledby="catalogue-{id}-title">
  <header>
    <div>
      {#if overline}<p class="overline">{overline}</p>{/if}
      <h2 id="catalogue-{id}-title" tabindex="-1">{title}</h2>
      {#if about}<p>{about}</p>{/if}
    </div>
    {#if aside}<div class="aside number">{@render aside()}</div>{/if}
  </header>
  {@render children()}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    justify-content: space-between;
    gap: 8px 24px;
    padding-bottom: 12px;
    border-bottom: 1px solid var(--hairline);
  }
  p {
    color: var(--quiet);
    font-size: 14px;
  }
  .overline {
    font-size: var(--type);
    font-weight: 600;
  }
  .aside {
    display: flex;
    align-items: center;
    gap: 12px;
    color: var(--quiet);
    font-size: var(--type);
  }
</style>
