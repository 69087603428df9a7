<script lang="ts">
  /** The certificate, the daily review and the advice on storage, each once it matters. */
  import { can } from '../../route/capabilities.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { storageProblems } from '../../storage/problems.ts';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import { reviews } from '../daily/reviews.svelte.ts';
  import { showOwnCertificate } from '../progress/certificate.ts';
  import { finishedIds } from '../progress/finished.svelte.ts';
  import StorageWarning from '../progress/StorageWarning.svelte';
  import { endOffers } from './end-offers.ts';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';

  // They are chosen once, so that the advice stays while it is read.
  const offers = endOffers({
    finished: finishedIds(),
    course: lesson.course?.lessons,
    hasReviewed: reviews.cards.size > 0,
    hasSeenStorageAdvice: settings.hasSeenStorageAdvice === true,
    hasStorageProblem: storageProblems.size > 0,
  });

  /** The advice may be below the edge, and counts only once it has been in view. */
  function markWhenSeen(advice: HTMLElement): () => void {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting))
        settings.hasSeenStorageAdvice = true;
    });
    observer.observe(advice);
    return () => observer.disconnect();
  }
</script>

{#if offers.includes('certificate') && !lifecycle.isForeign}
  <Button variant="outlined" size="medium" onclick={() => void showOwnCertificate()}>
    {messages.current.viewCertificate}
  </Button>
{/if}
{#if offers.includes('review') && can.navigate}
  <Lazy load={() => import('../daily/DueReview.svelte')} />
{/if}
{#if offers.includes('storage') && can.keepResults}
  <div {@attach markWhenSeen}><StorageWarning hasButton /></div>
{/if}
