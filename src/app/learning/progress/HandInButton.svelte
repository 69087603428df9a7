<script lang="ts">
  /** The lesson panel's button for handing in. It fits into the first line of the header. */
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
    border: 1px solid var(--hairline);
  }
  :global(.page.tall) button {
    position: absolute;
    top: 9px;
    right: 42px;
  }
  :global(.page:not(.tall)) button {
    margin: 0 -8px 0 -4px;
    padding: 0 6px;
  }
</style>
