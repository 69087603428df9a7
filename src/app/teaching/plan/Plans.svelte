<script lang="ts">
  /** The teacher's pages for course plans: the list, a ready plan, or the editor. */
  import { library } from '../../learning/packs/library.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { navigation } from '../../state/navigation.svelte.ts';
  import Editor from './Editor.svelte';
  import { ownPlans } from './own-plans.ts';
  import './plan.css';
  import PlanList from './PlanList.svelte';
  import { readyPlans } from './ready-plans.ts';
  import ReadyPlan from './ReadyPlan.svelte';

  let { title }: { title: string } = $props();

  const id = $derived(navigation.catalogue?.plans || undefined);
  const own = $derived(ownPlans.find(id));
  const ready = $derived(readyPlans(i18n.lessonLanguage));
  const chosen = $derived(ready.find((plan) => plan.id === id));

  void library.load();
</script>

{#key id}
  <main class="plan-page" tabindex="-1" {@attach (main) => main.focus({ preventScroll: true })}>
    {#if own}<Editor {own} />
    {:else if chosen}<ReadyPlan plan={chosen} />
    {:else}<PlanList {title} {ready} isMissing={id !== undefined} />{/if}
  </main>
{/key}

<style>
  main {
    scroll-padding-top: 80px;
  }
</style>
