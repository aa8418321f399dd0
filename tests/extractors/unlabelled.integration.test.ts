// One unlabelled document of each folder. The lane `accuracy` reads the others.
import { testUnlabelled } from '../accuracy/unlabelled.ts';

testUnlabelled((files) => files.slice(0, 1));
