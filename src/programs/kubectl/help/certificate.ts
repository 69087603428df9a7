import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const certificateHelp = {
  name: 'certificate',
  short: 'Approve or deny CertificateSigningRequests',
  usage: 'kubectl certificate SUBCOMMAND [options]',
  flags: {},
  children: {
    approve: {
      name: 'approve',
      short: 'Let a CertificateSigningRequest be signed',
      details: [
        'The signer then puts the certificate into status.certificate. Its holder can act as the user and the groups that it names, so read them first with "kubectl describe csr".',
      ],
      examples: [['Approve the request named ana', 'kubectl certificate approve ana']],
      usage: 'kubectl certificate approve (-f FILENAME | NAME) [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        force: {
          type: 'boolean',
          default: false,
          usage: 'Send the approval again if the request has one.',
        },
      },
    },
    deny: {
      name: 'deny',
      short: 'Refuse a CertificateSigningRequest',
      details: ['A denied request gets no certificate, and cannot be approved later.'],
      examples: [
        ['Refuse the request named unknown-user', 'kubectl certificate deny unknown-user'],
      ],
      usage: 'kubectl certificate deny (-f FILENAME | NAME) [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        force: {
          type: 'boolean',
          default: false,
          usage: 'Send the denial again if the request has one.',
        },
      },
    },
  },
} as const satisfies Help;
