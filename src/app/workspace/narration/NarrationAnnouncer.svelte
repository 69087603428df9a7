<script lang="ts">
  /** Offers the newest sentence to screen readers. It is read only if nothing else is. */
  import type { Activity } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { plain } from '../../locales/phrases.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { guide } from '../guide.ts';
  import { sentences } from './sentences.ts';
  import { announcer } from '../../ui/announcer.ts';

  /** Real ms for which a burst of sentences is collected. */
  const PAUSE_MS = 2_200;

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
    const newest = activities.findLast(({ id }) => id > known);
    lastAnnouncedId = last;
    if (newest) announcer.sayWhenIdle(spoken(newest));
  }
</script>
