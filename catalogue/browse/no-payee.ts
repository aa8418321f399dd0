// The review app uses this module too.

/** Stands for the sums that have no payee, wherever an id is expected. */
export const noPayee = '-';
