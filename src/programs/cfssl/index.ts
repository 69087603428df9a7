/**
 * Cloudflare's certificate tools. See lib/x509 for how certificates are simulated.
 *
 * Simplified (Certificates and TLS): `cfssl` has the commands genkey, gencert, sign, certinfo,
 * print-defaults and version, and is the same in every version. `certinfo` prints only names, dates
 * and the serial number.
 */
import type { Program } from '../../host/index.ts';
import { refuseNotSimulated } from '../../host/processes/options.ts';
import { certinfo } from './certinfo.ts';
import { cfssljson } from './cfssljson.ts';
import { gencert, genkey, sign } from './generate.ts';
import { type CfsslCommand, CfsslError, programOf, runCommand } from './invocation.ts';
import type { SigningProfile } from './signing.ts';

const profileFor = (usage: string): SigningProfile => ({
  expiry: '8760h',
  usages: ['signing', 'key encipherment', usage],
});

const templates: ReadonlyMap<string, object> = new Map(
  Object.entries({
    config: {
      signing: {
        default: { expiry: '168h' },
        profiles: { www: profileFor('server auth'), client: profileFor('client auth') },
      },
    },
    csr: {
      CN: 'example.net',
      hosts: ['example.net', 'www.example.net'],
      key: { algo: 'ecdsa', size: 256 },
      names: [{ C: 'US', ST: 'CA', L: 'San Francisco' }],
    },
  }),
);

const printDefaults: CfsslCommand = {
  flags: '',
  *run(process, { operands: [name = ''] }) {
    const template = templates.get(name);
    if (template === undefined) throw new CfsslError('Usage: cfssl print-defaults config|csr');
    process.print(`${JSON.stringify(template, undefined, 4)}\n\n`);
  },
};

const version: CfsslCommand = {
  flags: '',
  *run(process) {
    process.print('Version: 1.6.5\nRuntime: go1.22.0\n');
  },
};

const commands: ReadonlyMap<string, CfsslCommand> = new Map(
  Object.entries({ certinfo, gencert, genkey, 'print-defaults': printDefaults, sign, version }),
);

const cfssl: Program = {
  name: 'cfssl',
  *main(process) {
    const [, name = '', ...args] = process.args;
    const command = commands.get(name);
    if (command !== undefined) return yield* runCommand(process, command, args);
    if (/^\w/.test(name)) refuseNotSimulated(process, name);
    process.printError(`Usage: cfssl ${[...commands.keys()].join('|')} [FLAG]... [FILE]\n`);
    return 1;
  },
};

export const cfsslPrograms: readonly Program[] = [
  cfssl,
  programOf('cfssljson', cfssljson),
  programOf('cfssl-certinfo', certinfo),
];
