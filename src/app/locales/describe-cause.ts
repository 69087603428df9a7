/** Puts a cause into words, in the page's language. */
import type { ChainLink, Diagnosis } from '../../worker/protocol.ts';
import { messages as cluster } from './en/causes-cluster.ts';
import { messages as network } from './en/causes-network.ts';
import { messages as requests } from './en/causes-requests.ts';
import { messages as workloads } from './en/causes-workloads.ts';
import { messages as general } from './en/diagnosis.ts';
import { translated } from './i18n.svelte.ts';

const generalTexts = translated(general, import.meta.glob('./*/diagnosis.ts', { eager: true }));
const clusterTexts = translated(
  cluster,
  import.meta.glob('./*/causes-cluster.ts', { eager: true }),
);
const networkTexts = translated(
  network,
  import.meta.glob('./*/causes-network.ts', { eager: true }),
);
const requestTexts = translated(
  requests,
  import.meta.glob('./*/causes-requests.ts', { eager: true }),
);
const workloadTexts = translated(
  workloads,
  import.meta.glob('./*/causes-workloads.ts', { eager: true }),
);

/** Returns a text with code in backquotes. */
export function describeCause({ cause, chain }: Pick<Diagnosis, 'cause' | 'chain'>): string {
  const at = chain.at(-1) as ChainLink;
  if (cause.is === 'unknown')
    return generalTexts.current.unknown(`${at.kind} \`${at.name}\``, cause.message);
  const texts = {
    ...clusterTexts.current,
    ...networkTexts.current,
    ...requestTexts.current,
    ...workloadTexts.current,
  };
  return (texts[cause.is] as (values: unknown, at: ChainLink) => string)(cause, at);
}
