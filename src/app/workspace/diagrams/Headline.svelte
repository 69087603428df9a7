<script lang="ts">
  /** The first row of a request's diagram: what was asked, its result, and when. */
  import CodeText from '../../ui/CodeText.svelte';
  import { messages } from './messages.ts';
  import Sign from './Sign.svelte';

  let {
    request,
    context = '',
    tone,
    result,
    note = '',
    explanation = '',
    ageMs,
  }: {
    request: string;
    /** Follows the request. */
    context?: string;
    tone: string;
    result: string;
    /** Follows the result. */
    note?: string;
    explanation?: string;
    ageMs: number;
  } = $props();
</script>

<div class="headline {tone}">
  <div class="row">
    <b class="mono">{request}</b>
    {#if context}<span class="quiet small">{context}</span>{/if}
    <span class="result toned"><Sign {tone} /> {result}</span>
    {#if note}<span class="quiet small">{note}</span>{/if}
    <span class="end quiet small number">{messages.current.ago(ageMs / 1000)}</span>
  </div>
  {#if explanation}<div class="small"><CodeText text={explanation} /></div>{/if}
</div>

<style>
  .headline {
    margin-bottom: 0.5em;
    padding: 0.2em 0.6em;
    border-left: 3px solid var(--tone);
    background: color-mix(in srgb, var(--tone) 8%, transparent);
  }
</style>
