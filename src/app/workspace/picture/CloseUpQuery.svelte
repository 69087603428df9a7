<script lang="ts">
  /** Keeps `shownPicture.closeUp` current: it asks for the picture of the chosen object or of the step. */
  import { onDestroy, onMount, untrack } from 'svelte';
  import { offerToSnapshot } from '../../session/snapshot-parts.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { guide } from '../guide.ts';
  import { panes } from '../layout/panes.svelte.ts';
  import { chosenMoment } from './chosen-moment.svelte.ts';
  import { shownPicture } from './shown.svelte.ts';
  import { firstOwnObject } from './target.ts';

  const target = $derived(panes.closeUpTarget);
  const subject = $derived([panes.step, target?.key, target?.form].join());
  const topic = $derived(`${lifecycle.session.requestId} ${subject}`);

  const query = new LiveQuery({
    about: () =>
      !lifecycle.isSettingUp && {
        request: { of: target?.key, form: target?.form, hidesCauses: guide.current.hidesCauses },
        topic,
        // A guess changes the picture while the simulation is paused.
        isGuessing: guide.current.picks !== undefined,
        // The explanation describes the picture, which must not wait for its next refresh.
        isSolved: guide.current.isSolved,
      },
    ask: async (director, { request, topic }) => ({
      topic,
      resets: world.resets,
      view: await director.picture(request),
    }),
    intervalMs: 250,
  });
  const answer = $derived(query.last?.topic === topic ? query.last : undefined);

  /** The snapshot's picture stands in until the first answer, which comes after the snapshot is dropped. */
  let stored = $state.raw<typeof answer>();
  $effect.pre(() => {
    const { closeUp } = lifecycle.snapshot ?? {};
    if (closeUp?.subject === subject) stored = { topic, resets: world.resets, view: closeUp.view };
    else if (answer) stored = undefined;
  });
  const shown = $derived(answer ?? (stored?.topic === topic ? stored : undefined));
  const isStale = $derived(shown?.resets !== world.resets);

  $effect(() => chosenMoment.follow(!isStale));
  $effect(() => {
    void topic;
    return () => (chosenMoment.held = undefined);
  });
  $effect(() => {
    shownPicture.closeUp = chosenMoment.held?.closeUp ?? {
      view: shown?.view,
      scene: `${topic} ${shown?.resets}`,
      isStale,
      name: target?.name,
    };
  });
  $effect(() => {
    if (panes.hasCloseUp || !lifecycle.isOpen || lifecycle.isSettingUp) return;
    void world.version;
    const key = firstOwnObject(world.model);
    if (key !== undefined) untrack(() => panes.openCloseUp(key));
  });

  onMount(() =>
    offerToSnapshot(() =>
      shown?.view && !isStale ? { closeUp: { subject, view: shown.view } } : {},
    ),
  );
  onDestroy(() => (shownPicture.closeUp = undefined));
</script>
