<script lang="ts">
  /** Shows a zip's names in the encoding that the user chooses. However it closes, what it shows is used. */
  import type { NameDecoder } from '../../../lib/import/zip.ts';
  import { decodeAs } from '../../../lib/text/decode-as.ts';
  import { windowsEncodings } from '../../../lib/text/encodings.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import EncodingSelect from './EncodingSelect.svelte';
  import { encodingMessages } from './messages.ts';

  interface Props {
    names: readonly Uint8Array[];
    onclose: (decodeName: NameDecoder) => void;
  }

  let { names, onclose }: Props = $props();

  const MAX_ROWS = 6;

  const words = $derived(encodingMessages.current);
  let encoding = $state(windowsEncodings(i18n.language).zip);
  let dialog: Dialog;

  function finish(): void {
    const chosen = encoding;
    onclose((name) => decodeAs(name, chosen));
  }
</script>

<Dialog title={words.zipTitle} width={520} bind:this={dialog} onclose={finish}>
  <p>{words.aboutZip}</p>
  <EncodingSelect value={encoding} onchoose={(chosen) => (encoding = chosen)} />
  <ul aria-live="polite">
    {#each names.slice(0, MAX_ROWS) as name, index (index)}
      <li>{decodeAs(name, encoding)}</li>
    {/each}
  </ul>
  {#snippet footer()}
    <Button variant="strong" size="medium" data-focus onclick={() => dialog.close()}>
      {words.useNames}
    </Button>
  {/snippet}
</Dialog>

<style>
  p {
    margin: 0 0 var(--s3);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding: 3px 0;
    border-bottom: 1px solid var(--hairline);
    overflow-wrap: anywhere;
  }
</style>
