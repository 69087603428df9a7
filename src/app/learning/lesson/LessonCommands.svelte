<script lang="ts">
  /** The lesson's part of the cheat sheet, below its last task. */
  import type { Recap } from '../../../worker/protocol.ts';
  import { messages } from './messages.ts';
  import Listing from './text/Listing.svelte';
  import { reveal } from './text/reveal.ts';

  let { commands }: { commands: Recap['commands'] } = $props();

  const listing = $derived(
    commands
      .map(({ command, comment }) => (comment ? `${command}  # ${comment}` : command))
      .join('\n'),
  );
</script>

<section aria-label={messages.current.lessonCommands} {@attach reveal}>
  <h3>{messages.current.lessonCommands}</h3>
  <Listing {listing} language="sh" />
</section>
