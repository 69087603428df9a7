<script lang="ts">
  /** The buttons below a task or question: previous, flag and next. */
  import { handleExamKey, shortcutAttributes } from './exam-keys.ts';
  import Flag from './Flag.svelte';
  import { messages } from './messages.ts';
  import type { Sitting } from './sitting.svelte.ts';
  import Button from '../../ui/Button.svelte';

  let { sitting }: { sitting: Sitting } = $props();

  const id = $derived(sitting.ids[sitting.index] ?? '');

  const previous = (): void => sitting.show(Math.max(sitting.index - 1, 0));
  const next = (): void => sitting.show(Math.min(sitting.index + 1, sitting.ids.length - 1));
  const flag = (): void => sitting.toggleFlag(id);
</script>

<svelte:window onkeydowncapture={(event) => handleExamKey(event, { previous, next, flag })} />

<div class="steps">
  <Button disabled={sitting.index === 0} onclick={previous} {...shortcutAttributes('previous')}>
    {messages.current.previous}
  </Button>
  <Button aria-pressed={sitting.isFlagged(id)} onclick={flag} {...shortcutAttributes('flag')}>
    <Flag isSet={sitting.isFlagged(id)} />{messages.current.flag}
  </Button>
  <Button
    disabled={sitting.index === sitting.ids.length - 1}
    onclick={next}
    {...shortcutAttributes('next')}
  >
    {messages.current.next}
  </Button>
</div>

<style>
  .steps {
    display: grid;
    flex: none;
    grid-template-columns: repeat(3, 1fr);
    gap: var(--s2);
    padding: 8px 20px;
    border-top: 1px solid var(--hairline);
  }
  .steps > :global(.button) {
    height: 36px;
    border: 1px solid var(--hairline);
    color: var(--ink);
    font-size: 14px;
  }
  @media (--tablet), (max-height: 500px) {
    .steps {
      padding: 4px 16px;
    }
    .steps > :global(.button) {
      height: 32px;
    }
  }
</style>
