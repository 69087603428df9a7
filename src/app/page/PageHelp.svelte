<script lang="ts">
  /** The help dialog, with the manual's sections for what the user is doing. */
  import { parseIncidentId } from '../../lib/incident-name.ts';
  import { parseTaskName } from '../../worker/for-lessons.ts';
  import { can } from '../route/capabilities.ts';
  import type { CataloguePage } from '../route/route.ts';
  import { navigation } from '../state/navigation.svelte.ts';
  import { world } from '../state/world.svelte.ts';
  import Help from '../workspace/layout/Help.svelte';
  import type { HelpTopic } from '../workspace/layout/help-messages.ts';
  import { panes } from '../workspace/layout/panes.svelte.ts';

  let { isOpen = $bindable(false) }: { isOpen: boolean } = $props();

  const pageTopics: Partial<Record<CataloguePage, HelpTopic>> = {
    plans: 'plans',
    marks: 'marks',
    exams: 'exam',
    exam: 'exam',
    attempt: 'exam',
    review: 'dailyReview',
    demos: 'presenting',
    'on-call': 'onCall',
  };

  function currentTopic(): HelpTopic {
    if (navigation.page !== undefined) return pageTopics[navigation.page] ?? 'catalogue';
    if (panes.isPresenting) return 'presenting';
    if (world.lessonId === undefined) return 'sandbox';
    if (parseTaskName(world.lessonId)) return 'exam';
    return parseIncidentId(world.lessonId) ? 'onCall' : 'lesson';
  }
</script>

<Help
  bind:isOpen
  topics={[currentTopic(), 'differences', can.joinClass ? 'class' : 'teaching', 'home']}
/>
