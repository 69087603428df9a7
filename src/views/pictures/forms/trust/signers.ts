/** Which CA signed which certificates, and which Ingresses present them. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Ingress } from '../../../../api/types.gen.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/trust.ts';
import type { Certificate } from '../../../../lib/x509/certificate.ts';
import { isSelfSigned } from '../../../../lib/x509/verify.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted, partOf, shorten } from '../../object-items.ts';
import { clusterAuthority, type Document, type Documents, hasSigned } from './documents.ts';
import { arrow, authorityBox, documentBox, newIn, placeBox, type Style, table } from './items.ts';

/** The certificates of one CA. Without one, those that signed themselves, or whose CA is not known. */
interface Family {
  readonly authority: Certificate | undefined;
  readonly file?: Document | undefined;
  readonly members: readonly Document[];
}

export interface Signers {
  readonly families: readonly Family[];
  readonly keys: readonly Document[];
}

export function readSigners({ all }: Documents, context: FormContext): Signers {
  const certificates = all.filter(({ type }) => type === 'certificate');
  const isAuthority = ({ content, name }: Document): boolean =>
    content !== undefined && isSelfSigned(content) && /(^|[/-])ca\.(crt|pem)$/.test(name);
  const own = certificates.filter(isAuthority).map((file) => ({ authority: file.content, file }));
  const signers = [...own, { authority: clusterAuthority(context), file: undefined }];
  const signerOf = ({ content }: Document) =>
    signers.find(({ authority }) => authority && content && hasSigned(authority, content));
  const leaves = certificates.filter((each) => !isAuthority(each));
  const families = [...signers, undefined].map((signer) => ({
    authority: signer?.authority,
    file: signer?.file,
    members: leaves.filter((each) => signerOf(each) === signer),
  }));
  return {
    families: families.filter(({ file, members }) => file ?? members.length > 0),
    keys: all.filter(({ type }) => type === 'key'),
  };
}

/** Returns the box of an Ingress, and its arrows to the certificates that it presents. */
function userOf(object: ApiObject, shown: readonly Document[], { context }: Style) {
  const { kind, metadata } = object;
  if (kind !== 'Ingress') return undefined;
  const part = partOf(object, context);
  const entries = (object as Ingress).spec?.tls ?? [];
  const host = entries[0]?.hosts?.[0];
  const links = shown
    .filter(
      (each) =>
        each.object?.kind === 'Secret' &&
        each.object.metadata.namespace === metadata.namespace &&
        entries.some(({ secretName }) => secretName === each.name),
    )
    .map((each) => arrow(part.id, each.id, say('presents')));
  const line = table([['tls', text('value', host ? shorten(host) : say('empty'))]]);
  const card = box('card', [text('caption', kind), text('name', shorten(metadata.name)), line], {
    ...part,
    keepsSize: true,
    ...(isDeleted(object, context) && { tone: 'quiet', removedIn: 'deleted' }),
  });
  return { box: card, links };
}

/** A certificate on one line, for a CA with many. */
const lineOf = ({ id, name, content, object, changedAt, state }: Document, style: Style): Group =>
  box(
    state === 'missing' ? 'outline' : 'card',
    [
      text('name', shorten(name, style.width === 'narrow' ? 24 : 30)),
      content && style.width === 'wide' && text('value', `CN=${shorten(content.commonName, 30)}`),
    ],
    {
      id,
      key: object?.metadata.uid,
      names: [name],
      columns: 2,
      padding: [8, 2],
      align: 'start',
      ...newIn('saved', changedAt),
    },
  );

export function arrangeSigners(
  { families, keys }: Signers,
  style: Style,
  maxMembers: number,
): Arrangement {
  const { context, width } = style;
  const count = families.flatMap(({ members }) => members).length;
  const places = new Set(families.flatMap(({ members }) => members.map(({ place }) => place)));
  const drawn = families.map(({ members }) =>
    members.toSorted((a, b) => Number(!a.changedAt) - Number(!b.changedAt)).slice(0, maxMembers),
  );
  const memberBox = (member: Document): Group => {
    if (count > 3) return lineOf(member, style);
    const key = keys.find((each) => each.publicKey && each.publicKey === member.publicKey);
    return documentBox(member, style, [
      [say('key'), key && key.name !== member.name && text('value', shorten(key.name))],
      [
        say('storedOn'),
        places.size > 1 && member.place !== undefined && text('value', shorten(member.place)),
      ],
    ]);
  };
  const hasAuthority = families.some(({ authority }) => authority);
  const cells = families.flatMap(({ authority, file, members }, index) => {
    const rest = members.length - maxMembers;
    const list = column(
      [...(drawn[index] ?? []).map(memberBox), rest > 0 && text('caption', common('more', rest))],
      { gap: count > 3 ? 4 : 8 },
    );
    return hasAuthority
      ? [
          authority
            ? authorityBox(
                authority,
                style,
                count > 3 && width !== 'wide' ? undefined : file?.name,
                file?.id,
              )
            : row([]),
          list,
        ]
      : list;
  });
  const tree = grid(hasAuthority ? 2 : 1, cells, { gap: [width === 'narrow' ? 24 : 64, 10] });
  const users = context.objects.flatMap((object) => userOf(object, drawn.flat(), style) ?? []);
  const [place] = places;
  const isAbove = width !== 'wide';
  const root = grid(
    isAbove || users.length === 0 ? 1 : 2,
    [
      places.size === 1 && place !== undefined ? placeBox(place, tree, style) : tree,
      users.length > 0 &&
        (isAbove ? row : column)(
          users.map((user) => user.box),
          { gap: 10 },
        ),
    ],
    { gap: [110, 36] },
  );
  const signatures = families.flatMap(({ authority, file }, index) =>
    (authority ? (drawn[index] ?? []) : []).map(({ id }, position) =>
      arrow(file?.id ?? 'authority', id, position === 0 && !isAbove ? say('signed') : undefined),
    ),
  );
  const uses = users.flatMap(({ links }) => links);
  return {
    root,
    links: [...signatures, ...uses.map((link): Link => ({ ...link, axis: isAbove ? 'y' : 'x' }))],
  };
}
