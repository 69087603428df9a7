<script lang="ts">
  /** Makes a SCORM package, saves it, and says how to upload it. */
  import { onMount } from 'svelte';
  import { fileNameParts } from '../../learning/progress/result-file.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { download } from '../../ui/download.ts';
  import { createScormZip, type ScormSource, type ScormZip } from './create-zip.ts';
  import { scormMessages } from './messages.ts';

  let { source, onclose }: { source: ScormSource; onclose: () => void } = $props();

  const words = $derived(scormMessages.current);
  let share = $state(0);
  let zip = $state.raw<ScormZip>();
  let problem = $state<string>();
  let running: AbortController | undefined;

  const fileNameOf = ({ title }: ScormZip): string =>
    `${fileNameParts(title).join('-').slice(0, 60) || 'kubarium'}.scorm.zip`;
  const save = (made: ScormZip): void => download(fileNameOf(made), made.bytes);

  async function start(): Promise<void> {
    const own = (running = new AbortController());
    [share, problem] = [0, undefined];
    try {
      zip = await createScormZip(source, (done) => (share = done), own.signal);
      if (!own.signal.aborted) save(zip);
    } catch (error) {
      problem = error instanceof Error ? error.message : String(error);
      own.abort();
    }
  }

  onMount(() => {
    void start();
    return () => running?.abort();
  });
</script>

<Dialog title={words.title} width={540} closedBy="escape" hasCloseButton {onclose}>
  <p role="status" class:bad={problem !== undefined}>
    {problem ??
      (zip ? words.saved(fileNameOf(zip), Math.ceil(zip.bytes.length / 2 ** 20)) : words.working)}
  </p>
  {#if zip}
    {@const { grade } = zip}
    <ol>
      <li>{words.upload}</li>
      {#if grade && grade.max > 0}<li>
          {words.sumGrade(grade.max)}
          {#if grade.points > grade.max}{words.scaled(grade.points)}{/if}
        </li>{/if}
      <li>{words.replace}</li>
    </ol>
    <p class="quiet">{words.unverified}</p>
    <Button variant="outlined" size="medium" onclick={() => zip && save(zip)}>
      {words.saveAgain}
    </Button>
  {:else if problem === undefined}<progress value={share} aria-label={words.working}></progress>
  {:else}
    <Button variant="strong" size="medium" onclick={() => void start()}>{words.retry}</Button>
  {/if}
</Dialog>

<style>
  p,
  ol {
    margin: var(--s2) 0 var(--s3);
  }
  ol {
    display: grid;
    gap: var(--s2);
    padding-left: 22px;
  }
  progress {
    width: 100%;
    accent-color: var(--accent);
  }
  .bad {
    color: var(--failed);
  }
  .quiet {
    color: var(--quiet);
  }
</style>
