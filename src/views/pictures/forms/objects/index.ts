/** The general form: objects of any kind, with the fields that matter. */
import { say } from '../../../../lib/picture/words/objects.ts';
import type { Form } from '../../form.ts';
import { arrangeCards } from './arrange-cards.ts';
import { arrangeEtcd } from './arrange-etcd.ts';
import { arrangeGit } from './arrange-git.ts';
import { arrangeKustomize } from './arrange-kustomize.ts';
import { arrangeManifest } from './arrange-manifest.ts';
import { arrangeNamespaces } from './arrange-namespaces.ts';
import { momentsOf, readCards } from './cards.ts';
import { readManifest } from './manifest.ts';
import { arrangeNesting } from './nesting.ts';

const arrangePath = new Map([
  ['etcd', arrangeEtcd],
  ['git', arrangeGit],
  ['kustomize', arrangeKustomize],
]);

export const objects: Form = {
  title: say('title'),
  appliesTo: (context) => context.objects.length > 0,
  draw(context) {
    const cards = readCards(context);
    const [first] = cards;
    if (first && context.fields.has('nesting'))
      return { arrangements: arrangeNesting(first, context), moments: [] };
    const manifest = context.path === 'apply' ? readManifest(cards, context) : undefined;
    return {
      // If there is no room for the path, the objects are drawn alone.
      arrangements: [
        ...(manifest ? arrangeManifest(manifest, cards, context) : []),
        ...(arrangePath.get(context.path ?? '')?.(cards, context) ?? []),
        ...(context.fields.has('namespace') && cards.length + context.outlines.length > 0
          ? arrangeNamespaces(cards, context)
          : []),
        ...arrangeCards(cards, context),
      ],
      moments: [...(manifest?.refusals ?? []), ...momentsOf(cards)],
    };
  },
};
