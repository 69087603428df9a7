<script lang="ts">
  /**
   * The presenter's panel: speaker notes, the next action, and controls. The audience does not see
   * it.
   */
  import Lazy from '../../ui/Lazy.svelte';
  import Button from '../../ui/Button.svelte';
  import { addressOfHandout } from '../../route/address.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import Blocks from '../../learning/lesson/text/Blocks.svelte';
  import CommandText from '../../learning/lesson/actions/CommandText.svelte';
  import FaultText from '../../learning/lesson/actions/FaultText.svelte';
  import Cue from '../../learning/lesson/Cue.svelte';
  import { lesson } from '../../learning/lesson/lesson.svelte.ts';
  import NextButton from '../../learning/lesson/NextButton.svelte';
  import { showCatalogue } from '../../state/navigation.svelte.ts';
  import RichText from '../../learning/lesson/text/RichText.svelte';
  import ScrollingText from '../../learning/lesson/text/ScrollingText.svelte';
  import StepProgress from '../../learning/lesson/StepProgress.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { audience } from './audience.svelte.ts';
  import Clock from './Clock.svelte';
  import { demo } from './demo.svelte.ts';
  import { fitText } from './fit-text.ts';
  import Remote from './Remote.svelte';
  import type { RemoteCommand } from './remote.ts';
  import { messages } from './messages.ts';
  import { describeVisitors } from '../../learning/lesson/goals/describe-visitors.ts';

  let { id, onact }: { id: string; onact: (action: Action) => void } = $props();

  $effect(() => void demo.load(id));

  const step = $derived(lesson.step);
  const { phase } = $derived(demo);
  const cue = $derived(world.lesson?.cue);
  const following = $derived(lesson.words?.steps[lesson.steps[lesson.stepIndex + 1]?.id ?? '']);
  /** The speaker notes of the step, followed by those of its current cue. */
  const notes = $derived(
    [world.lesson?.step, cue?.id].flatMap((key) => step?.notes[key ?? ''] ?? []),
  );
  const showsCue = $derived(cue !== undefined && phase === 'playing');
  const forwardLabel = $derived(
    {
      'set-up': messages.current.preparing,
      past: messages.current.toNow,
      question: messages.current.play,
      playing: messages.current.faster,
      over: messages.current.next,
      end: messages.current.fromStart,
    }[phase],
  );

  const present = (): void => onact({ id: 'present', text: '', startsPresenting: true });

  function press(what: RemoteCommand): void {
    if (what === 'forward') void demo.forward(onact);
    else if (what === 'back') void demo.back();
    else if (what === 'black') demo.isBlack = !demo.isBlack;
    else if (audience.windows.size === 0) present();
  }

  $effect(() => {
    audience.onpress = press;
    audience.resume();
  });
</script>

<Remote onpress={press} />

<header class="head">
  <h2>{lesson.words?.title ?? '…'}</h2>
  <div class="row">
    <button class="course" onclick={() => showCatalogue('demos')}>{messages.current.demo}</button>
    <a href={addressOfHandout(id, i18n.language)} target="_blank" rel="noopener">
      {messages.current.handout}
    </a>
    <Clock startedAt={demo.startedAt} />
  </div>
  <StepProgress />
</header>
{#if lesson.plan}
  <Lazy
    load={() => import('../../learning/plan/WatchDemo.svelte')}
    isAtEnd={phase === 'end'}
    onwatch={present}
  />
{/if}

{#key step}<ScrollingText>
    {#if demo.isBlack}<p class="black" role="status">{messages.current.isBlack}</p>{/if}
    {#if step === undefined}
      <p>{lesson.words?.about}</p>
      <p class="quiet" role="status">{messages.current.preparing}</p>
    {:else}
      {#if phase !== 'end'}
        <h3 class="unseen">{messages.current.say}</h3>
        <div class="notes" {@attach fitText}><Blocks blocks={notes} {onact} /></div>
      {/if}
    {/if}
  </ScrollingText>{/key}

{#if step && cue && phase !== 'end' && !lifecycle.isInPast}
  <!-- It stays mounted for the whole step, because it sets the speed and the camera. -->
  <div class="current-cue" hidden={!showsCue}>
    {#key cue.id}<Cue {cue} words={step.cues} {onact} />{/key}
  </div>
{/if}
{#if step && phase !== 'end' && !showsCue}
  <section class="then">
    <h3>{messages.current.press}</h3>
    {#if phase === 'question'}
      {#each demo.actions as action, index (index)}
        {#if 'command' in action}<div class="typed" title={lesson.fillNames(action.command)}>
            <CommandText command={action.command} />
          </div>
        {:else if 'visitors' in action}<p>{describeVisitors(action.visitors)}</p>
        {:else if 'fault' in action}<p><FaultText fault={lesson.fillNames(action.fault)} /></p>
        {:else if 'visit' in action}<code>{lesson.fillNames(action.visit)}</code>
        {:else if 'write' in action}<code>{action.write}</code>{/if}
      {/each}
    {:else if phase === 'playing'}<p>{messages.current.thenWait}</p>
    {:else if phase === 'over' && following}
      <p class="following">
        <RichText
          isInControl
          spans={following.predict?.question ??
            following.task.flatMap((block) => ('text' in block ? block.text : []))}
        />
      </p>
    {:else if phase === 'over'}<p>{messages.current.thenEnd}</p>{/if}
  </section>
{/if}
{#if audience.windows.size === 0}
  <div class="windows">
    {#if audience.isBlocked}
      <p role="alert">
        {messages.current.blocked}
        <a href={audience.address} target="_blank" rel="noopener">{messages.current.open}</a>
      </p>
    {:else}
      <Button icon="present" onclick={() => audience.open()}>{messages.current.open}</Button>
    {/if}
    <Button title={messages.current.hereAbout} onclick={present}>{messages.current.here}</Button>
  </div>
{/if}
<div class="foot">
  <Button icon="left" label={messages.current.back} onclick={() => press('back')} />
  <NextButton
    text={forwardLabel}
    onclick={() => (phase === 'end' ? void demo.restart() : press('forward'))}
  />
  <Button
    icon="moon"
    aria-pressed={demo.isBlack}
    label={messages.current.black}
    onclick={() => press('black')}
  />
  {#if audience.windows.size > 0}
    <Button icon="present" label={messages.current.another} onclick={() => audience.open()} />
  {/if}
</div>

<style>
  .row {
    display: flex;
    gap: 12px;
    color: var(--quiet);
    font-size: var(--type);
  }
  .row .course {
    margin-right: auto;
  }
  .row .course:hover {
    color: var(--ink);
    text-decoration: underline;
  }
  .row a {
    color: inherit;
  }
  .notes {
    display: grid;
    gap: 0.5em;
    --reading: 1.36;
    line-height: var(--reading);
  }
  .notes:lang(zh) {
    --reading: 1.55;
  }
  .current-cue {
    flex: none;
    padding: 6px var(--inset);
    border-top: 1px solid var(--hairline);
    font-size: var(--type);
    --reading: 1.36;
  }
  .then {
    display: grid;
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
    padding: 4px var(--inset) 6px;
    border-top: 1px solid var(--hairline);
    color: var(--quiet);
    font-size: var(--type);
    --reading: 1.36;
  }
  /* One line each: the console shows the whole command. */
  .following,
  .typed :global(code) {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .typed :global(code) {
    padding: 1px 6px;
    border-radius: 4px;
    font-size: 12px;
  }
  .typed :global(wbr) {
    display: none;
  }
  .quiet {
    color: var(--quiet);
  }
  .black {
    padding: 8px 12px;
    border-radius: 8px;
    background: #000;
    color: #fff;
  }
  .then p,
  .then h3 {
    margin: 0;
  }
  .windows p {
    margin: 0;
    padding: 4px 8px;
    color: var(--quiet);
    font-size: 14px;
  }
  .windows {
    flex: none;
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    padding: 1px 8px;
    border-top: 1px solid var(--hairline);
  }
  /* On a small screen the speaker notes get all the room. */
  @media (--tablet), (max-height: 500px) {
    .then {
      display: none;
    }
  }
  @media (--phone) {
    .windows {
      display: none;
    }
  }
</style>
