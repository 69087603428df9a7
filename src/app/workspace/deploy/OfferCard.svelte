<script lang="ts">
  /** One chart, kustomization, folder or Dockerfile: its commands, what it lacks here, and its buttons. */
  import type { DeployOffer } from '../../../lib/deployables/fit.ts';
  import { can } from '../../route/capabilities.ts';
  import Button from '../../ui/Button.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import WrappedCode from '../../ui/WrappedCode.svelte';
  import { commandsOf, deploy, deployInCloud } from './deploy.ts';
  import { deployMessages } from './messages.ts';

  interface Props {
    offer: DeployOffer;
    places: readonly string[];
    isBest: boolean;
    onchoose: (run: () => unknown) => void;
  }

  let { offer, places, isBest, onchoose }: Props = $props();

  const MAX_COMMANDS = 5;

  const words = $derived(deployMessages.current);
  const choices = $derived([offer, ...offer.variants]);
  let chosen = $state(0);
  let showsAll = $state(false);
  const { deployable, here, inCloud } = $derived(choices[chosen] ?? offer);
  const cloud = $derived(can.openSessions && can.navigate ? inCloud : undefined);
  const commands = $derived(commandsOf(deployable, here));
  const hidden = $derived(showsAll || commands.length <= MAX_COMMANDS ? 0 : commands.length - 3);
  const isStrong = $derived(isBest && deployable.caveats.every(({ type }) => type !== 'error'));

  function nameOf({ deployable: { path, valuesFile, builds } }: DeployOffer): string {
    if (valuesFile !== undefined)
      return valuesFile.startsWith(`${path}/`) ? valuesFile.slice(path.length + 1) : valuesFile;
    if (builds.length > offer.deployable.builds.length) return words.withBuilds(builds.length);
    return deployable.kind === 'chart' ? words.defaultValues : words.withStandIns;
  }

  function deployHere(): void {
    const run = deploy.bind(undefined, deployable, here);
    onchoose(run);
  }

  function deployThere(): void {
    if (cloud) onchoose(deployInCloud.bind(undefined, deployable, cloud, places));
  }
</script>

<li class:best={isBest}>
  <div class="head">
    <h3><WrappedCode text={deployable.path === '.' ? '~' : deployable.path} /></h3>
    <small>{words.summary(deployable)}</small>
    {#if choices.length > 1}
      <select aria-label={words.variant} bind:value={chosen}>
        {#each choices as choice, index (choice)}<option value={index}>
            {nameOf(choice)}
          </option>{/each}
      </select>
    {/if}
  </div>
  <div class="commands">
    {#each commands.slice(0, commands.length - hidden) as command, index (index)}
      <code><WrappedCode text={command} /></code>
    {/each}
    {#if hidden > 0}
      <Button variant="underlined" onclick={() => (showsAll = true)}>
        {words.moreCommands(hidden)}
      </Button>
    {/if}
  </div>
  <div class="foot">
    <div class="notes">
      {#each deployable.caveats as caveat, index (index)}
        <p class:failed={caveat.type === 'error'}>{words.caveat(caveat)}</p>
      {/each}
      {#if here.lacks.length > 0}
        <p class="lacks">
          <CodeText text={words.lacks(here.lacks) + (cloud ? words.cloudHas(cloud.lacks) : '')} />
        </p>
      {/if}
    </div>
    <Button variant={isStrong && !cloud ? 'strong' : 'outlined'} size="medium" onclick={deployHere}>
      {cloud ? words.deployHere : words.deploy}
    </Button>
    {#if cloud}
      <Button variant={isStrong ? 'strong' : 'outlined'} size="medium" onclick={deployThere}>
        {words.deployInCloud}
      </Button>
    {/if}
  </div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    padding: var(--s2) var(--s3) var(--s3);
    border: 1px solid var(--hairline);
    border-radius: 12px;
  }
  .best {
    border-color: var(--accent);
  }
  .head,
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
  }
  .foot {
    justify-content: end;
  }
  h3 {
    margin: 0;
    font-size: inherit;
    overflow-wrap: anywhere;
  }
  small {
    flex: auto;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  select {
    max-width: min(100%, 240px);
    padding: 3px 6px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--raised);
    color: inherit;
    font: inherit;
    font-size: var(--type-small);
  }
  .commands {
    display: grid;
    justify-items: start;
    padding: 6px var(--s2);
    border-radius: 8px;
    background: var(--sunken);
    font-size: var(--type-small);
  }
  .commands code {
    padding-left: 2ch;
    font: 12px / 1.6 var(--mono);
    text-indent: -2ch;
    overflow-wrap: anywhere;
  }
  .notes {
    flex: 1 1 300px;
    min-width: 0;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  p {
    margin: 0;
    overflow-wrap: anywhere;
  }
  .lacks {
    color: var(--ink);
  }
  .failed {
    color: var(--failed);
  }
</style>
