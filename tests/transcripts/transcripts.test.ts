/** The transcripts outside the sample, in Node. CI plays them in tests/workers/chromium.test.ts. */
import { allTranscripts, sampleTranscripts, testTranscripts } from './cases.ts';

testTranscripts(allTranscripts.filter((name) => !sampleTranscripts.includes(name)));
