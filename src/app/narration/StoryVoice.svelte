<script lang="ts">
  /** Says aloud what is new in the story: in its turn, and in a storm only the end of it. */
  import type { Activity } from '../../worker/protocol.ts';
  import { words } from '../words/index.svelte.ts';
  import { plain } from '../words/story.ts';
  import { world } from '../state/world.svelte.ts';
  import { toldStory } from './story-told.ts';
  import { sentences } from './story-words.svelte.ts';

  /** Real ms: so long a screen reader is left to finish. */
  const PAUSE_MS = 2_200;
  const AT_ONCE = 2;

  let said = $state('');
  let heard: number | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  $effect(() => {
    void world.version;
    timer ??= setTimeout(tell, PAUSE_MS);
  });

  const spoken = (activity: Activity): string => {
    const { what, why } = sentences.now[activity.did](activity);
    const reason = why === undefined ? '' : words.now.colon + plain(why);
    return plain(what) + reason + words.now.fullStop;
  };

  function tell(): void {
    timer = undefined;
    const story = toldStory();
    const last = story.at(-1)?.id ?? 0;
    // After going back, what is known already is not news.
    const known = heard ?? last;
    const news = story.filter(({ id }) => id > known);
    heard = last;
    if (news.length === 0) return;
    const more = news.length - AT_ONCE;
    said = [
      ...(more > 0 ? [words.now.more(more) + words.now.fullStop] : []),
      ...news.slice(-AT_ONCE).map(spoken),
    ].join(' ');
  }
</script>

<p class="unseen" aria-live="polite">{said}</p>
