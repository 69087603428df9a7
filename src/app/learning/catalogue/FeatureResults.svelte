<script lang="ts">
  /** A section of search results that link to features of the page. */
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { goToLesson } from '../../state/navigation.svelte.ts';
  import { leaveDemo } from '../../state/sessions/demo-session.ts';
  import { openSandbox } from '../../state/sessions/sandbox-sessions.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { openApplicationTest } from '../../workspace/experiments/test-dialog.svelte.ts';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import Highlighted from './Highlighted.svelte';
  import type { QueryWord } from './match.ts';
  import { messages } from './messages.ts';
  import type { FeatureResult } from './search-features.ts';
  import Section from './Section.svelte';
  import { linkTarget } from './state.svelte.ts';

  interface Props {
    id: string;
    title: string;
    found: readonly FeatureResult[];
    query: readonly QueryWord[];
    onjump: (section: string) => void;
  }

  let { id, title, found, query, onjump }: Props = $props();

  /** The address may already name the section, and then following the link would do nothing. */
  function follow(event: MouseEvent, { section, opensTest }: FeatureResult): void {
    if ((section === undefined && !opensTest) || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    if (section === undefined) void openTestInSandbox();
    else onjump(section);
  }

  async function openTestInSandbox(): Promise<void> {
    settings.hasLookedAround = true;
    await (lifecycle.lessonId === undefined ? leaveDemo() : openSandbox());
    goToLesson(undefined);
    openApplicationTest();
  }
</script>

{#if found.length > 0}
  <Section {id} {title}>
    {#snippet aside()}{messages.current.results(found.length)}{/snippet}
    <ul class="entries">
      {#each found as feature (feature.title)}
        <li>
          <a
            class="title"
            href={feature.href}
            target={feature.opensSession ? linkTarget() : undefined}
            onclick={(event) => follow(event, feature)}
          >
            <span class="sign" aria-hidden="true"><CatalogueIcon name="arrow" /></span>
            <span>
              <b><Highlighted text={feature.title} {query} /></b>
              <small><Highlighted text={feature.about} {query} /></small>
            </span>
          </a>
        </li>
      {/each}
    </ul>
  </Section>
{/if}

<style>
  a {
    display: grid;
    grid-template-columns: 28px minmax(0, 1fr);
    gap: 14px;
    padding: 12px;
    border-radius: 12px;
    color: inherit;
    text-decoration: none;
  }
  a:hover {
    background: color-mix(in srgb, var(--ink) 5%, transparent);
  }
  .sign {
    display: grid;
    place-items: center;
    height: 28px;
    border: 1.5px solid var(--rim);
    border-radius: 8px;
    color: var(--quiet);
  }
  b {
    display: block;
    padding-top: 2px;
    font-size: 16px;
    font-weight: 620;
  }
  small {
    display: block;
    color: var(--quiet);
    font-size: 14px;
  }
</style>
