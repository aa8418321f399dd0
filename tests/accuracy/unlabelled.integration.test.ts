// The unlabelled documents that extractors/unlabelled leaves out.
import { testUnlabelled } from './unlabelled.ts';

testUnlabelled((files) => files.slice(1));
