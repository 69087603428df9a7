<script lang="ts">
  /** Greets a first-time visitor. Begin opens the first lesson of the path. */
  import { addressOfLesson, lessonInAddress } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import { FIRST_LESSON } from '../../session/first-sessions.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { goToLesson } from '../../state/navigation.svelte.ts';
  import { leaveDemo } from '../../state/sessions/demo-session.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { prepareLesson } from '../library/prepare-lesson.ts';
  import { addressOfPlan, followedPlanId } from '../plan/followed-plan.ts';
  import SelfHealing from './SelfHealing.svelte';
  import { announcer } from '../../ui/announcer.ts';

  const planId = $derived(followedPlanId());
  const isBeginning = $derived(lessonInAddress() === FIRST_LESSON);

  // A lesson can continue from an empty cluster, but not from the demo's.
  $effect(() => (lifecycle.isDemo ? prepareLesson(FIRST_LESSON, { delayMs: 0 }) : undefined));

  // The console takes the focus, so a screen reader would not come here.
  $effect(() => {
    const { welcome, welcomeWhat, pressF6 } = i18n.current;
    if (lifecycle.hasStarted && !isBeginning)
      announcer.say([welcome, welcomeWhat, pressF6].join('\n'));
  });

  function lookAround(): void {
    settings.hasLookedAround = true;
    void leaveDemo();
  }
</script>

<div class="body welcome" class:with-demo={lifecycle.isDemo}>
  <h2>{i18n.current.welcome}</h2>
  <p>{i18n.current.welcomeWhat}</p>
  {#if lifecycle.isDemo}<SelfHealing />{/if}
  {#if planId !== undefined}
    <Button variant="strong" size="big" href={addressOfPlan(planId)}>
      {i18n.current.myPlan}
    </Button>
  {:else if !can.leaveCluster}
    <!-- A served cluster is shared, so the lesson opens in a tab with a cluster of its own. -->

    <Button
      variant="strong"
      size="big"
      href={addressOfLesson(FIRST_LESSON)}
      target="_blank"
      rel="noopener"
    >
      {i18n.current.begin}
    </Button>
  {:else}
    <Button
      variant="strong"
      size="big"
      disabled={isBeginning}
      onclick={() => goToLesson(FIRST_LESSON)}
    >
      {isBeginning ? i18n.current.loading : i18n.current.begin}
    </Button>
  {/if}
  <div class="others">
    <a class="around" href="#lessons">{i18n.current.browseLessons}</a>
    <button class="around" onclick={lookAround}>
      {i18n.current.lookAround}
    </button>
  </div>
</div>

<style>
  /* Centres the content, and still lets a short panel scroll to its top. */
  .welcome::before,
  .welcome::after {
    content: '';
    flex: 1;
  }
  @container (max-height: 440px) {
    .welcome.body.with-demo {
      gap: 6px;
      padding-block: 2px 0;
    }
    .with-demo > p {
      display: none;
    }
  }
  h2 {
    text-wrap: balance;
    font-size: 25px;
  }
  @media (--phone) {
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
