<script lang="ts">
  /** Says what was done on a copy of the cluster, and what was found there. */
  import type { GoalView, Span } from '../../../../worker/protocol.ts';
  import { describeFinding, toSpans } from '../../../locales/describe-finding.ts';
  import { describeRequest } from '../../../locales/describe-request.ts';
  import { goalMessages } from '../../practice/goal-messages.ts';
  import { messages } from '../messages.ts';
  import RichText from '../text/RichText.svelte';

  let {
    why,
    text,
  }: {
    why: Extract<GoalView['why'], { is: 'trial' }>;
    /** The goal's `fail` text, which takes the place of the commands. */
    text: readonly Span[];
  } = $props();

  const words = $derived(goalMessages.current);
  const done = $derived.by((): readonly Span[] => {
    if (text.length > 0) return text;
    const [before = '', between = '', after = ''] = messages.current.trial.ran;
    const commands = why.actions.flatMap((code) => [between, { code }]).slice(1);
    return [before, ...commands, after];
  });
  const found = $derived.by((): readonly Span[] => {
    if (why.finding)
      return toSpans(words.findings.atThatTime(describeFinding(why.finding, words.findings)));
    if (why.response === undefined) return [words.notTrue];
    const { actual, want } = describeRequest(why.response, words.requestOutcomes);
    return [{ code: why.response.request }, messages.current.trial.got(actual, want)];
  });
</script>

<RichText spans={[...done, words.findings.gap, ...found]} />
