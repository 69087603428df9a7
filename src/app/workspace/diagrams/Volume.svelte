<script lang="ts">
  /** Draws the way from a Pod through its claim and PersistentVolume to the files on a node. */
  import type { VolumeData } from '../../../worker/protocol.ts';
  import type { DrawingProps } from './definition.ts';
  import { messages } from './messages.ts';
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
  <div class="row">
    <span class="kind quiet small">{kind}</span>
    <b class="mono cut">{name}</b>
    <span class="end toned small {TONES[status] ?? 'warn'}">
      {status === 'Missing' ? words.missing : status}
    </span>
  </div>
{/snippet}

{#each data.chains as chain, i (i)}
  {@const { type, pods, claim, volume, path, disks } = chain}
  <div class="chain">
    <div class="stack">
      {#each pods as pod (pod.uid)}<PodBox {pod} />{:else}
        <div class="box dashed quiet small none">{words.noPod}</div>
      {/each}
      {#if chain.morePods > 0}
        <div class="quiet small">{messages.current.morePods(chain.morePods)}</div>
      {/if}
    </div>
    <div class="arrow" class:dashed={chain.mountPaths.length === 0}>
      {#if chain.mountPaths.length > 0}
        <span class="cut">{words.mounts} <b class="mono">{chain.mountPaths.join(', ')}</b></span>
      {:else if pods.length > 0}{words.notMounted}{/if}
    </div>
    {#if type !== 'claim'}<div class="box">{words.lifetimes[type]}</div>
    {:else}
      {#if claim}
        <div class="box" class:dashed={claim.status === 'Missing'}>
          {@render heading('PersistentVolumeClaim', claim.name, claim.status)}
          <div class="quiet small cut">{claim.details}</div>
        </div>
      {:else}<div class="box dashed quiet small">{words.noClaim}</div>{/if}
      <div class="arrow" class:dashed={!claim || !volume || claim.status === 'Missing'}>
        {#if claim && volume}{claim.status === 'Missing' ? words.released : words.bound}{/if}
      </div>
      {#if volume}
        <div class="box">
          {@render heading('PersistentVolume', volume.name, volume.status)}
          <div class="quiet small cut">
            {volume.capacity} · {words.policy(volume.reclaimPolicy)}
          </div>
        </div>
      {:else}
        <div class="box dashed small">
          {words.noVolume}
          <div class="quiet">{claim?.message}</div>
        </div>
      {/if}
    {/if}
    {#if path !== ''}
      <div class="arrow" class:dashed={disks.length === 0}>
        <span class="cut" title={path}>{words.storedIn} <b class="mono">{path}</b></span>
      </div>
      <div class="disks">
        {#each disks as disk (disk.node)}
          {@const note = diskNote(chain, disk)}
          <div class="machine" class:dashed={!disk.isOn || (note !== '' && !disk.hasPod)}>
            <div class="row">
              <span class="kind quiet small">{type === 'memory' ? words.memory : words.disk}</span>
              <b class="cut">{disk.node}</b>
            </div>
            {#if !disk.isOn}<div class="bad toned small">{words.off}</div>{/if}
            {#each disk.directory?.files ?? [] as { name, lastLine } (name)}
              <div class="file">
                <svg viewBox="0 0 12 12">
                  <path
                    d={name.endsWith('/')
                      ? 'M1 2.500h4l1 1.500h5v6H1z'
                      : 'M2.500 1h4.500l2.500 2.500V11h-7zM7 1v2.500h2.500'}
                  />
                </svg>
                <b class="mono cut">{name}</b>
                <span class="text mono quiet cut">{lastLine}</span>
              </div>
            {:else}
              <div class="quiet small">{disk.directory ? words.noFiles : words.noDirectory}</div>
            {/each}
            {#if disk.directory?.moreFiles}
              <div class="quiet small">{words.moreFiles(disk.directory.moreFiles)}</div>
            {/if}
            {#if note}<div class="toned small" class:good={disk.hasPod}>{note}</div>{/if}
          </div>
        {:else}<div class="box dashed quiet small">{words.noDisk}</div>{/each}
      </div>
    {/if}
  </div>
{/each}
{#if data.moreVolumes > 0}<p class="quiet small">{words.moreVolumes(data.moreVolumes)}</p>{/if}

<style>
  .chain + .chain {
    margin-top: 0.8em;
    padding-top: 0.8em;
    border-top: 1px solid var(--hairline);
  }
  .stack {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.25em;
  }
  .box.none {
    border-radius: 1.1em;
  }
  .kind {
    flex: none;
  }
  .arrow b {
    color: var(--ink);
    font-size: 1em;
    font-weight: 500;
  }
  .disks {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(9em, 1fr));
    gap: 0.4em;
  }
  .file {
    display: flex;
    align-items: center;
    gap: 0.4em;
    margin-top: 0.2em;
    padding: 0.1em 0.4em;
    border: 1px solid var(--rim);
    border-radius: 0.3em;
    background: var(--raised);
  }
  .text {
    flex: 1;
  }
  svg {
    flex: none;
    width: 1em;
    fill: none;
    stroke: var(--quiet);
    stroke-linejoin: round;
  }
  p {
    margin: 0.4em 0 0;
  }
</style>
