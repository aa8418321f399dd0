// Entry point of the library's host process: runs the client's calls.

import { serve } from '../../../pipeline/processes/child.ts';
import { gracePeriod, type HostMethods } from '../methods.ts';
import { archiveOf, closeArchive, forward } from './archive.ts';
import { editingMethods } from './editing.ts';
import { closeWorkers, extractFile } from './extract.ts';
import { importPaths } from './import.ts';
import { assist } from './model.ts';
import { publish } from './publish.ts';
import { queryCatalogue } from './query.ts';
import { getRecord, listChanges } from './read.ts';

const methods: HostMethods = {
  extract: extractFile,
  open: (input) => archiveOf(input, { mayCreate: true }).then(() => null),
  assist,
  import: importPaths,
  get: getRecord,
  ...editingMethods,
  search: forward('search'),
  query: queryCatalogue,
  changes: listChanges,
  answerPublication: forward('answerPublication'),
  publish,
};

serve(methods, { gracePeriod, onClose: () => Promise.all([closeWorkers(), closeArchive()]) });
