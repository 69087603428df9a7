/** Finds the keys, requests and certificates in a subject's files and objects. It keeps only public keys. */
import type { ApiObject } from '../../../../api/object.ts';
import type { CertificateSigningRequest, Secret } from '../../../../api/types.gen.ts';
import { subjectOfRequest } from '../../../../k8s/client/certificate-request.ts';
import { readYaml } from '../../../../k8s/client/read-yaml.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { decodeBase64 } from '../../../../lib/formats/base64.ts';
import {
  type Certificate,
  decodeCertificate,
  publicKeyOf,
} from '../../../../lib/x509/certificate.ts';
import { publicKeyOfPrivateKey } from '../../../../lib/x509/keys.ts';
import { signerProblem } from '../../../../lib/x509/verify.ts';
import type { FormContext } from '../../form.ts';
import { partOf } from '../../object-items.ts';
import { changeOf, type FileReading, filesIn, type FoundFiles } from '../../read-files.ts';

export type DocumentType = 'key' | 'request' | 'certificate';

/** A private key, a request or a certificate, or the file that will hold one. */
export interface Document {
  readonly id: string;
  readonly type: DocumentType;
  /** The name of its file or object. */
  readonly name: string;
  /** Its machine or Pod. Undefined for an object. */
  readonly place?: string | undefined;
  readonly object?: ApiObject | undefined;
  readonly state: 'present' | 'missing' | 'unreadable';
  readonly publicKey?: string | undefined;
  /** The content of a request or a certificate. */
  readonly content?: Certificate | undefined;
  /** Set if the last action wrote it. */
  readonly changedAt?: Ms | undefined;
}

/** A context of a kubeconfig, with the credentials of its user. */
export interface Login {
  readonly name: string;
  readonly exists: boolean;
  readonly changedAt?: Ms | undefined;
  readonly key?: Document | undefined;
  readonly certificate?: Document | undefined;
}

export interface Documents {
  readonly all: readonly Document[];
  readonly login: Login | undefined;
}

const typesByEnding: Readonly<Record<string, DocumentType>> = {
  key: 'key',
  csr: 'request',
  crt: 'certificate',
  pem: 'certificate',
};

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

function contentOf(text: string): Pick<Document, 'type' | 'content' | 'publicKey'> | undefined {
  const certificate = decodeCertificate(text);
  const content = certificate ?? subjectOfRequest(text);
  if (content)
    return {
      type: certificate ? 'certificate' : 'request',
      content,
      publicKey: publicKeyOf(content),
    };
  const publicKey = publicKeyOfPrivateKey(text);
  return publicKey === undefined ? undefined : { type: 'key', publicKey };
}

function documentOfFile(file: FileReading, place: string): Document | undefined {
  const name = baseName(file.path);
  const folder = /\/pki\/(.+\/)/.exec(file.path)?.[1] ?? '';
  const changedAt = file.now && changeOf(file) ? file.modifiedAt : undefined;
  const base = { id: `file/${place}${file.path}`, name: folder + name, place };
  const content = contentOf(file.now?.text ?? '');
  if (content) return { ...base, ...content, state: 'present', changedAt };
  const type = typesByEnding[name.split('.').at(-1) ?? ''];
  return type && { ...base, type, state: file.now?.text ? 'unreadable' : 'missing' };
}

function documentOfObject(object: ApiObject, context: FormContext): Document | undefined {
  const { data } = object as Secret;
  const text = object.kind === 'Secret' ? data?.['tls.crt'] : undefined;
  const encoded = isSigningRequest(object) ? object.status?.certificate : text;
  const content = contentOf(decodeBase64(encoded ?? '') ?? '');
  if (content?.type !== 'certificate') return undefined;
  const { id } = partOf(object, context);
  const changedAt = context.changes.writesOf(object).at(-1)?.at;
  return { id, name: object.metadata.name, object, state: 'present', changedAt, ...content };
}

export const isSigningRequest = (object: ApiObject): object is CertificateSigningRequest =>
  object.kind === 'CertificateSigningRequest';

type Entry<Key extends string> = { readonly name?: string } & {
  readonly [key in Key]?: Readonly<Record<string, unknown>>;
};

interface KubeconfigFile {
  readonly contexts?: readonly Entry<'context'>[];
  readonly users?: readonly Entry<'user'>[];
  readonly 'current-context'?: string;
}

/** Returns the context that has the name of `user` or uses it; without a `user`, the current one. */
function findContext(text: string | undefined, user: string | undefined) {
  try {
    const { contexts = [], users = [], ...rest } = readYaml(text ?? '') as KubeconfigFile;
    const found =
      contexts.find(({ name }) => name === (user ?? rest['current-context'])) ??
      contexts.find(({ context }) => context?.['user'] === user);
    const credentials = users.find(({ name }) => name === found?.context?.['user'])?.user ?? {};
    return found && { name: String(found.name), credentials };
  } catch {
    // The learner may have written anything into the file.
    return undefined;
  }
}

function loginOf(
  file: FileReading,
  place: string,
  documents: readonly Document[],
  user: string | undefined,
): Login {
  const found = findContext(file.now?.text, user);
  if (found === undefined) return { name: user ?? '', exists: false };
  const hasChanged = JSON.stringify(findContext(file.before?.text, user)) !== JSON.stringify(found);
  const changedAt = hasChanged ? file.modifiedAt : undefined;
  const [key, certificate] = ['key', 'certificate'].map((type): Document | undefined => {
    const [path, data] = ['', '-data'].map((end) => found.credentials[`client-${type}${end}`]);
    if (typeof path === 'string') return documents.find(({ name }) => name === baseName(path));
    const content = contentOf(decodeBase64(typeof data === 'string' ? data : '') ?? '');
    if (content === undefined) return undefined;
    const name = baseName(file.path).replace(/^config$/, '.kube/config');
    const id = `file/${place}${file.path}#${type}`;
    const own: Document = { id, name, place, state: 'present', changedAt, ...content };
    return documents.find((each) => each.type === type && isCopyOf(each, own)) ?? own;
  });
  return { name: found.name, exists: true, changedAt, key, certificate };
}

export const isCopyOf = (a: Document, b: Document): boolean =>
  a.publicKey === b.publicKey && JSON.stringify(a.content) === JSON.stringify(b.content);

export function readDocuments(found: readonly FoundFiles[], context: FormContext): Documents {
  const files = found.flatMap(({ files: readings, machine, pod }) =>
    readings.flatMap(filesIn).map((file) => ({ file, place: pod?.metadata.name ?? machine })),
  );
  const own = files.flatMap(({ file, place }) => documentOfFile(file, place) ?? []);
  const logins = files
    .filter(({ file }) => /^contexts:/m.test(file.now?.text ?? ''))
    .map(({ file, place }) => loginOf(file, place, own, context.user));
  const embedded = logins.flatMap(({ key, certificate }) => [key ?? [], certificate ?? []].flat());
  const stored = context.objects.flatMap((object) => documentOfObject(object, context) ?? []);
  return { all: [...new Set([...own, ...embedded, ...stored])], login: logins[0] };
}

/** Returns the CA with which the control plane signs certificates, and verifies clients. */
export function clusterAuthority({ world, observer }: FormContext): Certificate | undefined {
  const [certificate] = [...world.machines.values()]
    .filter(({ description }) => description.role === 'control-plane')
    .filter(({ description }) => description.cluster === observer.clusterName)
    .flatMap(
      ({ files }) => decodeCertificate(files.read('/etc/kubernetes/pki/ca.crt') ?? '') ?? [],
    );
  return certificate;
}

export const hasSigned = (authority: Certificate, certificate: Certificate): boolean =>
  signerProblem(certificate, { authorities: [authority] }) === undefined;
