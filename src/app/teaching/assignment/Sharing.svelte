<script lang="ts">
  /** The end of the assignment dialog: the check, its result, and the ways to share. */
  import { fragmentOf } from '../../route/route.ts';
  import { copyText } from '../../ui/clipboard.ts';
  import type { AssignmentProblem } from '../../../worker/for-lessons.ts';
  import { goToLesson } from '../../state/navigation.svelte.ts';
  import { library } from '../../learning/packs/library.svelte.ts';
  import { firstAnswers } from '../../learning/progress/first-answers.ts';
  import { linkToPack, maxLinkLength } from '../../learning/packs/pack-link.ts';
  import { world } from '../../state/world.svelte.ts';
  import { download } from '../../ui/download.ts';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import LinkWarning from '../../ui/LinkWarning.svelte';
  import ScormButton from '../scorm/ScormButton.svelte';
  import { ownAssignments } from './own-assignments.ts';
  import { rememberedWeek } from '../plan/make-assignment.ts';
  import type { AssignmentDraft } from './draft.svelte.ts';
  import { assignmentMessages } from './messages.ts';

  let { draft, close }: { draft: AssignmentDraft; close: () => void } = $props();
  const words = $derived(assignmentMessages.current);
  const pack = $derived(draft.verdict?.lesson?.pack ?? '');
  const id = $derived(draft.verdict?.lesson?.id ?? '');
  const destination = rememberedWeek();
  const problems = $derived(draft.verdict?.problems ?? []);
  /** The result of the last button, with its pack. */
  let note = $state.raw<{ pack: string; text: string; link?: string } | undefined>();

  function describe(problem: AssignmentProblem): string {
    if (problem.type === 'invalid') return words.invalid(problem.detail);
    if (!('action' in problem)) return words[problem.type];
    const action = problem.action.slice(0, 120);
    return problem.type === 'command-failed'
      ? words[problem.type](action, problem.output)
      : words[problem.type](action);
  }

  async function tryIt(): Promise<void> {
    const tried = { id, from: fragmentOf(world.lessonId) };
    draft.saved.tried = tried;
    firstAnswers.reset(id);
    const contents = await library.add(pack);
    if ('problem' in contents) return void (note = { pack, text: words.invalid(contents.problem) });
    close();
    goToLesson(tried.id);
  }

  // What is shared is also added to this browser's catalogue, so that results can be marked here.
  function save(): void {
    download(`${id}.json`, pack);
    note = { pack, text: words.downloaded };
    void library.add(pack);
  }

  function sharePack(): string {
    void library.add(pack);
    return pack;
  }

  async function copyLink(): Promise<void> {
    const link = linkToPack(pack);
    if (link === undefined) return void (note = { pack, text: words.tooLong(maxLinkLength) });
    void library.add(pack);
    if (await copyText(link)) {
      note = { pack, text: words.copied(link.length) };
    } else {
      note = { pack, text: words.copyByHand, link };
    }
  }
</script>

<div class="sharing">
  <div role="status">
    {#if draft.failure !== undefined}<p class="bad">{words.failure(draft.failure)}</p>
    {:else if draft.isChecking}<p>{words.checking}</p>
    {:else if note?.pack === pack}<p class="good">{note.text}</p>
    {:else if pack !== ''}<p class="good">{words.passed}</p>
      {#if draft.isUnkept}<p class="bad">{words.notKept}</p>{/if}
    {:else if draft.isProposing}<p>{words.proposing}</p>
    {:else}
      {#each problems.slice(0, 3) as problem, i (i)}<p class="bad">{describe(problem)}</p>
      {:else}<p>{words[draft.missing ?? 'checkFirst']}</p>{/each}
    {/if}
  </div>
  {#if note?.pack === pack && note.link !== undefined}
    <input
      readonly
      value={note.link}
      aria-label={note.text}
      onfocus={(event) => event.currentTarget.select()}
    />
  {/if}
  {#if pack !== ''}<LinkWarning />{/if}
  <div class="buttons">
    <Button
      variant={pack === '' ? 'strong' : 'outlined'}
      disabled={draft.isProposing || draft.missing !== undefined}
      onclick={() => draft.isChecking || void draft.check()}
    >
      {words.check}
    </Button>
    <Button variant={pack !== '' ? 'strong' : 'outlined'} disabled={pack === ''} onclick={tryIt}>
      {words.tryIt}
    </Button>
    <Button variant="outlined" disabled={pack === ''} onclick={save}>
      {words.download}
    </Button>
    <Button variant="outlined" disabled={pack === ''} onclick={copyLink}>
      {words.copyLink}
    </Button>
    <ScormButton
      disabled={pack === ''}
      firstId={ownAssignments.find(id)?.earlierIds[0]}
      getPack={sharePack}
    />
    {#if destination}<Lazy
        load={() => import('../plan/AddToPlan.svelte')}
        {id}
        {destination}
        {close}
      />{/if}
    {#if draft.saved.isGraded}<b class="total">{words.total(draft.maxPoints)}</b>{/if}
  </div>
</div>

<style>
  .sharing {
    width: 100%;
    font-size: var(--type);
  }
  [role='status'] {
    max-height: 25vh;
    overflow-y: auto;
  }
  p {
    margin: 0 0 var(--s2);
    color: var(--quiet);
    overflow-wrap: anywhere;
  }
  .good {
    color: var(--ready);
  }
  .bad {
    color: var(--failed);
  }
  input {
    width: 100%;
    margin-bottom: var(--s2);
  }
  .total {
    align-self: center;
    margin-left: auto;
    font-weight: 600;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
</style>
