const pod = {};
const mistakes = [
  () => {
    String(1);
    // The pod.status.phase is missing.
    const phase = pod.status.phase;
    return phase;
  },
  () => {
    const { name } = pod.metadata;
    return name;
  },
  () => {
    for (const item of pod.items) String(item);
  },
  () => {
    const pods = [pod];
    for (const one of pods) {
      for (const item of one.items) String(item);
    }
  },
  () => ({
    kind: 'a.name',
    name: pod.metadata.name,
  }),
  () => {
    if (pod.status.ready) String(1);
  },
  () => {
    const value = missing;
    return value;
  },
  () => {
    return pod.items[0];
  },
  () => {
    const key = 'app';
    return pod.labels[key];
  },
];
for (const mistake of mistakes) {
  try {
    mistake();
  } catch (error) {
    console.log(error.name, /\.js:(\d+)/.exec(error.stack)[1]);
  }
}
