const pod = { spec: {} };
const mistakes = [
  () => pod.status.phase,
  () => (pod.status.phase = 1),
  () => pod.spec.start(pod, String(1)),
  () => console.log(pod.stop('(')),
  () => console.lg('a'),
  () => new pod.spec(),
  () => missing,
  () => later,
  () => [...pod.spec],
  () => JSON.parse(''),
  () => JSON.parse(undefined),
  () => setTimeout('code'),
  () => new URL('/pods'),
];
for (const mistake of mistakes) {
  try {
    mistake();
  } catch (error) {
    console.log(error.name, error.message);
  }
}
const later = 1;
