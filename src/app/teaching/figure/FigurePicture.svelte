<script lang="ts">
  /** A figure's view of the cluster. The pointer passes through it, so that the article scrolls. */
  import type { DiagramKind } from '../../../worker/protocol.ts';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import type { OpenDiagram } from '../../workspace/diagrams/shown.svelte.ts';
  import MainPane from '../../workspace/layout/MainPane.svelte';
  import type { Figure } from './link.ts';
  import { keyOfSubject } from './lookups.ts';

  let { view }: { view: Figure['view'] } = $props();

  const query = new LiveQuery({
    about: () => typeof view !== 'string' && view,
    async ask(director, { kind, subject, option }): Promise<OpenDiagram | undefined> {
      const { diagrams } = await import('../../workspace/diagrams/index.ts');
      const selected = keyOfSubject(subject, world.model);
      const found = await director.diagram({ selected, preferred: kind as DiagramKind });
      return found && { view: found, option, isLegend: diagrams[found.kind].isLegend === true };
    },
    intervalMs: 250,
  });
  const diagram = $derived(query.last);
  /** While a diagram's subject does not exist, the nodes are shown. */
  const shown = $derived(typeof view === 'string' ? view : diagram ? 'diagram' : 'nodes');

  /** Stops the tree's keys for selecting and zooming, which a figure does not offer. */
  function filterKey(event: KeyboardEvent): void {
    if (['Enter', ' ', 'z'].includes(event.key)) event.stopPropagation();
  }
</script>

<div onkeydowncapture={filterKey}><MainPane view={shown} {diagram} isReadOnly /></div>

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
