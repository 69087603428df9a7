<script lang="ts">
  /** Lists the teacher's own plans and the ready ones. */
  import {
    type CoursePlan,
    hasNewChanges,
    type OwnPlan,
    planLimits,
    tasksOf,
  } from '../../../worker/for-plans.ts';
  import { library } from '../../learning/packs/library.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { readFileText } from '../../session/read-file.ts';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import Button from '../../ui/Button.svelte';
  import ManualLink from '../../ui/ManualLink.svelte';
  import { importPlan } from './import-plan.ts';
  import { editorMessages } from './messages.ts';
  import { adaptedCopy, emptyPlan } from './new-plan.ts';
  import { addAndEdit } from './open-plan.ts';
  import { ownPlans } from './own-plans.ts';
  import { totalsOf } from './totals.ts';

  interface Props {
    title: string;
    ready: readonly CoursePlan[];
    /** Whether the address names a plan that this browser lacks. */
    isMissing: boolean;
  }

  let { title, ready, isMissing }: Props = $props();

  const words = $derived(editorMessages.current);
  const received = $derived(library.plans.filter(({ id }) => ownPlans.find(id) === undefined));

  $effect(() => {
    for (const own of ownPlans.all) void ownPlans.openLessons(own);
  });

  function chooseFile(): void {
    const input = Object.assign(document.createElement('input'), { type: 'file' });
    input.addEventListener('change', async () => {
      const [file] = input.files ?? [];
      const text = file && (await readFileText(file));
      if (file && text !== undefined) await importPlan(text, file.name);
    });
    input.click();
  }

  function copy({ plan, sources }: OwnPlan): void {
    const name = words.copyOf(plan.title || words.untitled).slice(0, planLimits.title);
    addAndEdit(adaptedCopy({ ...plan, title: name }, sources));
  }

  async function remove({ plan }: OwnPlan): Promise<void> {
    const question = words.deleteQuestion(plan.title || words.untitled);
    if (await askToConfirm(words.deletePlan, question)) ownPlans.remove(plan.id);
  }
</script>

{#snippet heading(plan: CoursePlan, href?: string)}
  <h3>
    {#if href}<a {href}>{plan.title || words.untitled}</a>{:else}{plan.title}{/if}
  </h3>
  <p class="quiet">{totalsOf(tasksOf(plan))}</p>
{/snippet}

<div class="hero">
  <div class="columns">
    <h1>{title}</h1>
    <p>{words.about} <ManualLink to="plans" /></p>
  </div>
</div>
<div class="columns body">
  {#if isMissing}<p class="warning" role="alert">{words.missingPlan}</p>{/if}
  {#if ownPlans.all.length > 0}
    <h2>{words.yourPlans}</h2>
    <ul>
      {#each ownPlans.all as own (own.plan.id)}
        {@const href = `#plans=${own.plan.id}`}
        <li>
          {@render heading(own.plan, href)}
          <p class:warning={own.given && hasNewChanges(own)}>
            {words.state(own.plan.revision, hasNewChanges(own))}
          </p>
          <div class="tools">
            <Button variant="strong" size="medium" {href}>{words.edit}</Button>
            <Button variant="outlined" size="medium" onclick={() => copy(own)}>{words.copy}</Button>
            <Button variant="danger" size="medium" onclick={() => remove(own)}>
              {words.delete}
            </Button>
          </div>
        </li>
      {/each}
    </ul>
  {/if}
  <h2>{words.start}</h2>
  <ul>
    {#each ready as plan (plan.id)}
      <li>
        {@render heading(plan, `#plans=${plan.id}`)}
        <p>{plan.about}</p>
        <div class="tools">
          <Button variant="strong" size="medium" onclick={() => addAndEdit(adaptedCopy(plan))}>
            {words.adapt}
          </Button>
          <Button variant="outlined" size="medium" href="#plans={plan.id}">{words.read}</Button>
        </div>
      </li>
    {/each}
    <li>
      <h3>{words.fromScratch}</h3>
      <p>{words.fromScratchAbout}</p>
      <div class="tools">
        <Button
          variant="outlined"
          size="medium"
          onclick={() => addAndEdit(emptyPlan(i18n.lessonLanguage))}
        >
          {words.newPlan}
        </Button>
        <Button variant="outlined" size="medium" onclick={chooseFile}>{words.importFile}</Button>
      </div>
    </li>
  </ul>
  {#if received.length > 0}
    <h2>{words.received}</h2>
    <ul>
      {#each received as plan (plan.id)}
        <li>
          {@render heading(plan)}
          <div class="tools">
            <Button variant="strong" size="medium" href="#plan={plan.id}">
              {words.openAsLearner}
            </Button>
            <Button
              variant="outlined"
              size="medium"
              onclick={() => importPlan(library.packOfPlan(plan.id)?.text ?? '', plan.title)}
            >
              {words.teach}
            </Button>
          </div>
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .body {
    display: grid;
    gap: 12px;
    padding-block: 24px 48px;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 300px), 1fr));
    gap: 12px;
    margin: 0 0 16px;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding: 16px;
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  h3 {
    margin: 0;
    font-size: 17px;
    line-height: 1.35;
  }
  h3 a {
    color: inherit;
    text-decoration: none;
  }
  h3 a:hover {
    color: var(--accent);
  }
  .tools {
    margin-top: auto;
    padding-top: 8px;
  }
  .warning {
    color: var(--warning);
  }
</style>
