<script lang="ts">
  /** Says what a test does, and lets the user choose its experiments. */
  import { experimentKinds } from '../../../lib/experiments/report.ts';
  import { applicationTest as test } from '../../workspace/experiments/application-test.svelte.ts';
  import { messages } from '../../workspace/experiments/messages.ts';

  const words = $derived(messages.current);
</script>

<p>{words.about}</p>
<fieldset>
  <legend>{words.experiments}</legend>
  {#each experimentKinds as kind (kind)}
    <label>
      <input type="checkbox" value={kind} bind:group={test.kinds} />
      <b>{words.kinds[kind].name}</b>
      <span>{words.kinds[kind].about}</span>
    </label>
  {/each}
</fieldset>
<p class="aside">{words.duration}</p>

<style>
  p {
    margin: 0;
  }
  fieldset {
    margin: var(--s3) 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
    color: var(--quiet);
    font-size: var(--type);
  }
  label {
    display: grid;
    grid-template-columns: auto 9.5em 1fr;
    align-items: baseline;
    gap: 0 var(--s2);
    padding: var(--s1) 0;
  }
  input {
    translate: 0 2px;
    accent-color: var(--accent);
  }
  b {
    font-weight: 600;
  }
  span,
  .aside {
    color: var(--quiet);
    font-size: var(--type);
  }
  @media (--phone) {
    label {
      grid-template-columns: auto 1fr;
    }
    span {
      grid-column: 2;
    }
  }
</style>
