<script lang="ts">
  /** The button below a token in the plain console. On a phone, a long text is hard to select. */
  import { copyToken } from './copy-token.ts';
  import { messages } from './messages.ts';
  import Button from '../../ui/Button.svelte';

  let { token }: { token: string } = $props();
</script>

<Button class="copy-token" variant="outlined" onclick={() => copyToken(token)}>
  {messages.current.copyToken}
</Button>

<style>
  :global(.button.copy-token) {
    display: flex;
    margin: 4px 0;
  }
</style>
