/** The chain of trust: private keys, requests, certificates, and the CAs that sign them. */
import type { Secret } from '../../../../api/types.gen.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/trust.ts';
import type { Form } from '../../form.ts';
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

const widths = ['wide', 'medium', 'narrow'] as const;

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
    const styles = widths.map((width) => ({ context, width }));
    const moments = fileMoments(documents);
    if (path === 'request') {
      const facts = readAuthentication(documents, context);
      return withShownMoments(
        styles.map((style) => arrangeAuthentication(facts, style)),
        [...moments, ...authenticationMoments(facts, context)],
      );
    }
    // The sandbox gives a Secret this path too.
    if (path === 'issue' && (files.length > 0 || objects.some(isSigningRequest))) {
      const issue = readIssue(documents, context);
      return withShownMoments(
        styles.map((style) => arrangeIssue(issue, style)),
        [...moments, ...issueMoments(issue)],
      );
    }
    const signers = readSigners(documents, context);
    return withShownMoments(
      styles.flatMap((style) => [6, 3, 1].map((count) => arrangeSigners(signers, style, count))),
      moments,
    );
  },
};
