<script lang="ts">
  /** A practice set's code, and the link that gives others the same tasks. */
  import { setCodeOf } from '../../../worker/for-lessons.ts';
  import { linkTo, navigate } from '../../route/address.ts';
  import { copyText } from '../../ui/clipboard.ts';
  import { withLinkWarning } from '../../ui/link-warning.ts';
  import { showNotice } from '../../ui/notices.svelte.ts';
  import { addressOfSet } from '../sitting/attempts.ts';
  import { messages } from '../sitting/messages.ts';

  interface Props {
    exam: string;
    seed: number;
    tasks: readonly { readonly id: string }[];
  }

  let { exam, seed, tasks }: Props = $props();

  const words = $derived(messages.current);
  const ids = $derived(tasks.map(({ id }) => id));
  const address = $derived(addressOfSet(exam, seed, ids));

  /** If the browser refuses, the link can be copied from its address bar. */
  async function copy(event: MouseEvent): Promise<void> {
    event.preventDefault();
    if (await copyText(linkTo(address)))
      return showNotice(withLinkWarning({ text: words.copied, kind: 'good' }));
    navigate(address);
    showNotice(withLinkWarning({ text: words.copyAddress, kind: 'bad' }));
  }
</script>

{words.setIs(setCodeOf(seed, ids))}
<a href={address} onclick={(event) => void copy(event)}>{words.setLink}</a>{words.setLinkAbout}

<style>
  a {
    color: var(--accent);
    text-underline-offset: 0.22em;
  }
</style>
