/**
 * The parts of openssl 3.0 that user and Ingress certificates need: keys, certificate requests,
 * signing, inspection and verification. See lib/x509 for how they are simulated.
 */
import { checkLimit } from '../../../kernel/limits.ts';
import type { Process, Program } from '../../../host/index.ts';
import { bytesOf, textOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { base64Letters } from '../../../lib/formats/base64.ts';
import { md5, sha1 } from '../../../lib/hashes/digests.ts';
import { md5Crypt } from '../../../lib/hashes/password-hash.ts';
import { hexDigest } from '../../../lib/hashes/sha256.ts';
import { splitLines } from '../../command.ts';
import { randomSalt, readPasswords } from '../htpasswd.ts';
import { clientCommand } from './client.ts';
import { Invocation, notSimulated, OpensslError, type OpensslOptions } from './invocation.ts';
import { curveCommand, generateKeyCommand, keyCommand } from './keys.ts';
import { requestCommand } from './request.ts';
import { verifyCommand } from './verify.ts';
import { x509Command } from './x509.ts';

/** `openssl dgst`: prints the digests of files or of standard input. */
function* digestCommand(call: Invocation): Coroutine<number> {
  const isChosen = (name: string) => call.has(name) || call.process.args[1] === name;
  const [label, digest] = isChosen('md5')
    ? (['MD5', md5] as const)
    : isChosen('sha1')
      ? (['SHA1', sha1] as const)
      : (['SHA2-256', hexDigest] as const);
  let output = '';
  for (const path of call.args.length === 0 ? [undefined] : call.args) {
    const hex = digest(
      bytesOf(path === undefined ? yield* call.input('') : call.read(path, 'data')),
    );
    output += call.has('r')
      ? `${hex} *${path ?? 'stdin'}\n`
      : `${label}(${path ?? 'stdin'})= ${hex}\n`;
  }
  call.write(output);
  return 0;
}

function randomCommand(call: Invocation): number {
  const { random } = call.process;
  const count = Number(call.args[0] ?? 16);
  checkLimit(count, 2_000_000, 'random bytes');
  const bytes = Array.from({ length: count }, () => random.below(256));
  if (call.has('hex'))
    call.write(`${bytes.map((one) => one.toString(16).padStart(2, '0')).join('')}\n`);
  else if (call.has('base64')) {
    const length = Math.ceil((count * 8) / 6);
    const text = Array.from({ length }, () => base64Letters[random.below(64)]).join('');
    call.write(`${text.padEnd(Math.ceil(count / 3) * 4, '=')}\n`);
  } else call.write(textOf(Uint8Array.from(bytes)));
  return 0;
}

/** `openssl passwd`: hashes each password. */
function* passwordCommand(call: Invocation): Coroutine<number> {
  const { process } = call;
  let passwords = call.has('stdin') ? splitLines(yield* call.input('')) : call.args;
  if (passwords.length === 0 && !call.has('stdin')) {
    const prompts = ['Password: ', ...(call.has('noverify') ? [] : ['Verifying - Password: '])];
    const [first = '', again = first] = yield* readPasswords(process, prompts);
    if (first !== again) throw new OpensslError('Verify failure');
    passwords = [first];
  }
  for (const password of passwords) {
    const salt = call.value('salt') ?? randomSalt(process, 8);
    process.print(`${md5Crypt(password, salt, call.has('apr1') ? '$apr1$' : '$1$')}\n`);
  }
  return 0;
}

interface OpensslCommand extends OpensslOptions {
  readonly run: (call: Invocation) => Coroutine<number> | number;
}

const digest: OpensslCommand = {
  run: digestCommand,
  simulated: 'sha256 sha1 md5 hex r out=',
  notSimulated:
    'list passin= c keyform= binary d debug sign= verify= signature= hmac= mac= macopt=',
  takesArguments: true,
};

const key: OpensslCommand = {
  run: keyCommand,
  simulated: 'in= out= outform= pubin pubout noout modulus check',
  notSimulated:
    'inform= passin= passout= text text_pub traditional pubcheck RSAPublicKey_in RSAPublicKey_out',
};

const commands: Readonly<Record<string, OpensslCommand>> = {
  genrsa: {
    run: generateKeyCommand,
    simulated: 'out= F4 f4',
    notSimulated: '3 passout= primes= verbose traditional',
    takesArguments: true,
  },
  genpkey: {
    run: generateKeyCommand,
    simulated: 'out= algorithm= pkeyopt= quiet',
    notSimulated: 'paramfile= config= outform= pass= genparam text',
  },
  ecparam: {
    run: curveCommand,
    simulated: 'name= genkey noout out=',
    notSimulated:
      'list_curves in= inform= outform= text param_enc= conv_form= no_seed check check_named',
  },
  rsa: key,
  pkey: key,
  req: {
    run: requestCommand,
    simulated: `in= out= new newkey= key= keyout= nodes noenc subj= config= addext= extensions=
reqexts= x509 CA= CAkey= days= verify text subject pubkey modulus noout batch utf8 sha256 sha384
sha512 pkeyopt=`,
    notSimulated: `inform= outform= keyform= section= nameopt= reqopt= multivalue-rdn set_serial=
copy_extensions= precert passin= passout= sigopt= vfyopt= verbose newhdr`,
  },
  x509: {
    run: x509Command,
    simulated: `in= out= req key= signkey= CA= CAkey= CAcreateserial CAserial= set_serial= days=
copy_extensions= extfile= extensions= noout nocert text subject issuer startdate enddate dates ext=
pubkey modulus fingerprint serial checkend= sha1 sha256 sha384 sha512`,
    notSimulated: `passin= new x509toreq inform= outform= keyform= dateopt= certopt= nameopt= alias
email hash subject_hash issuer_hash ocspid ocsp_uri purpose checkhost= checkemail= checkip=
next_serial preserve_dates subj= force_pubkey= clrext sigopt= CAform= CAkeyform= trustout`,
  },
  verify: {
    run: verifyCommand,
    simulated: `CAfile= trusted= untrusted= partial_chain show_chain verbose verify_hostname=
verify_ip=`,
    notSimulated: `CApath= CAstore= no-CAfile no-CApath no-CAstore CRLfile=
purpose= attime= crl_check x509_strict no_check_time nameopt= verify_depth=`,
    takesArguments: true,
  },
  s_client: {
    run: clientCommand,
    simulated: `connect= servername= noservername showcerts CAfile= partial_chain verify_hostname=
verify_ip= verify_return_error tls1_3 4`,
    notSimulated: `host= port= bind= proxy= unix= 6 cert= cert_chain= key= pass= CApath= CAstore= verify=
verify_depth= verify_quiet brief quiet state debug msg trace prexit status crlf ign_eof no_ign_eof
reconnect tls1 tls1_1 tls1_2 no_tls1 no_tls1_1 no_tls1_2 no_tls1_3 cipher= ciphersuites= alpn= starttls=
tlsextdebug sess_in= sess_out= nameopt=`,
    takesArguments: true,
  },
  dgst: digest,
  md5: digest,
  sha1: digest,
  sha256: digest,
  passwd: {
    run: passwordCommand,
    simulated: 'apr1 1 salt= stdin noverify quiet',
    notSimulated: 'in= table reverse 5 6 aixmd5',
    takesArguments: true,
  },
  rand: {
    run: randomCommand,
    simulated: 'out= hex base64',
    notSimulated: '',
    takesArguments: true,
  },
};

const otherCommands =
  /^(|help|asn1parse|base64|ca|ciphers|cm[ps]|crl.*|dhparam|dsa.*|ec|enc|engine|errstr|gendsa|info|kdf|list|mac|nseq|ocsp|pkcs\d+|pkey.+|prime|rehash|rsautl|s_\w+|sess_id|sha.+|smime|speed|spkac|srp|storeutl|ts|aes.+|des.*)$/;

function* main(process: Process): Coroutine<number> {
  const name = process.args[1] ?? '';
  if (name === 'version') {
    process.print('OpenSSL 3.0.16 11 Feb 2025 (Library: OpenSSL 3.0.16 11 Feb 2025)\n');
    return 0;
  }
  try {
    const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
    if (command === undefined)
      throw otherCommands.test(name)
        ? notSimulated(name || 'help')
        : new OpensslError(`Invalid command '${name}'; type "help" for a list.`);
    const result = command.run(new Invocation(process, command));
    return typeof result === 'number' ? result : yield* result;
  } catch (problem) {
    if (!(problem instanceof OpensslError)) throw problem;
    process.printError(`${problem.message}\n`);
    return 1;
  }
}

export const openssl: Program = { name: 'openssl', main };
