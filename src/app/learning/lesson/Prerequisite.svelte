<script lang="ts">
  /**
   * Recommends an unfinished prerequisite to a learner who arrives by a link. Nothing is locked.
   * It uses only room that the task leaves free; the lesson's menu always has it.
   */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';

  const missed = $derived(lesson.missedPrerequisite);
</script>

{#if missed}
  <div class="rest">
    <div class="room">
      <p>
        {messages.current.buildsOn}<a href="#lesson={missed.id}">
          {missed.title[i18n.lessonLanguage]}
        </a>
      </p>
    </div>
  </div>
{/if}

<style>
  .rest {
    position: relative;
    flex: 1;
    margin-top: calc(-1 * var(--gap));
  }
  .room {
    position: absolute;
    inset: 0;
    display: grid;
    align-content: end;
    container-type: size;
  }
  @container (max-height: 50px) or ((max-width: 300px) and (max-height: 90px)) {
    p {
      display: none;
    }
  }
  p {
    color: var(--quiet);
    font-size: var(--type-small);
  }
  a {
    color: var(--accent);
    text-underline-offset: 0.22em;
  }
</style>
