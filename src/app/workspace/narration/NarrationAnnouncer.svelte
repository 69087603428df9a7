<script lang="ts">
  /** Announces new sentences to screen readers. After a burst, only the last ones are read. */
  import type { Activity } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { plain } from '../../locales/phrases.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { guide } from '../guide.ts';
  import { sentences } from './sentences.ts';

  /** Real ms between announcements, so that a screen reader can finish. */
  const PAUSE_MS = 2_200;
  const AT_ONCE = 2;

  let announcement = $state('');
  let lastAnnouncedId: number | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  $effect(() => {
    void world.version;
    if (lifecycle.isScrubbing) lastAnnouncedId = guide.current.narration().at(-1)?.id;
    else timer ??= setTimeout(announce, PAUSE_MS);
  });

  const spoken = (activity: Activity): string => {
    const { what, why } = sentences.current[activity.did](activity);
    const reason = why === undefined ? '' : i18n.current.colon + plain(why);
    const place = activity.cluster === undefined ? '' : activity.cluster + i18n.current.colon;
    return place + plain(what) + reason + i18n.current.fullStop;
  };

  function announce(): void {
    timer = undefined;
    const activities = guide.current.narration();
    const last = activities.at(-1)?.id ?? 0;
    // After seeking back, old sentences are not announced again.
    const known = lastAnnouncedId ?? last;
    const fresh = activities.filter(({ id }) => id > known);
    lastAnnouncedId = last;
    if (fresh.length === 0) return;
    const more = fresh.length - AT_ONCE;
    announcement = [
      ...(more > 0 ? [i18n.current.more(more) + i18n.current.fullStop] : []),
      ...fresh.slice(-AT_ONCE).map(spoken),
    ].join(' ');
  }
</script>

<p class="unseen" aria-live="polite">{announcement}</p>
