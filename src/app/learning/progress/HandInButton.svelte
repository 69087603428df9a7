<script lang="ts">
  /** The lesson panel's button for handing in. */
  import { mount, unmount } from 'svelte';
  import { messages } from '../lesson/messages.ts';

  async function open(): Promise<void> {
    const { default: HandIn } = await import('./HandIn.svelte');
    if (document.querySelector('dialog[open]') !== null) return;
    const onclose = (): void => void unmount(shown);
    const shown = mount(HandIn, { target: document.body, props: { onclose } });
  }
</script>

<button class="button" onclick={() => void open()}>{messages.current.handIn}</button>

<style>
  button {
    flex: none;
    height: 24px;
    font-size: var(--type-small);
    border: 1px solid var(--hairline);
  }
</style>
