<script lang="ts">
  /** The context menu of an object. Harmless actions come first, so that Enter breaks nothing. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { type Action, actionsFor } from '../actions/actions.ts';
  import { nameOf } from '../actions/subject.ts';
  import { world } from '../../state/world.svelte.ts';
  import Menu from '../../ui/Menu.svelte';
  import { mayHold } from '../holds/holds.ts';
  import { panes } from '../layout/panes.svelte.ts';

  interface Props {
    at: { x: number; y: number };
    key: string;
    onact: (action: Action) => void;
    onclose: () => void;
    onzoom: (key: string) => void;
  }

  let { at, key, onact, onclose, onzoom }: Props = $props();

  const items = $derived([
    { text: i18n.current.inspect, run: () => selection.select(key) },
    { text: i18n.current.zoomTo, run: () => onzoom(key) },
    ...(panes.offersCloseUp(key)
      ? [{ text: i18n.current.views['close-up'], run: () => panes.openCloseUp(key) }]
      : []),
    ...actionsFor(key, world.model, i18n.current, mayHold())
      .map((each) => ({ text: each.text, isDangerous: !!each.isBreaking, run: () => onact(each) }))
      .toSorted((a, b) => Number(a.isDangerous) - Number(b.isDangerous)),
  ]);
</script>

<Menu title={nameOf(key, world.model)} {at} {items} {onclose} />
