<script lang="ts">
  /** The laptop's web browser. Its requests go through the simulated network. */
  import type { Input } from '../../../worker/protocol.ts';
  import { can } from '../../route/capabilities.ts';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import { isInputMethodKey } from '../layout/shortcuts.ts';
  import { world } from '../../state/world.svelte.ts';
  import { workspaceParts } from '../parts.ts';
  import { hostOf, shortAddress } from './address.ts';
  import RespondingPod from './RespondingPod.svelte';
  import { suggestedAddresses } from './suggested-addresses.svelte.ts';
  import StartPage from './StartPage.svelte';
  import VisitResult from './VisitResult.svelte';
  import { messages } from './messages.ts';

  type Visit = Input & { readonly type: 'visit' };

  /** Simulated ms without a response after which the waiting page is shown. */
  const SLOW_MS = 3_000;

  let field: HTMLInputElement;
  const view = $derived(world.browser);
  const page = $derived(view?.page);
  const loading = $derived(view?.loading);
  const shown = $derived(shortAddress(loading?.url ?? page?.url ?? ''));
  const isSlow = $derived(loading !== undefined && world.now - loading.since > SLOW_MS);
  /** The text in the address bar while it is being edited. */
  let typed = $state<string | undefined>();

  const query = new LiveQuery({
    about: () => '',
    ask: (director, url) => director.diagnoseAddress(url),
  });
  $effect(() => {
    if (can.query) suggestedAddresses.current = query.current?.suggestions;
  });

  function visit(url: string, more: Partial<Omit<Visit, 'type' | 'url'>> = {}): void {
    typed = undefined;
    if (url.trim() !== '') void world.act({ type: 'visit', url: url.trim(), ...more });
  }

  function press(event: KeyboardEvent): void {
    if (isInputMethodKey(event) || event.key !== 'Escape') return;
    event.stopPropagation();
    typed = undefined;
    field.select();
  }
</script>

<div class="browser">
  <form
    class="bar"
    onsubmit={(event) => {
      event.preventDefault();
      visit(typed ?? shown);
    }}
  >
    <Button
      icon="left"
      type="button"
      label={messages.current.back}
      disabled={view?.back === undefined}
      onclick={() => visit(view?.back ?? '', { way: 'back' })}
    />
    <Button
      class="turned"
      icon="left"
      type="button"
      label={messages.current.forward}
      disabled={view?.forward === undefined}
      onclick={() => visit(view?.forward ?? '', { way: 'forward' })}
    />
    <Button
      type="button"
      label={messages.current.reload}
      disabled={shown === ''}
      onclick={() => visit(shown)}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d="M13 8a5 5 0 1 1-1.500-3.600L13 6M13 2.800V6H9.800" />
      </svg>
    </Button>
    <input
      bind:this={field}
      value={typed ?? shown}
      aria-label={messages.current.address}
      placeholder={messages.current.addressHint}
      list="open-doors"
      inputmode="url"
      enterkeyhint="go"
      autocomplete="off"
      autocapitalize="off"
      autocorrect="off"
      spellcheck="false"
      oninput={(event) => (typed = event.currentTarget.value)}
      onfocus={() => field.select()}
      onkeydown={press}
    />
    <datalist id="open-doors">
      {#each suggestedAddresses.current ?? [] as { name, address } (address)}<option
          value={address}
        >
          {name}
        </option>{/each}
    </datalist>
    {#if page !== undefined && loading === undefined}
      {#key page.at}<RespondingPod by={page.by} at={page.at} />{/key}
    {/if}
  </form>
  <div class="view" class:loading={loading !== undefined}>
    {#if isSlow}
      <div class="waiting">
        <h2>{messages.current.loading(hostOf(loading?.url ?? ''))}</h2>
        {#key loading?.since}<Lazy
            load={workspaceParts.current.addressNote}
            url={loading?.url ?? ''}
            outcome="waiting"
            onvisit={visit}
          />{/key}
      </div>
    {:else if page !== undefined}
      {#key page.at}<VisitResult
          {page}
          onvisit={visit}
          onsubmit={(request) => visit(request.url, request)}
          ontrust={(url) => visit(url, { isTrusted: true })}
        />{/key}
    {:else}
      <StartPage onvisit={visit} />
    {/if}
  </div>
  <p class="unseen" role="status">
    {loading === undefined ? '' : messages.current.loading(hostOf(loading.url))}
  </p>
</div>

<style>
  .browser {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
    overflow: hidden;
    background: var(--paper);
    container-type: inline-size;
  }
  .bar {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 2px;
    padding: 2px 4px;
    background: var(--paper);
  }
  .bar > :global(.turned svg) {
    transform: scaleX(-1);
  }
  input {
    flex: 1 1 200px;
    width: 0;
    min-width: 0;
    height: 26px;
    margin: 0 6px;
    padding: 0 12px;
    border: 1px solid var(--hairline);
    border-radius: 14px;
    background: var(--screen);
  }
  input::-webkit-calendar-picker-indicator {
    display: none !important;
  }
  @media (--phone) {
    input {
      /* Phones zoom in on a focused field with a smaller font. */
      font-size: 16px;
    }
  }
  .view {
    position: relative;
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    border-top: 1px solid var(--hairline);
  }
  .waiting {
    display: flex;
    flex-wrap: wrap;
    gap: 10px 48px;
    padding: min(22px, 2.4cqw) min(28px, 3.2cqw);
    overflow: auto;
  }
  h2 {
    flex: 1 1 280px;
    max-width: 420px;
    margin: 0;
    font-size: 18px;
    font-weight: 560;
  }
  /* A progress bar that moves while the page is loading. */
  .loading::before {
    content: '';
    position: absolute;
    inset: -1px auto auto 0;
    width: 30%;
    height: 2px;
    background: var(--accent);
    animation: run 1.2s ease-in-out infinite alternate;
    z-index: 1;
  }
  @keyframes run {
    to {
      left: 70%;
    }
  }
</style>
