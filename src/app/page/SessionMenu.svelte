<script lang="ts">
  /** The session menu: files, new worlds and earlier sessions. It loads after the first picture. */
  import type { EarlierSession } from '../session/session-keeper.ts';
  import { openFresh } from '../state/sessions/sandbox-sessions.ts';
  import { openStored } from '../state/sessions/saved-sessions.ts';
  import { keeper } from '../state/sessions/saver.ts';
  import Lazy from '../ui/Lazy.svelte';
  import Popover from '../ui/Popover.svelte';
  import type { PageMessages } from '../locales/en/page.ts';
  import { i18n } from '../locales/i18n.svelte.ts';
  import { world } from '../state/world.svelte.ts';
  import { latestRelease, minorOf, minors } from '../../lib/kubernetes/releases.ts';
  import { defaultWorld, releaseOfWorld } from '../../lib/kubernetes/world-name.ts';
  import { startingPoints } from '../../lib/starting-points.ts';
  import { messages } from '../learning/starting-points/messages.ts';
  import { offersDeployment } from '../workspace/deploy/availability.ts';
  import { newClusterOffer } from './new-cluster/offer.svelte.ts';
  import { messages as newClusterMessages } from './new-cluster/messages.ts';

  /** Each world's name, and the message keys of its title and its description. */
  const WORLDS: readonly (readonly [string, keyof PageMessages, keyof PageMessages])[] = [
    ['three-nodes', 'worldThreeNodes', 'worldThreeNodesFor'],
    ['one-node', 'worldOneNode', 'worldOneNodeFor'],
    ['desktop', 'worldDesktop', 'worldDesktopFor'],
    ['minikube', 'worldMinikube', 'worldMinikubeFor'],
    ['cloud', 'worldCloud', 'worldCloudFor'],
    ['ha', 'worldHa', 'worldHaFor'],
    ['two-clusters', 'worldTwoClusters', 'worldTwoClustersFor'],
    ['federation', 'worldFederation', 'worldFederationFor'],
    ['fleet-1000', 'worldFleet', 'worldFleetFor'],
    ['prepared', 'worldPrepared', 'worldPreparedFor'],
    ['bare', 'worldBare', 'worldBareFor'],
    ['bare-rocky', 'worldBareRocky', 'worldBareRockyFor'],
    ['bare-ha', 'worldBareHa', 'worldBareHaFor'],
  ];

  const MAX_EARLIER_SESSIONS = 6;

  /** The stored sessions other than the open one. */
  let earlier = $state.raw<readonly EarlierSession[]>([]);
  let isStoredWorkOpen = $state(false);
  /** The version of Kubernetes for a new session. */
  let version = $state(minorOf(latestRelease));
  const worldName = $derived(world.playback.world);
  const release = $derived(worldName && releaseOfWorld(worldName));

  /** Lets the user choose files. The dialog must open during the click, before any code is loaded. */
  function choose(
    options: { accept?: string; multiple?: true; webkitdirectory?: true },
    use: (files: File[]) => Promise<void>,
  ): void {
    const input = Object.assign(document.createElement('input'), { type: 'file' }, options);
    input.addEventListener('change', () => void use([...(input.files ?? [])]));
    input.click();
  }

  const openFile = (): void =>
    choose({ accept: '.json,application/json', multiple: true }, async (files) =>
      (await import('./open-files.ts')).readSessions(files),
    );

  const transfer = () => import('../workspace/home-files/transfer.ts');
  const addFiles = async (files: File[]): Promise<void> => (await transfer()).addFiles(files);
</script>

<Popover
  label={i18n.current.session}
  text={i18n.current.session}
  side="below"
  onopen={async () => (earlier = await keeper.earlier().catch(() => []))}
>
  {#if release}<p class="release">{i18n.current.startedWith(release)}</p>{/if}
  {#if world.playback.isServed}
    <p class="served">{i18n.current.servedAbout}</p>
    <hr />
    <button class="item" onclick={() => void world.exportSession()}>
      {i18n.current.exportFile}
    </button>
  {:else}
    {#if newClusterOffer.kind}
      <button class="item" onclick={() => void newClusterOffer.accept()}>
        {newClusterMessages.current.title}…
      </button>
    {/if}
    <button class="item" onclick={() => void world.exportSession()}>
      {i18n.current.exportFile}
    </button>
    <button class="item" onclick={openFile}>{i18n.current.importFile}</button>
    <button class="item" onclick={() => (isStoredWorkOpen = true)}>
      {i18n.current.storedWork}
    </button>
    <button
      class="item"
      onclick={async () => (await import('../teaching/assignment/open.ts')).openAssignment()}
    >
      {i18n.current.makeAssignment}
    </button>
    <button
      class="item"
      onclick={async () => (await import('../teaching/figure/open.ts')).openFigureDialog()}
    >
      {i18n.current.makeFigure}
    </button>
    <hr />
    <h3>{messages.current.menu}</h3>
    {#each startingPoints as start (start)}
      {@const { title, purpose } = messages.current[start]}
      <button class="item" onclick={() => void openFresh(defaultWorld, start)}>
        <span class="world">{title}<br /><i>{purpose}</i></span>
      </button>
    {/each}
    <hr />
    <h3>{i18n.current.newWorld}</h3>
    <label class="version">
      {i18n.current.kubernetesVersion}
      <select bind:value={version}>
        {#each minors.toReversed() as minor (minor)}<option>{minor}</option>{/each}
      </select>
    </label>
    {#each WORLDS as [name, word, purpose] (name)}
      <button class="item" onclick={() => void openFresh(`${name}@${version}`)}>
        <span class="world">{i18n.current[word]}<br /><i>{i18n.current[purpose]}</i></span>
      </button>
    {/each}
  {/if}
  <hr />
  <h3>{i18n.current.homeFolder}</h3>
  <button class="item" onclick={() => choose({ multiple: true }, addFiles)}>
    {i18n.current.addFiles}
  </button>
  <button class="item" onclick={() => choose({ webkitdirectory: true }, addFiles)}>
    {i18n.current.addFolder}
  </button>
  {#if offersDeployment()}
    <button
      class="item"
      onclick={async () => (await import('../workspace/deploy/open-offer.ts')).openDeployOffer()}
    >
      {i18n.current.deployFiles}
    </button>
  {/if}
  <button class="item" onclick={async () => (await transfer()).downloadHome()}>
    {i18n.current.downloadHome}
  </button>
  {#if !world.playback.isServed && earlier.length > 0}
    <hr />
    <h3>{i18n.current.earlierSessions}</h3>
    {#each earlier.slice(0, MAX_EARLIER_SESSIONS) as each (each.tab)}
      <button class="item" onclick={() => void openStored(each.tab)}>
        <code>{each.last}</code><small class="number">{i18n.current.date(each.savedAt)}</small>
      </button>
    {/each}
  {/if}
</Popover>
{#if isStoredWorkOpen}
  <Lazy
    load={() => import('./stored-work/StoredWork.svelte')}
    onclose={() => (isStoredWorkOpen = false)}
  />
{/if}

<style>
  .world i {
    color: var(--quiet);
    font-size: var(--type-small);
    font-style: normal;
  }
  .release {
    margin: 0;
    padding: 4px 10px;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .version {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 4px 10px;
  }
  select {
    padding: 3px 6px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--raised);
    color: inherit;
    font: inherit;
  }
  .served {
    max-width: 260px;
    margin: 0;
    padding: 6px 10px;
    color: var(--quiet);
  }
</style>
