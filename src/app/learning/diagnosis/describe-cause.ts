/** Puts a cause into words, in the page's language. */
import type { ChainLink, Diagnosis } from '../../../worker/protocol.ts';
import { messages as cluster } from '../../locales/en/causes-cluster.ts';
import { messages as network } from '../../locales/en/causes-network.ts';
import { messages as workloads } from '../../locales/en/causes-workloads.ts';
import { translated } from '../../locales/i18n.svelte.ts';
import { diagnosisMessages } from './messages.ts';

const clusterTexts = translated(
  cluster,
  import.meta.glob('../../locales/*/causes-cluster.ts', { eager: true }),
);
const networkTexts = translated(
  network,
  import.meta.glob('../../locales/*/causes-network.ts', { eager: true }),
);
const workloadTexts = translated(
  workloads,
  import.meta.glob('../../locales/*/causes-workloads.ts', { eager: true }),
);

/** Returns a text with code in backquotes. */
export function describeCause({ cause, chain }: Pick<Diagnosis, 'cause' | 'chain'>): string {
  const at = chain.at(-1) as ChainLink;
  if (cause.is === 'unknown')
    return diagnosisMessages.current.unknown(`${at.kind} \`${at.name}\``, cause.message);
  const texts = { ...clusterTexts.current, ...networkTexts.current, ...workloadTexts.current };
  return (texts[cause.is] as (values: unknown, at: ChainLink) => string)(cause, at);
}
