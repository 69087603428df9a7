<script lang="ts">
  /** Explains the signs that the picture has. It is SVG, so that a saved picture can include it. */
  import { span } from '../../../scene/application/glyph.ts';
  import type { ApplicationLayout } from '../../../scene/application/layout.ts';
  import { messages } from './messages.ts';
  import './picture.css';

  let { layout }: { layout: ApplicationLayout } = $props();

  const SIGN_WIDTHS = { required: 32, optional: 32, 'stand-in': 15, Service: 30, Pod: 16 };
  const GAP = 12;

  const { entries, width } = $derived.by(() => {
    const { legend, standIn } = messages.current;
    const types = [
      ...(['required', 'optional'] as const).filter((type) =>
        layout.edges.some((edge) => edge.type === type),
      ),
      ...(layout.standIns.length > 0 ? (['stand-in'] as const) : []),
      ...(layout.map ? (['Service', 'Pod'] as const) : []),
    ];
    const texts = { ...legend, 'stand-in': standIn, Service: 'Service', Pod: 'Pod' };
    let end = 0;
    const placed = types.map((type) => {
      const [x, text] = [end, texts[type]];
      end += SIGN_WIDTHS[type] + span('kind', text).width + GAP;
      return { type, x, text };
    });
    return { entries: placed, width: end };
  });
</script>

{#if entries.length > 0}
  <svg class="application-legend" aria-hidden="true" {width} height="20">
    {#each entries as { type, x, text } (type)}
      <g transform="translate({x},10)">
        {#if type === 'stand-in'}
          <path class="diamond" d="M0 0l5-5 5 5-5 5z" />
        {:else if type === 'Service'}
          <rect class="service-sign" x="1" y="-7" width="25" height="14" rx="7" />
          <text x="5" y="4">:80</text>
        {:else if type === 'Pod'}
          <rect class="pod-sign" x="1" y="-5" width="10" height="10" rx="5" />
        {:else}
          <g class="reference" data-type={type}>
            <path class="curve" d="M1 0H22" />
            <path class="arrowhead" d="M22-3.3l6 3.3-6 3.3z" />
          </g>
        {/if}
        <text x={SIGN_WIDTHS[type]} y="4">{text}</text>
      </g>
    {/each}
  </svg>
{/if}
