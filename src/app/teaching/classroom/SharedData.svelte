<script lang="ts">
  /** Lists what the teacher sees of a learner. */
  import { messages } from './messages.ts';

  let { intro }: { intro: string } = $props();
</script>

<p>{intro}</p>
<ul>
  {#each messages.current.shared as item (item)}<li>{item}</li>{/each}
</ul>
<p class="quiet">{messages.current.kept}</p>
