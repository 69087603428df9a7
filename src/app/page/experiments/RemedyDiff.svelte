<script lang="ts">
  /** A remedy's changes to the manifests, and the commands that make them. */
  import type { ObjectName, Remedy } from '../../../lib/experiments/report.ts';
  import Button from '../../ui/Button.svelte';
  import { copyText } from '../../ui/clipboard.ts';
  import { notify } from '../../ui/notices.svelte.ts';
  import { messages } from '../../workspace/experiments/messages.ts';

  let { remedy }: { remedy: Remedy } = $props();

  let copied = $state<string>();

  const words = $derived(messages.current);
  const commands = $derived(remedy.commands.join('\n'));

  const nameOf = ({ kind, namespace, name }: ObjectName): string =>
    `${kind} ${namespace ? `${namespace}/` : ''}${name}`;

  async function copy(text: string): Promise<void> {
    if (await copyText(`${text}\n`)) copied = text;
    else notify(words.copyFailed, 'bad');
  }
</script>

{#snippet caption(title: string, text: string, action: string)}
  <div class="caption">
    {title}
    <Button size="tiny" icon={copied === text ? 'tick' : undefined} onclick={() => void copy(text)}>
      {copied === text ? words.copied : action}
    </Button>
  </div>
{/snippet}

{#each remedy.diffs as { object, lines }, index (index)}
  <figure>
    {@render caption(nameOf(object), lines.join('\n'), words.copyDiff)}
    <pre>{#each lines as line, number (number)}<svelte:element
          this={line.startsWith('+') ? 'ins' : line.startsWith('-') ? 'del' : 'span'}
          >{line}</svelte:element
        >{/each}</pre>
  </figure>
{/each}
<figure>
  {@render caption(words.commands, commands, words.copyCommands)}
  <pre><span>{commands}</span></pre>
</figure>
<p class="aside">{words.changeFiles}</p>

<style>
  figure {
    margin: 0 0 var(--s2);
    overflow: hidden;
    border: 1px solid var(--hairline);
    border-radius: var(--radius);
  }
  .caption {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding-left: var(--s2);
    color: var(--quiet);
    font-size: var(--type-small);
    overflow-wrap: anywhere;
  }
  pre {
    margin: 0;
    padding: var(--s1) 0;
    background: var(--sunken);
    font: var(--type-small) / 1.4 var(--mono);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  pre > :global(*) {
    display: block;
    padding: 0 var(--s2);
    text-decoration: none;
  }
  pre > :global(ins) {
    background: color-mix(in srgb, var(--ready) 16%, transparent);
  }
  pre > :global(del) {
    background: color-mix(in srgb, var(--failed) 16%, transparent);
  }
</style>
