<script lang="ts">
  /** Asks for a name. A learner who has joined this class in this browser continues as themselves. */
  import { classLimits, readName } from '../../../lib/classroom.ts';
  import Button from '../../ui/Button.svelte';
  import { profile } from '../../storage/profile.ts';
  import { attendance } from './attendance.svelte.ts';
  import { type LocalLearner, localLearners } from './membership.ts';
  import { messages } from './messages.ts';
  import type { RequestProblem } from './request.ts';
  import SharedData from './SharedData.svelte';
  import { hasStoredWork } from './stored-work.ts';

  let { onback }: { onback: (() => void) | undefined } = $props();

  let typed = $state('');
  let problem = $state<RequestProblem>();
  let isBusy = $state(false);
  /** Work in this browser that the class does not know, and that may be the joining learner's. */
  let earlier = $state.raw<{ name: string; profile: string; owner: string }>();
  const words = $derived(messages.current);
  const classmates = attendance.classmates();

  async function run(action: () => Promise<RequestProblem | undefined>): Promise<void> {
    isBusy = true;
    problem = await action();
    isBusy = false;
  }

  const join = (name: string, own?: string): Promise<void> => run(() => attendance.join(name, own));

  async function joinByName(): Promise<RequestProblem | undefined> {
    const name = readName(typed);
    if (name === undefined) return 'name';
    const hasName = (one: LocalLearner): boolean => one.name.toLowerCase() === name.toLowerCase();
    const known = await attendance.classmates();
    if (known === undefined) return 'offline';
    const returning = known.find(hasName);
    if (returning) return attendance.join(returning.name, returning.profile);
    const { membership } = attendance;
    const namesakes = localLearners().filter(hasName);
    const namesake = namesakes.find((one) => one.profile === profile()) ?? namesakes[0];
    if (namesake) earlier = { name, profile: namesake.profile, owner: namesake.name };
    else if (membership?.is === 'member') return attendance.join(name);
    else if (membership || (await hasStoredWork()))
      earlier = { name, profile: profile(), owner: membership?.name ?? '' };
    else return attendance.join(name, profile());
    return undefined;
  }

  function submit(event: Event): void {
    event.preventDefault();
    void run(joinByName);
  }
</script>

{#snippet alert()}
  {#if problem}<p class="problem" role="alert">{words.problems[problem] ?? words.refused}</p>{/if}
{/snippet}

{#if earlier}
  {@const { name, profile: own, owner } = earlier}
  <p tabindex="-1" {@attach (question) => question.focus()}>
    {owner === '' ? words.guestWork : words.earlierWork(owner)}
  </p>
  <p class="quiet">{words.earlierWorkAbout(name)}</p>
  {@render alert()}
  <footer>
    <Button class="first" disabled={isBusy} onclick={() => (earlier = undefined)}>
      {words.goBack}
    </Button>
    <Button variant="outlined" disabled={isBusy} onclick={() => join(name)}>
      {words.startEmpty}
    </Button>
    <Button variant="outlined" disabled={isBusy} onclick={() => join(name, own)}>
      {words.bringWork}
    </Button>
  </footer>
{:else}
  {#if attendance.refusal}
    <p class="problem">{words.refusals[attendance.refusal](attendance.membership?.name ?? '')}</p>
  {:else if attendance.membership?.is === 'leaving'}<p class="problem">{words.leaving}</p>{/if}
  <SharedData intro={words.sharedIntro} />
  {#await classmates then known}
    <div class="returning">
      {#each known?.filter(({ name }) => name && name !== attendance.name) ?? [] as one (one.profile)}
        <Button variant="outlined" disabled={isBusy} onclick={() => join(one.name, one.profile)}>
          {one.is === 'member' ? words.continueAs(one.name) : words.rejoinAs(one.name)}
        </Button>
      {/each}
    </div>
  {/await}
  <form onsubmit={submit}>
    <label class="name">
      {words.name}
      <input data-focus bind:value={typed} maxlength={classLimits.nameLength} />
    </label>
    {@render alert()}
    <footer>
      {#if onback}
        <Button class="first" type="button" disabled={isBusy} onclick={onback}>
          {words.goBack}
        </Button>
      {/if}
      <Button type="button" disabled={isBusy} onclick={() => run(() => attendance.decline())}>
        {words.decline}
      </Button>
      <Button variant="strong" disabled={isBusy}>{words.join}</Button>
    </footer>
  </form>
{/if}
