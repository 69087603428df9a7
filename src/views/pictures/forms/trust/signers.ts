/** Which CA signed which certificates, and which Ingresses present them. */
import type { Ingress } from '../../../../api/types.gen.ts';
import {
  briefText,
  column,
  grid,
  itemsIn,
  row,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/trust.ts';
import type { Certificate } from '../../../../lib/x509/certificate.ts';
import { isSelfSigned } from '../../../../lib/x509/verify.ts';
import { objectCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted, partOf, shorten } from '../../object-items.ts';
import { clusterAuthority, type Document, type Documents, hasSigned } from './documents.ts';
import { arrow, authorityBox, documentBox, newIn, placeBox, table } from './items.ts';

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

/** Returns the box of an Ingress, with its arrows to the certificates that it presents. */
function ingressBox(ingress: Ingress, shown: readonly Document[], context: FormContext): Group {
  const entries = ingress.spec?.tls ?? [];
  const host = entries[0]?.hosts?.[0];
  const links = shown
    .filter(
      ({ object, name }) =>
        object?.kind === 'Secret' &&
        object.metadata.namespace === ingress.metadata.namespace &&
        entries.some(({ secretName }) => secretName === name),
    )
    .map((each) =>
      arrow(partOf(ingress, context).id, each.id, say('presents'), { axis: undefined }),
    );
  return objectCard(
    ingress,
    context,
    [table([['tls', text('value', host ? shorten(host) : say('empty'))]])],
    {
      links,
      keepsSize: true,
      ...(isDeleted(ingress, context) && { tone: 'quiet', removedIn: 'deleted' }),
    },
  );
}

/** A certificate on one line, for a CA with many. */
const lineOf = ({ id, name, content, object, changedAt, state }: Document): Group =>
  row(
    [
      briefText('name', shorten(name, 30), shorten(name), { priority: 'medium' }),
      content && text('value', `CN=${shorten(content.commonName, 30)}`, { priority: 'low' }),
    ],
    {
      frame: state === 'missing' ? 'outline' : 'card',
      id,
      key: object?.metadata.uid,
      names: [name],
      padding: 'slim',
      align: 'start',
      ...newIn('saved', changedAt),
    },
  );

export function arrangeSigners({ families, keys }: Signers, context: FormContext): Group {
  const all = families.flatMap(({ members }) => members);
  const places = new Set(all.map(({ place }) => place));
  function memberBox(member: Document): Group {
    if (all.length > 3) return lineOf(member);
    const key = keys.find((each) => each.publicKey && each.publicKey === member.publicKey);
    return documentBox(member, context, [
      [say('key'), key && key.name !== member.name && text('value', shorten(key.name))],
      [
        say('storedOn'),
        places.size > 1 && member.place !== undefined && text('value', shorten(member.place)),
      ],
    ]);
  }
  const hasAuthority = families.some(({ authority }) => authority);
  const cells = families.flatMap(({ authority, file, members }) => {
    const signer = authority ? authorityBox(authority, file?.name, file?.id) : space();
    function draw(member: Document): Group {
      const label = member === members[0] ? say('signed') : undefined;
      return { ...memberBox(member), links: signer.id ? [arrow(signer.id, member.id, label)] : [] };
    }
    const signed =
      members.length > 0
        ? list(members, draw, { places: 7, columns: 1, wraps: undefined, gap: 4 })
        : space();
    return hasAuthority ? [signer, signed] : signed;
  });
  const tree = grid(hasAuthority ? 2 : 1, cells, { gap: [56, 10] });
  const [place] = places;
  const body = places.size === 1 && place !== undefined ? placeBox(place, tree) : tree;
  const ids = new Set(itemsIn(body).map(({ id }) => id));
  const users = context.objects
    .filter((object): object is Ingress => object.kind === 'Ingress')
    .map((ingress) =>
      ingressBox(
        ingress,
        all.filter(({ id }) => ids.has(id)),
        context,
      ),
    );
  return row([body, users.length > 0 && column(users, { wraps: 'whole' })], {
    gap: [110, 36],
    wraps: 'whole',
  });
}
