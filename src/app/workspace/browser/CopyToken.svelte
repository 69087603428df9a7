<script lang="ts">
  /** The button below a token in the plain console. On a phone, a long text is hard to select. */
  import { copyToken } from './copy-token.ts';
  import { messages } from './messages.ts';

  let { token }: { token: string } = $props();
</script>

<button class="button" onclick={() => copyToken(token)}>{messages.current.copyToken}</button>

<style>
  button {
    display: flex;
    margin: 4px 0;
    border: 1px solid var(--hairline);
  }
</style>
