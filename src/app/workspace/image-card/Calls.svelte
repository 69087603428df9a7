<script lang="ts">
  /** The card's list of calls, and the control that adds one. */
  import { tick } from 'svelte';
  import { callNeeds } from '../../../lib/assumptions.ts';
  import type { CardCall, ImageCardView } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import { changeDraft, draftOf } from './drafts.svelte.ts';
  import { messages } from './messages.ts';
  import Origin from './Origin.svelte';

  let { card, isEditable }: { card: ImageCardView; isEditable: boolean } = $props();

  const id = $props.id();
  const words = $derived(messages.current);
  const draft = $derived(new Map(Object.entries(draftOf(card.image).calls)));
  const calls = $derived.by((): readonly CardCall[] => {
    const added = [...draft.keys()]
      .filter((key) => !card.calls.some((call) => call.key === key))
      .map((key): CardCall => {
        const hasService = card.services.includes(key);
        return { key, value: '', guess: undefined, places: [], hasService };
      });
    return [...card.calls, ...added].filter((call) => valueOf(call) || call.guess);
  });
  const addable = $derived(card.services.filter((key) => !calls.some((one) => one.key === key)));
  let chosen = $state('');
  let list: HTMLElement;
  let select = $state<HTMLElement>();

  const valueOf = ({ key, value }: CardCall): CardCall['value'] => draft.get(key) ?? value;

  function change(key: string, need: string): void {
    const saved = card.calls.find((call) => call.key === key);
    // The description would add a call to every workload, so choosing the guess sets nothing.
    const value = need === saved?.guess && saved.value === '' ? '' : need;
    changeDraft(card.image, 'calls', key, value, saved?.value ?? '');
  }

  /** The pressed button goes away, so the focus moves to the call, or else to the next control. */
  async function changeAndFocus(key: string, need: string): Promise<void> {
    change(key, need);
    chosen = '';
    await tick();
    const radios = [...list.querySelectorAll<HTMLInputElement>('input:checked')];
    (radios.find(({ name }) => name === id + key) ?? select)?.focus();
  }

  const placesOf = ({ places }: CardCall): string[] =>
    places.flatMap(({ in: where, name, workload }) =>
      where === 'description'
        ? []
        : words.found(words.foundIn[where](name), card.workloads.length > 1 ? workload : undefined),
    );
</script>

{#if calls.length > 0}<p class="about">{words.aboutCalls}</p>{/if}
{#if card.workloads.length > 1}<p class="about">{words.sharedCalls}</p>{/if}
{#if !card.hasReport}<p class="about">{words.notStarted}</p>
{:else if calls.length === 0}<p class="about">{words.noCalls}</p>{/if}
<ul bind:this={list}>
  {#each calls as call (call.key)}
    {@const value = valueOf(call)}
    <li>
      <div class="call">
        <code>{call.key}</code>
        <Origin
          name={call.key}
          setBy={call.value === '' ? undefined : 'description'}
          isChanged={draft.has(call.key)}
          hasGuess={call.guess !== undefined}
          onreset={isEditable && value !== '' ? () => changeAndFocus(call.key, '') : undefined}
        />
      </div>
      <div class="needs" role="radiogroup" aria-label={words.callTo(call.key)}>
        {#each callNeeds as need (need)}
          <label>
            <input
              type="radio"
              name={id + call.key}
              checked={need === (value || call.guess)}
              disabled={!isEditable}
              onchange={() => change(call.key, need)}
            />
            {words.needs[need]}
          </label>
        {/each}
      </div>
      <div class="about places">
        {#each placesOf(call) as text (text)}<div><CodeText {text} /></div>
        {:else}{words.added}{/each}
        {#if !call.hasService}<div class="missing">{words.noService}</div>{/if}
      </div>
    </li>
  {/each}
</ul>
{#if isEditable && addable.length > 0}
  <div class="add">
    <label for={id}>{words.addCall}</label>
    <select {id} bind:value={chosen} bind:this={select}>
      <option value="">{words.chooseService}</option>
      {#each addable as key (key)}<option>{key}</option>{/each}
    </select>
    <Button
      type="button"
      variant="outlined"
      disabled={chosen === ''}
      onclick={() => changeAndFocus(chosen, 'required')}
    >
      {words.add}
    </Button>
  </div>
{/if}

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 2px var(--s2);
    padding: 5px 0;
    border-top: 1px solid var(--hairline);
  }
  .call,
  .needs,
  .needs label,
  .add {
    display: flex;
    align-items: center;
    gap: var(--s1) var(--s2);
  }
  .call {
    flex: 1 1 180px;
    flex-wrap: wrap;
    min-width: 0;
  }
  code {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .needs label {
    gap: 3px;
    min-height: 24px;
    font-size: var(--type);
    white-space: nowrap;
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
  .places {
    width: 100%;
  }
  .missing {
    color: var(--warning);
  }
  .add {
    padding-top: var(--s2);
    border-top: 1px solid var(--hairline);
    white-space: nowrap;
  }
  select {
    flex: 1;
    width: 0;
  }
</style>
