// Changes the metadata of one document's file without listing the store, and returns all its values.

import * as z from 'zod';
import { metadataIn, suppliedBy } from '../../../extractors/annotators/metadata/state.ts';
import { setMetadata } from '../../../pipeline/review/metadata.ts';
import { readInputs } from '../../../pipeline/store/edits/repository.ts';
import { documentState } from '../../../pipeline/store/records/repository.ts';
import type { Supplied } from '../../../schemas/edits/supplied.ts';
import { byId } from '../documents/ids.ts';
import { NotFound } from '../not-found.ts';
import { defineTask } from '../task.ts';

export const setFileMetadata = defineTask({
  input: byId.extend({
    values: z.custom<Supplied>(),
    unset: z.array(z.string()).default([]),
    replace: z.boolean().default(false),
  }),
  async run({ store, rebuilder }, { id, values, ...dropped }) {
    const { fileId, originalSize } = await documentState(store, id);
    if (originalSize === null) throw new NotFound('There is no such document.');
    await setMetadata(fileId, values, { store, rebuilder, ...dropped });
    return suppliedBy(metadataIn(await readInputs(store, fileId)));
  },
});
