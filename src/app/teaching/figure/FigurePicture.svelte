<script lang="ts">
  /** A figure's view of the cluster. The pointer passes through it, so that the article scrolls. */
  import type { DiagramKind, PictureView } from '../../../worker/protocol.ts';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import type { OpenDiagram } from '../../workspace/diagrams/shown.svelte.ts';
  import MainPane from '../../workspace/layout/MainPane.svelte';
  import type { OpenCloseUp } from '../../workspace/picture/shown.svelte.ts';
  import type { Figure } from './link.ts';
  import { keyOfSubject } from './lookups.ts';

  let { view }: { view: Figure['view'] } = $props();

  const isCloseUp = $derived(typeof view !== 'string' && view.kind === 'close-up');

  const query = new LiveQuery({
    about: () => typeof view !== 'string' && !isCloseUp && view,
    async ask(director, { kind, subject, option }): Promise<OpenDiagram | undefined> {
      const selected = keyOfSubject(subject, world.model);
      const found = await director.diagram({ selected, preferred: kind as DiagramKind, option });
      return found && { view: found, option };
    },
    intervalMs: 250,
  });
  const diagram = $derived(query.last);

  /** A close-up stays with its object when that is deleted. */
  let lastKey: string | undefined;
  const pictureQuery = new LiveQuery({
    about: () => typeof view !== 'string' && isCloseUp && view,
    async ask(director, { subject, option, step }): Promise<OpenCloseUp> {
      lastKey = keyOfSubject(subject, world.model) ?? lastKey;
      const request = { subject: step, of: lastKey, form: option as PictureView['form'] };
      return {
        view: await director.picture(request),
        scene: String(world.resets),
        isStale: false,
        name: subject,
      };
    },
    intervalMs: 250,
  });
  const closeUp = $derived(pictureQuery.current?.view && pictureQuery.current);

  /** While the subject does not exist, the nodes are shown. */
  const shown = $derived.by(() => {
    if (typeof view === 'string') return view;
    if (isCloseUp) return closeUp || pictureQuery.isStale ? 'close-up' : 'nodes';
    return diagram ? 'diagram' : 'nodes';
  });

  /** Stops the tree's keys for selecting and zooming, which a figure does not offer. */
  function filterKey(event: KeyboardEvent): void {
    if (['Enter', ' ', 'z'].includes(event.key)) event.stopPropagation();
  }
</script>

<div onkeydowncapture={filterKey}><MainPane view={shown} {diagram} {closeUp} isReadOnly /></div>

<style>
  div {
    height: 100%;
  }
  div :global(:is(.stage, .stage *, .application, .application *)) {
    pointer-events: none;
  }
  div :global(.stage .lens) {
    display: none;
  }
</style>
