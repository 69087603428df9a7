<script lang="ts">
  /** A close-up: the drawing, its explanation outside lessons, and one row of controls. */
  import { onMount, untrack } from 'svelte';
  import { itemsIn } from '../../../lib/picture/items.ts';
  import { translatePhrase } from '../../../lib/picture/phrase.ts';
  import type { Picture } from '../../../lib/picture/picture.ts';
  import { pictureRooms } from '../../../lib/picture/rooms.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { can } from '../../route/capabilities.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { cued } from '../cluster-view/cued.svelte.ts';
  import { guide } from '../guide.ts';
  import { EXPLANATION_HEIGHT, PICTURE_BAR_HEIGHT } from '../layout/pane-sizes.ts';
  import { chosenMoment } from './chosen-moment.svelte.ts';
  import './close-up.css';
  import Drawing from './Drawing.svelte';
  import { dictionary, messages } from './messages.ts';
  import { shapesOfPick } from './pick-shapes.ts';
  import { sentenceOf, stopReplay } from './replay.ts';
  import ReplayControls from './ReplayControls.svelte';
  import { type OpenCloseUp, shownPicture } from './shown.svelte.ts';
  import ViewControls from './ViewControls.svelte';

  interface Props {
    closeUp: OpenCloseUp | undefined;
    /** Whether the whole cluster has the drawing's place. */
    isFolded: boolean;
    isReadOnly: boolean;
    onmenu: (key: string, at: { x: number; y: number }) => void;
  }

  let { closeUp, isFolded, isReadOnly, onmenu }: Props = $props();

  let width = $state(0);
  let height = $state(0);
  /** The text form's line that has the focus. */
  let focusedLine = $state<string>();

  const words = $derived(messages.current);
  const { view, scene, name, isStale } = $derived<OpenCloseUp>(
    closeUp ?? { view: undefined, scene: '', isStale: true },
  );
  const isReplaying = $derived(shownPicture.playing !== undefined);
  /** A replay keeps the picture with which it began. */
  const picture = $derived.by((): Picture | undefined => {
    void scene;
    return isReplaying ? untrack(() => view?.picture) : view?.picture;
  });
  const title = $derived(
    picture
      ? words.label(translatePhrase(picture.title, dictionary.current))
      : i18n.current.views['close-up'],
  );
  const moments = $derived(isFolded || isStale ? [] : (picture?.moments ?? []));
  const hasRoomForList = $derived(
    width >= pictureRooms.shared.width && height >= pictureRooms.shared.height + PICTURE_BAR_HEIGHT,
  );
  const picks = $derived(
    isReadOnly || isFolded || isStale || isReplaying || name !== undefined
      ? undefined
      : guide.current.picks,
  );
  const shapeless = $derived(
    picks?.filter((pick) => shapesOfPick(pick, shownPicture.layout).length === 0) ?? [],
  );

  const note = $derived.by(() => {
    if (isFolded)
      return lifecycle.isScrubbing && isStale
        ? words.scrubbing
        : cued.subject.length > 0 && words.marked;
    return isStale ? picture && i18n.current.loading : focusedLine;
  });

  $effect(() => {
    const root = isFolded ? picture?.root : undefined;
    const keys = root ? itemsIn(root).flatMap(({ key }) => key ?? []) : [];
    const objects = keys.filter((key) => !key.includes('/'));
    cued.subject = objects.length > 0 ? objects : keys;
    return () => (cued.subject = []);
  });
  // An audience window follows the presenter's replay.
  $effect(() => {
    void [scene, isFolded, isStale];
    return can.query ? stopReplay : undefined;
  });
  onMount(() => world.inputs.add(stopReplay));
</script>

<section
  class="close-up"
  aria-label={title}
  aria-busy={isStale}
  data-form={view?.form}
  style:--bar="{PICTURE_BAR_HEIGHT}px"
  style:--explanation="{EXPLANATION_HEIGHT}px"
  bind:offsetWidth={width}
  bind:offsetHeight={height}
>
  {#if !isFolded}
    {#if picture}
      <Drawing {picture} {scene} {title} {isStale} {isReadOnly} {picks} {onmenu} bind:focusedLine />
    {:else}
      <p class="nothing">
        {#if !isStale}{name === undefined ? words.empty : words.missing(name)}{/if}
      </p>
    {/if}
    {#if name !== undefined && hasRoomForList}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <ol aria-label={words.explanation} tabindex={moments.length > 0 ? 0 : undefined}>
        {#each moments as moment (moment.id)}
          <li><b class="moment-number">{moment.number}</b>{sentenceOf(moment)}</li>
        {/each}
      </ol>
    {/if}
  {/if}
  <div class="picture-bar">
    {#if picks && shapeless.length < picks.length}
      <div class="other-picks">
        <b>{shapeless.length > 0 ? words.pickOr : words.pick}</b>
        {#each shapeless as { id, text, choose } (id)}
          <Button
            size="tiny"
            variant="outlined"
            data-pick={id}
            label={words.guess(text)}
            onclick={choose}
          >
            <span>{text}</span>
          </Button>
        {/each}
      </div>
    {:else}
      <ReplayControls
        {moments}
        note={note || ''}
        hasNumbers={name !== undefined && !hasRoomForList}
      />
    {/if}
    {#if chosenMoment.held && !isReadOnly && !isReplaying}
      <Button
        size="tiny"
        icon="latest"
        label={words.toPresent}
        onclick={() => world.seek(world.playback.until)}
      >
        {#if width >= pictureRooms.shared.width}{words.toPresent}{/if}
      </Button>
    {/if}
    {#if !isReadOnly && !isReplaying}<ViewControls {isFolded} {view} />{/if}
  </div>
</section>
