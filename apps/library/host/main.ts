// Entry point of the library's host process: runs the client's calls.

import { closeWorkers } from '#operations/tasks/process/extract-file.ts';
import { serve } from '#pipeline/system/processes/child.ts';
import { gracePeriod, type HostMethods } from '../methods.ts';
import { archiveOf, closeArchive, forward, runTask } from './archive.ts';
import { editingMethods } from './editing.ts';
import { importPaths, retry } from './import.ts';
import { queryCatalogue } from './query.ts';
import { reextract } from './reextract.ts';

const methods: HostMethods = {
  extract: forward('extractFile'),
  open: (input) => archiveOf(input, { mayCreate: true }).then(() => null),
  list: forward('findDocuments'),
  assist: forward('assist'),
  ask: (input, { signal, emit }) => runTask('ask', input, { signal, onProgress: emit }),
  import: importPaths,
  get: forward('get'),
  ...editingMethods,
  search: forward('search'),
  compare: forward('compare'),
  spending: forward('spending'),
  decisions: forward('decisions'),
  query: queryCatalogue,
  answerPublication: forward('answerPublication'),
  changes: forward('changes'),
  publish: forward('publish'),
  export: forward('export'),
  push: forward('push'),
  remove: forward('remove'),
  retry,
  reextract,
  verify: forward('verify'),
};

serve(methods, { gracePeriod, onClose: () => Promise.all([closeWorkers(), closeArchive()]) });
