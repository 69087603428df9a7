<script lang="ts">
  /** The way from the visitor to the place where a request failed. */
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import type { RequestStop } from '../../../worker/protocol.ts';
  import { trafficMessages } from '../../workspace/traffic/messages.ts';
  import { messages } from './messages.ts';

  let { request, stops }: { request: VisitorRequest; stops: readonly RequestStop[] } = $props();

  const words = $derived(messages.current);
  const outcomeOf = ({ status, problem }: Pick<RequestStop, 'status' | 'problem'>): string =>
    status === undefined
      ? problem
        ? trafficMessages.current.problems[problem]
        : ''
      : `HTTP ${status}`;
</script>

<ol aria-label={words.path}>
  <li>
    <div><b>{words.visitor}</b><small>{outcomeOf(request)}</small></div>
  </li>
  {#each stops as stop, index (index)}
    {@const isLast = index === stops.length - 1}
    <li class:broken={isLast}>
      <div>
        <small>
          {stop.kind === 'address' ? words.address : stop.node ? words.podOn(stop.node) : stop.kind}
        </small>
        <code>{stop.name}</code>
        {#if isLast}<strong>
            × {(stop.problem !== 'no-address' && outcomeOf(stop)) || words.failedHere}
          </strong>{:else}<small>{outcomeOf(stop)}</small>{/if}
      </div>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) 0;
    margin: 0;
    padding: 0;
    font-size: var(--type-small);
    line-height: 1.35;
  }
  li {
    display: flex;
  }
  li + li::before {
    content: '→';
    align-self: center;
    padding: 0 var(--s1);
    color: var(--quiet);
  }
  div {
    display: grid;
    align-content: center;
    padding: 3px var(--s2);
    border: 1px solid var(--rim);
    border-radius: var(--radius);
    background: var(--raised);
    overflow-wrap: anywhere;
  }
  small,
  code {
    font-size: inherit;
  }
  small {
    color: var(--quiet);
  }
  .broken div {
    border: 2px solid var(--failed);
  }
  strong {
    color: var(--failed);
  }
</style>
