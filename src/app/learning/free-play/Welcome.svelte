<script lang="ts">
  /** Greets a first-time visitor. Begin opens the first lesson of the path. */
  import { isServed } from '../../state/page-mode.ts';
  import { addressOfLesson } from '../../session/address.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { firstLesson } from '../lesson/fetch-lesson.ts';

  let isBeginning = $state(false);

  async function start(): Promise<void> {
    isBeginning = true;
    await world.openLesson(await firstLesson());
    isBeginning = false;
  }
</script>

<div class="body welcome">
  <h2>{i18n.current.welcome}</h2>
  <p>{i18n.current.welcomeWhat}</p>
  {#if isServed()}
    <!-- A served cluster is shared, so the lesson opens in a tab with a cluster of its own. -->
    {#await firstLesson() then lesson}
      <a class="big" href={addressOfLesson(lesson)} target="_blank" rel="noopener">
        {i18n.current.begin}
      </a>
    {/await}
  {:else}
    <button class="big" disabled={isBeginning} onclick={() => void start()}>
      {isBeginning ? i18n.current.loading : i18n.current.begin}
    </button>
  {/if}
  <div class="others">
    <a class="around" href="#lessons">{i18n.current.browseLessons}</a>
    <button class="around" onclick={() => (settings.hasLookedAround = true)}>
      {i18n.current.lookAround}
    </button>
  </div>
</div>

<style>
  .welcome {
    justify-content: center;
    padding-bottom: 12vh;
  }
  h2 {
    text-wrap: balance;
    font-size: 25px;
  }
  @media (max-width: 640px) {
    /* Leaves room for the button that hides the lesson panel. */
    .welcome.body h2 {
      font-size: 19px;
    }
  }
  .others {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
  }
  .around {
    text-decoration: none;
    padding: 6px 12px;
    color: var(--quiet);
    font-size: 14px;
  }
  .around:hover {
    color: var(--ink);
    text-decoration: underline;
  }
</style>
