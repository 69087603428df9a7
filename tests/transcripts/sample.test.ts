import { sampleTranscripts, testTranscripts } from './cases.ts';

testTranscripts(sampleTranscripts);
