// Returns why a Pod is denied, or '' to allow it.
function check(pod) {
  for (const container of pod.spec.containers) {
    const image = container.image;
    const hasTag = image.includes(':');
    if (!hasTag || image.endsWith(':latest')) {
      return `${image} needs a fixed tag`;
    }
  }
  return '';
}

module.exports = check;
