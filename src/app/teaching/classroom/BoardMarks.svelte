<script lang="ts">
  /** The marks page, in place of the board. */
  import '../../learning/catalogue/catalogue.css';
  import LookButtons from '../../workspace/layout/LookButtons.svelte';
  import Notice from '../../ui/Notice.svelte';
  import Marks from '../marks/Marks.svelte';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';

  let { onclose }: { onclose: () => void } = $props();
</script>

<div class="catalogue">
  <header>
    <Button onclick={onclose}>← {messages.current.back}</Button>
    <LookButtons />
  </header>
  <Marks title={messages.current.marks} />
</div>
<Notice />

<style>
  header {
    display: flex;
    padding: 6px var(--s2);
    border-bottom: 1px solid var(--hairline);
  }
  header > :global(:first-child) {
    margin-right: auto;
  }
</style>
