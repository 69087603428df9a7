/** The chain of trust: private keys, requests, certificates, and the CAs that sign them. */
import type { Secret } from '../../../../api/types.gen.ts';
import type { Group, Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/trust.ts';
import type { Drawing, Form } from '../../form.ts';
import { readFiles } from '../../read-files.ts';
import { momentAt, withShownMoments } from '../../shown-moments.ts';
import {
  arrangeAuthentication,
  authenticationMoments,
  readAuthentication,
} from './authentication.ts';
import { type Documents, isSigningRequest, readDocuments } from './documents.ts';
import { arrangeIssue, issueMoments, readIssue } from './issue.ts';
import { writingMoments } from './items.ts';
import { arrangeSigners, readSigners } from './signers.ts';

const fileMoments = ({ all, login }: Documents): Moment[] => [
  ...all
    .filter(({ object }) => !object || !isSigningRequest(object))
    .flatMap(({ type, name, changedAt }) =>
      momentAt(writingMoments[type], changedAt, say('written', name)),
    ),
  ...momentAt('context', login?.changedAt, say('contextSet', login?.name ?? '')),
];

export const trust: Form = {
  title: say('title'),
  appliesTo: ({ objects }) =>
    objects.some((each) => isSigningRequest(each) || (each as Secret).type === 'kubernetes.io/tls'),
  async draw(context) {
    const { path, files = [], objects } = context;
    const documents = readDocuments(await readFiles(context), context);
    const drawing = (root: Group, moments: readonly Moment[] = []): Drawing =>
      withShownMoments({ root, links: [] }, [...fileMoments(documents), ...moments]);
    if (path === 'request') {
      const facts = readAuthentication(documents, context);
      return drawing(arrangeAuthentication(facts, context), authenticationMoments(facts, context));
    }
    // The sandbox gives a Secret this path too.
    if (path === 'issue' && (files.length > 0 || objects.some(isSigningRequest))) {
      const issue = readIssue(documents, context);
      return drawing(arrangeIssue(issue, context), issueMoments(issue));
    }
    return drawing(arrangeSigners(readSigners(documents, context), context));
  },
};
