<script lang="ts">
  /** An exam's size, time and pass mark. */
  import type { ExamEntry } from '../../../worker/for-lessons.ts';
  import { messages } from './messages.ts';

  let { entry }: { entry: ExamEntry } = $props();

  const words = $derived(messages.current);
  const { taskIds, questionCount, minutes, pass } = $derived(entry);
</script>

{questionCount > 0 ? words.questions(questionCount) : words.tasks(taskIds.length)} ·
{words.minutes(minutes)} · {words.passMark(pass)}
