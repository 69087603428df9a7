<script lang="ts">
  /** A large card for one entry: the lesson to continue with, or the challenge of the day. */
  import type { Snippet } from 'svelte';
  import type { CatalogueEntry } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Badges from './Badges.svelte';

  interface Props {
    entry: CatalogueEntry;
    label: string;
    note?: string | undefined;
    /** Its button. */
    children: Snippet;
  }

  let { entry, label, note, children }: Props = $props();
</script>

<section class="feature" aria-label={label}>
  <div>
    <p class="label">
      <b>{label}</b>{#if note}<span>{note}</span>{/if}
    </p>
    <p class="title">{entry.title[i18n.lessonLanguage]}</p>
    <p class="about">{entry.about[i18n.lessonLanguage]}</p>
    <p class="badges"><Badges {entry} /></p>
  </div>
  {@render children()}
</section>

<style>
  .feature {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px 32px;
    padding: 20px 24px;
    border: 1px solid color-mix(in srgb, var(--accent) 55%, var(--hairline));
    border-radius: 16px;
    background: color-mix(in srgb, var(--accent) 6%, var(--raised));
  }
  .label,
  .badges {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    color: var(--quiet);
    font-size: var(--type);
  }
  b {
    color: var(--accent);
    font-weight: 660;
  }
  .title {
    margin: 4px 0 2px;
    font-size: 21px;
    font-weight: 680;
    letter-spacing: -0.014em;
    line-height: 1.35;
  }
  .about {
    color: var(--quiet);
    text-wrap: pretty;
  }
  .badges {
    gap: 4px 16px;
    margin-top: 10px;
  }
  @media (--phone) {
    .feature {
      flex-direction: column;
      align-items: stretch;
      padding: 16px;
    }
    .title {
      font-size: 19px;
    }
  }
</style>
