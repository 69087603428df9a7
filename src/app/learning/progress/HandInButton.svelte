<script lang="ts">
  /** The lesson panel's button for handing in. */
  import { messages } from '../lesson/messages.ts';
  import Button from '../../ui/Button.svelte';
  import { openHandIn } from './open-hand-in.ts';
</script>

<Button variant="outlined" size="tiny" onclick={() => void openHandIn()}>
  {messages.current.handIn}
</Button>
