<script lang="ts">
  /** The button that downloads a course plan or an assignment as a SCORM package. */
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import type { ScormSource } from './create-zip.ts';
  import { scormMessages } from './messages.ts';

  interface Props {
    /** Returns the text of the learners' pack when the button is pressed, or undefined if there is none. */
    getPack: () => string | undefined | Promise<string | undefined>;
    /** The id of an assignment's first version. */
    firstId?: string | undefined;
    disabled?: boolean;
    size?: 'medium';
  }

  let { getPack, firstId, ...look }: Props = $props();
  let source = $state.raw<ScormSource>();

  async function start(): Promise<void> {
    const pack = await getPack();
    source = pack === undefined ? undefined : { pack, firstId };
  }
</script>

<Button variant="outlined" {...look} onclick={() => void start()}>
  {scormMessages.current.download}
</Button>
{#if source}
  <Lazy load={() => import('./ScormDialog.svelte')} {source} onclose={() => (source = undefined)} />
{/if}
