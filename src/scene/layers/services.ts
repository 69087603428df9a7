/** Draws a Service's card: its kind and type, its name and ports, and its address on the rim. */
import type { ServiceGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { MONO_11, firstFitting } from '../text.ts';
import { fitName, isCompactTile, tileMetrics } from '../tile-text.ts';

export const services: Layer = {
  name: 'services',
  draw: (root, frame) => joinGlyphs(root, 'service', frame.services, drawService),
};

function drawService(g: SVGGElement, { box, service, hue }: ServiceGlyph): void {
  const isCompact = isCompactTile(box);
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-hue': hue,
    'data-compact': `${isCompact}`,
    'data-external': service.externalIP && '',
    'data-state': service.endpoints.length > 0 ? 'serving' : 'empty',
  });
  const middle = box.height / 2;
  setAttrs(childOf(g, 'rect', 'back'), {
    width: round(box.width),
    height: box.height,
    rx: isCompact ? 8 : middle,
  });
  const buoy = isCompact ? { cx: 11, cy: 8.8, r: 3.6 } : { cx: middle, cy: middle, r: 11.5 };
  for (const part of ['ring', 'bands'])
    setAttrs(childOf(g, 'circle', part), { ...buoy, pathLength: 80 });
  // The texts of a full tile are higher than an owner's, to clear the address on its bottom edge.
  const { edge, kindY, nameY } = isCompact
    ? tileMetrics(box)
    : { edge: 39, kindY: 13, nameY: 26.5 };
  const room = box.width - edge - 6;
  // There is room for one address, and the external one is the one that a user needs.
  const reachedAt = service.externalIP ?? service.clusterIP;
  const kind = childOf(g, 'text', 'kind');
  const indent = isCompact ? 13 : 0;
  setAttrs(kind, { x: edge + indent, y: kindY });
  const kinds = [`Service · ${service.type}`, `Service ${service.type}`, 'Service'];
  setText(
    kind,
    firstFitting(
      isCompact
        ? [service.externalIP ? `Service ${reachedAt}` : `${kinds[0]} ${reachedAt}`, ...kinds]
        : kinds,
      room - indent + 2,
    ),
  );
  const name = childOf(g, 'text', 'name');
  const called = fitName(service, box, room);
  setAttrs(name, { x: edge, y: nameY, 'data-narrow': `${called.isNarrow}` });
  setText(name, called.text);
  const start = called.width + 6;
  const ports = childOf(g, 'text', 'ports');
  setAttrs(ports, { x: round(edge + start), y: nameY });
  const [first = ''] = service.ports;
  // `80:30080/TCP`, then `80:30080`, and finally the node port alone.
  const variants = [
    service.ports.join(', '),
    first,
    first.replace(/\/.*/, ''),
    /:\d+/.exec(first)?.[0],
  ];
  setText(
    ports,
    firstFitting([...variants.filter((variant) => variant !== undefined), ''], room - start),
  );
  const address = isCompact ? '' : reachedAt;
  const width = isCompact ? 0 : address.length * MONO_11 + 10;
  setAttrs(childOf(g, 'rect', 'knock'), {
    x: round((box.width - width) / 2),
    y: box.height - 7,
    width: round(width),
    height: 14,
    rx: 5,
  });
  const ip = childOf(g, 'text', 'ip');
  setAttrs(ip, { x: round(box.width / 2), y: box.height + 4 });
  setText(ip, address);
}
