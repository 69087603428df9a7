<script lang="ts">
  /** Draws the way from a Pod through its claim and PersistentVolume to the files on a node. */
  import type { VolumeChain, VolumeData } from '../../../worker/protocol.ts';
  import type { DrawingProps } from './definition.ts';
  import { messages } from './messages.ts';
  import NodeDirectory from './NodeDirectory.svelte';
  import PodBox from './PodBox.svelte';
  import { diskNote, volumeMessages } from './volume-messages.ts';

  let { data }: DrawingProps<VolumeData> = $props();

  const words = $derived(volumeMessages.current);
  const TONES: Readonly<Record<string, string>> = {
    Bound: 'good',
    Available: 'idle',
    Pending: 'idle',
    Failed: 'bad',
    Lost: 'bad',
  };
</script>

{#snippet heading(kind: string, name: string, status: string)}
  <div class="quiet small">{kind}</div>
  <div class="row">
    <b class="mono">{name}</b>
    <span class="end toned small {TONES[status] ?? 'warn'}">
      {status === 'Missing' ? words.missing : status}
    </span>
  </div>
{/snippet}

{#snippet users({ type, pods, morePods, mountPaths }: VolumeChain)}
  <div class="stack" class:several={pods.length > 1}>
    {#each pods as pod (pod.uid)}
      <PodBox {pod}>
        {#if type === 'claim' && pod.node}<div class="small">{words.onNode(pod.node)}</div>{/if}
      </PodBox>
    {:else}
      <div class="box dashed quiet small">{words.noPod}</div>
    {/each}
    {#if morePods > 0}<div class="quiet small">{messages.current.morePods(morePods)}</div>{/if}
  </div>
  <div class="arrow" class:dashed={mountPaths.length === 0}>
    {#if mountPaths.length > 0}
      <span>
        {words.mounts}
        <b class="mono">
          {#each mountPaths.join(', ').split(/(?=\/)/) as part, i (i)}<wbr />{part}{/each}
        </b>
      </span>
    {:else if pods.length > 0}{words.notMounted}{/if}
  </div>
{/snippet}

{#each data.chains as chain, i (i)}
  {@const { type, claim, volume, path, disks } = chain}
  <!-- Without a claim, the Pod mounts its node's directory directly, and is drawn on that node. -->
  {@const isOnNode = type !== 'claim' && disks.some(({ hasPod }) => hasPod)}
  <div class="chain">
    {#if type === 'claim'}
      <div class="flow">
        {@render users(chain)}
        {#if claim}
          <div class="box" class:dashed={claim.status === 'Missing'}>
            {@render heading('PersistentVolumeClaim', claim.name, claim.status)}
            <div class="quiet small">{claim.details}</div>
          </div>
        {:else}<div class="box dashed quiet small">{words.noClaim}</div>{/if}
        <div class="arrow" class:dashed={!claim || !volume || claim.status === 'Missing'}>
          {#if claim && volume}{claim.status === 'Missing' ? words.released : words.bound}{/if}
        </div>
        {#if volume}
          <div class="box volume">
            {@render heading('PersistentVolume', volume.name, volume.status)}
            <div class="quiet small">{volume.capacity} · {words.policy(volume.reclaimPolicy)}</div>
          </div>
        {:else}
          <div class="box volume dashed small">
            {words.noVolume}
            <div class="quiet">{claim?.message}</div>
          </div>
        {/if}
      </div>
    {:else if isOnNode}<div class="lifetime">{words.lifetimes[type]}</div>
    {:else}
      <div class="flow">
        {@render users(chain)}
        <div class="box volume">{words.lifetimes[type]}</div>
      </div>
    {/if}
    {#if path !== ''}
      {#if !isOnNode}<div class="arrow stored" class:dashed={disks.length === 0}>
          {words.storedIn}
        </div>{/if}
      <div class="disks">
        {#each disks as disk (disk.node)}
          {@const note = diskNote(chain, disk)}
          <div class="machine" class:dashed={!disk.isOn}>
            <div class="row node">
              {#if !isOnNode}<span class="quiet small">
                  {type === 'memory' ? words.memory : words.disk}
                </span>{/if}
              <b>{disk.node}</b>
              {#if !disk.isOn}<span class="bad toned small">{words.off}</span>{/if}
              {#if note}<span class="end toned small {disk.hasPod ? 'good' : 'warn'}">
                  {note}
                </span>{/if}
            </div>
            {#if isOnNode && disk.hasPod}{@render users(chain)}{/if}
            <NodeDirectory {path} directory={disk.directory} />
          </div>
        {:else}<div class="box dashed quiet small">
            <div class="mono">{path}</div>
            {words.noDisk}
          </div>{/each}
      </div>
    {/if}
  </div>
{/each}
{#if data.moreVolumes > 0}<p class="quiet small">{words.moreVolumes(data.moreVolumes)}</p>{/if}

<style>
  .chain + .chain {
    margin-top: 0.4em;
    padding-top: 0.4em;
    border-top: 1px solid var(--hairline);
  }
  .stack {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.25em;
  }
  .arrow b {
    color: var(--ink);
    font-weight: 500;
  }
  .lifetime {
    margin-bottom: 0.4em;
    font-weight: 600;
  }
  .disks {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(13em, 1fr));
    gap: 0.6em;
  }
  .machine {
    display: flex;
    flex-direction: column;
  }
  .node {
    margin-bottom: auto;
    padding-bottom: 0.3em;
  }
  p {
    margin: 0.4em 0 0;
  }
  @container (min-width: 40em) {
    /* A bracket joins the Pods that share the arrow. */
    .several {
      padding-right: 0.4em;
      border-right: 1.5px solid var(--quiet);
      border-radius: 0 0.7em 0.7em 0;
    }
    .chain .flow > .several {
      min-width: 9.5em;
    }
    .chain .flow > .box {
      min-width: min-content;
    }
    .chain .flow > .volume {
      flex: 0 0 28%;
      align-self: stretch;
      overflow-wrap: anywhere;
    }
    .chain .arrow.stored {
      margin-left: 78%;
    }
  }
</style>
