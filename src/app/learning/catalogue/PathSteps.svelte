<script lang="ts">
  /** A path's steps in order: its courses, or the features that it uses. */
  import type { CatalogueEntry } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { followPathIfNone } from '../progress/followed-path.ts';
  import CourseLessons from './CourseLessons.svelte';
  import { type LearningPath, totalMinutes } from './learning-paths.ts';
  import { messages } from './messages.ts';
  import { stepsOfPath } from './path-steps.ts';
  import Section from './Section.svelte';
  import { learner, linkTarget } from './state.svelte.ts';
  import ManualLink from '../../ui/ManualLink.svelte';

  let { path, next }: { path: LearningPath; next: CatalogueEntry | undefined } = $props();

  const words = $derived(messages.current);
  const onopen = (): void => followPathIfNone(path.id);
</script>

{#snippet progress(lessons: readonly CatalogueEntry[])}
  {words.finishedOf(lessons.filter(({ id }) => learner.isFinished(id)).length, lessons.length)} ·
  {words.minutes(totalMinutes(lessons))}
{/snippet}

{#each stepsOfPath(path) as { id, links, commands }, at (id)}
  <Section {id} {...words.pathSteps[id]} overline={words.step(at + 1)}>
    {#if links}
      <div class="links">
        {#each links as { text, href, opensSession } (href)}
          <Button
            variant="outlined"
            size="medium"
            {href}
            target={opensSession ? linkTarget() : undefined}
          >
            {text}
          </Button>
        {/each}
      </div>
    {:else if commands}
      <pre><code>{commands.join('\n')}</code></pre>
      <small>{words.commandPlace} <ManualLink to="teaching" /></small>
    {:else}
      <div>
        {#each path.courses as course (course.id)}
          <details>
            <summary>
              {course.title[i18n.lessonLanguage]}
              <small class="number">{@render progress(course.lessons)}</small>
            </summary>
            <CourseLessons lessons={course.lessons} {next} {onopen} />
          </details>
        {/each}
      </div>
    {/if}
  </Section>
{:else}
  {#each path.courses as { id, title, lessons }, at (id)}
    <Section id="course-{id}" title={title[i18n.lessonLanguage]} overline={words.step(at + 1)}>
      {#snippet aside()}{@render progress(lessons)}{/snippet}
      <CourseLessons {lessons} {next} {onopen} />
    </Section>
  {/each}
{/each}

<style>
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  pre {
    margin: 0;
    padding: 12px 16px;
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
    font-size: 14px;
    white-space: pre-wrap;
  }
  small {
    color: var(--quiet);
    font-size: var(--type);
    font-weight: 400;
  }
  summary {
    padding: 6px 0;
    font-weight: 560;
    cursor: pointer;
  }
  summary small {
    margin-left: 8px;
    white-space: nowrap;
  }
</style>
