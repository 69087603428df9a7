<script lang="ts">
  /** Chooses the encoding of text that declares none. Show the decoded text beside it. */
  import { type Encoding, encodings } from '../../../lib/text/encodings.ts';
  import { encodingMessages } from './messages.ts';

  interface Props {
    value: Encoding;
    onchoose: (encoding: Encoding) => void;
  }

  let { value, onchoose }: Props = $props();

  const words = $derived(encodingMessages.current);
</script>

<label>
  <span>{words.encoding}</span>
  <select {value} onchange={({ currentTarget }) => onchoose(currentTarget.value as Encoding)}>
    {#each encodings as encoding (encoding)}
      <option value={encoding}>{words.names[encoding]}</option>
    {/each}
  </select>
</label>

<style>
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
    margin-bottom: var(--s3);
  }
  span {
    white-space: nowrap;
  }
  select {
    min-width: 0;
    min-height: 32px;
    padding: 4px 8px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--raised);
    color: var(--ink);
  }
</style>
