// Why a file was rejected, where that is narrower than its error code. The app has advice for each.
import * as z from 'zod';

/** `format`: of another program. `word`: not converted. `text`: imported only on request. */
export const rejectionReason = z.enum(['empty', 'format', 'mail', 'libreoffice', 'word', 'text']);
export type RejectionReason = z.infer<typeof rejectionReason>;
