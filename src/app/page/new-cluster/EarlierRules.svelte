<script lang="ts">
  /** Says once that the session keeps an earlier rule, and asks before its work is copied to a new cluster. */
  import { onDestroy, untrack } from 'svelte';
  import { world } from '../../state/world.svelte.ts';
  import Confirm from '../../ui/Confirm.svelte';
  import type { Notice } from '../../ui/notice.ts';
  import { closeNotice, currentNotice, showNotice } from '../../ui/notices.svelte.ts';
  import { continueInNewCluster } from './continue-in-new-cluster.ts';
  import { messages } from './messages.ts';
  import { isNotified, setNotified } from './notified-sessions.ts';
  import { newClusterOffer as offer } from './offer.svelte.ts';

  const words = $derived(messages.current);
  const id = $derived(offer.kind && world.playback.earlierRules?.sessionId);
  const text = $derived(
    words.notice(world.playback.earlierRules?.names.map((name) => words.rules[name]) ?? []),
  );
  let shown: { readonly id: string; readonly notice: Notice } | undefined;

  function withdraw(): void {
    if (shown?.notice === currentNotice()) closeNotice();
    shown = undefined;
  }

  function update(session: string | undefined, current: Notice | undefined): void {
    if (shown && shown.id !== session) withdraw();
    if (shown && current !== shown.notice) {
      // Another notice, such as the list of differences, has replaced it. It returns after that one.
      if (current !== undefined) setNotified(shown.id, false);
      shown = undefined;
    }
    if (session === undefined || current !== undefined || isNotified(session)) return;
    const action = { text: words.offer, run: () => void offer.accept() };
    shown = { id: session, notice: { text, kind: 'good', action } };
    showNotice(shown.notice);
    setNotified(session, true);
  }

  $effect(() => {
    const [session, current] = [id, currentNotice()];
    untrack(() => update(session, current));
  });
  onDestroy(() => {
    withdraw();
    offer.isAsking = false;
  });
</script>

{#if offer.isAsking}
  <Confirm
    title={words.title}
    {text}
    action={words.action}
    onconfirm={() => void continueInNewCluster()}
    onclose={() => (offer.isAsking = false)}
  >
    <p>{words.gives}</p>
    <p>{words.staysBehind}</p>
    <p>{words.handBuilt}</p>
  </Confirm>
{/if}
