// Returns why a Pod is denied, or '' to allow it.
function check(pod) {
  const image = pod.spec.containers[0].image;
  if (image.endsWith(':latest')) {
    return `${image} needs a fixed tag`;
  }
  return '';
}

module.exports = check;
