// Messages of uploads.
import { defineMessages } from '../../frame/language.tsx';

export const messages = defineMessages({
  en: {
    upload: 'Upload minutes',
    hint: 'Drop files here, or',
    drop: 'Drop to add to the archive',
    uploads: 'Uploads',
    finished: (done: number, total: number) => `${done} of ${total} finished`,
    others: (n: number) => `Show ${n} more`,
    clear: 'Clear finished',
    retry: 'Retry',
    duplicate: 'This file is already in the archive, as',
    stages: {
      waiting: 'Waiting',
      sending: 'Uploading',
      queued: 'Queued',
      working: 'Reading',
      read: 'Done',
      'partly-read': 'Partly read',
      failed: 'Failed',
      skipped: 'Skipped',
      duplicate: 'Already there',
    },
  },
  da: {
    upload: 'Upload referater',
    hint: 'Træk filer hertil, eller',
    drop: 'Slip for at føje til arkivet',
    uploads: 'Uploads',
    finished: (done, total) => `${done} af ${total} færdige`,
    others: (n) => `Vis ${n} mere`,
    clear: 'Ryd færdige',
    retry: 'Prøv igen',
    duplicate: 'Filen ligger allerede i arkivet som',
    stages: {
      waiting: 'Venter',
      sending: 'Uploader',
      queued: 'I kø',
      working: 'Læser',
      read: 'Færdig',
      'partly-read': 'Delvist læst',
      failed: 'Fejl',
      skipped: 'Sprunget over',
      duplicate: 'Findes allerede',
    },
  },
});
