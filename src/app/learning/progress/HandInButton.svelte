<script lang="ts">
  /** The lesson panel's button for handing in. */
  import { mount, unmount } from 'svelte';
  import { messages } from '../lesson/messages.ts';
  import Button from '../../ui/Button.svelte';

  async function open(): Promise<void> {
    const { default: HandIn } = await import('./HandIn.svelte');
    if (document.querySelector('dialog[open]') !== null) return;
    const onclose = (): void => void unmount(shown);
    const shown = mount(HandIn, { target: document.body, props: { onclose } });
  }
</script>

<Button variant="outlined" size="tiny" onclick={() => void open()}>
  {messages.current.handIn}
</Button>
